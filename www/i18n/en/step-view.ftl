### What a step of a lesson shows: runs side by side, and the inbox of the followed general.

lesson-view =
    .worlds = Runs side by side
    .inbox = Inbox
    .table-of-votes = Table of votes
lesson-right-answer = the correct answer
lesson-trial = You have tried them all
    .fails = fails
    .works = works

worlds-number = World { $world }
worlds-moment = All worlds are shown at the same moment.
worlds-end = The runs have ended.
worlds-violated = In world { $world }, { $property } is violated.
worlds-verdict =
    { CAPITALIZE($property) } { $verdict ->
        [held] holds.
       *[other] is violated.
    }
worlds-generals =
    .agreement =
        { $verdict ->
            [held] The loyal generals do the same.
           *[other] One attacks, another retreats.
        }
    .validity =
        { $verdict ->
            [held] The loyal commander is obeyed.
           *[other] The loyal commander is not obeyed.
        }
worlds-votes = What { $node } counts
    .two = The votes that two generals count
    .about = order of
    .heard = messages
    .does = does
worlds-known = What they know of the messages of { $node }
    .to = { $name } told General
    .row = { $node } knows
    .vote = vote
worlds-lie = a lie
worlds-two-orders = two different orders
worlds-no-rule = A traitor follows no rule.
worlds-acts-as = as { $role }
worlds-same = the same inbox
    .why =
        { $count ->
            [one] { CAPITALIZE($node) }
           *[other] These generals
        } cannot tell worlds { $one } and { $other } apart.
    .must =
        { $count ->
            [one] It
           *[other] They
        } must { $order ->
            [a] attack
           *[r] retreat
        } in world { $one }, and so in world { $other }.
    .rule = { CAPITALIZE($node) } gets the same messages in worlds { $one } and { $other }.

inbox-of = Inbox of { $node }
inbox-question = It asks the others: “Which order did this general get?”
inbox-asked-about = Asked about
inbox-answer-from = Answer from General
inbox-own = from the commander
    .row = its own order,
inbox-opened = The marked cell: what did loyal { $from } say about { $about }? A message passes no
    general twice, so only these ways are left:
    .flat = The ways of the messages in the marked cell:
inbox-copy = the copy of a lie
inbox-other = votes of { $node }
inbox-vote = majority
inbox-tie = tie { $count } : { $count }
inbox-votes = Votes: { $a } × { $attack }, { $r } × { $retreat }
inbox-so = so it
    .a = attacks
    .r = retreats
    .tie = a tie,
inbox-note =
    .recursive = The majority of each row is one vote. A tie counts as retreat. Dashed: a lie.
        Dashed and hollow: the copy of a lie, passed on as it was heard.
    .recursive-deep = A letter with a count under it is the majority of further messages. The
        majority of each row is one vote. A tie counts as retreat.
    .flat = Every message is one vote. Dashed: a lie. Dashed and hollow: the copy of a lie, passed on
        as it was heard.
    .flat-deep = Every message is one vote. A cell counts the messages of several ways.

## Tables beside a vote.

votes-table-inboxes = What each honest node counts
    .proposals = Proposal from node
votes-table-count = count
votes-table-needed = { $needed } equal needed
votes-table-decides = decides
votes-table-coin = a coin
votes-table-rounds = Values of the honest nodes after each round
    .round = round
    .node = node
votes-table-event =
    { $count ->
        [0] no coin
        [one] 1 coin
       *[other] { $count } coins
    }
    .common = one coin
    .others = but { $count } ×
    .same = all equal
    .decide =
        { $count ->
            [one] one node decides
           *[other] { $count } nodes decide
        }
    .rest = the rest decide
    .all = all decide
votes-table-note =
    .proposals = These are the proposals of the round in which the node decides. Dashed: a lie.
        Empty: the node has not got it. ?: no proposal.
    .rounds = Circle: no value had enough votes, so the node tossed a coin. Square: it took a value
        that had enough in the row above, perhaps with votes of liars. Tick: it decides, because
        enough nodes have seen enough votes.
votes-worst = The worst that one node can hear
    .nodes = { $n } nodes
    .result = { $sure } true, { $needed } needed
    .note = A node does not wait for the last { $f ->
            [one] proposal
           *[other] { $f } proposals
        }, because a liar may stay silent. It needs
        { $needed } equal ones: any two groups of that size share an honest node.
votes-worst-box =
    .true = true
    .lie = lie
    .late = late
votes-chance = If all { $count } toss: the chance of { $least } or more equal values
    .local = { $count } coins, one each
    .common = one coin for all

## Mistakes in the text of a lesson.

lesson-problem-value = { $name } cannot have “{ $got }”. Allowed: { $allowed }.
lesson-problem-remark = This remark has { $got } characters. Allowed: 1 to { $most }.
lesson-problem-rows = Only the inbox of a general has rows. Follow a general with ::show.
lesson-problem-tally = In a remark, “liars” needs “tally”, and “tally” needs “node”.
lesson-problem-table = Only runs with alg=ben-or have this table.
lesson-problem-view = This run does not have the view “{ $view }”.
lesson-problem-worlds = A step can have at most { $most } worlds.
lesson-problem-no-worlds = :::try needs at least one ::world in its step.
lesson-problem-groups = Groups of { $size } need a commander, and three times as many generals in all.
