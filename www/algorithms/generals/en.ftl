## Many runs.

runs-question-generals = How many generals tolerate how many traitors?
    .depth = How many generals tolerate how many traitors with { $name }({ $m })?
runs-question-loss = How often do the generals agree if messengers get lost?
runs-setting-generals = generals
runs-setting-traitors = traitors
runs-setting-m = m, with m traitors among 3m + 1
runs-fact-heard_attack = messages “attack”
runs-fact-heard_retreat = messages “retreat”
runs-bound-n-3t-1 = more than three generals for each traitor to tolerate
runs-bound-n-2t-m-1 = more than 2t + m generals to tolerate t traitors at depth m
runs-bound-rule-recursive = the theorem is only about the rule of OM(m)
runs-bound-m-traitors = at most m traitors at depth m

## The controls above the stage.

control-generals = Generals
control-traitors = Traitors
control-commander = Commander
    .attack = loyal, orders attack
    .retreat = loyal, orders retreat
    .traitor = a traitor
control-messages = Messages
    .om = oral
    .sm = signed
control-rule = Rule
    .flat = every message counts
    .exceeded =
        { $name }({ $m }) is meant for { $m ->
            [0] armies without traitors
            [one] at most one traitor
           *[other] at most { $m } traitors
        }.
    .offer = Use { $name }({ $m }) with { $n } generals
generals-control-swapped = Another general has changed sides, so that the number of traitors stays.
generals-check-others = Nothing failed with your choice of traitors, so the search went on with its own.
control-messengers = Messengers

## The names of settings.

param-generals-n = Generals
param-generals-t = Number of traitors
param-generals-faulty = Ids of the traitors
param-generals-order =
    .attack = attack
    .retreat = retreat
    .random = random
param-generals-rule = Decide with
    .recursive = OM
    .flat = every message counts
param-generals-tie =
    .retreat = retreat
    .first = the order that it heard
param-om-strategy = Traitors say
    .retreat = always retreat
    .attack = always attack
    .flip = the opposite
    .alternate = the opposite to odd ids
    .alternate_even = the opposite to even ids
    .split = attack to half
    .equivocate = anything to anybody
    .random = one random order
    .silent = nothing
    .honest = only chosen lies
param-generals-messengers =
    .own = one per general
    .each = one per message
    .lockstep = all together, in rounds

## These replace sentences of the same id without “generals-”.

generals-stage-label =
    .keys = Animation: the arrow keys select a general, Escape leaves it
generals-stage-node =
    .holds = order: { $value }
    .empty = has no order
generals-stage-byzantine = traitor
generals-stage-lie = a lie
generals-details-outcome =
    .cut = It came too late: the time limit was over.
generals-fault-edited =
    .corrupt = { CAPITALIZE($node) } becomes a traitor
    .restore = { CAPITALIZE($node) } becomes loyal
    .order = The commander orders { $value }
stage-flip =
    .lie = Say the opposite
    .order = Change the order
generals-fault-make =
    .faulty = Make it a traitor
    .honest = Make it loyal
generals-node-name = { node-general }
    .first = { node-commander }
    .label = Commander
generals-word =
    .a = { value-a.inline }
    .r = { value-r.inline }
generals-name-run =
    { $n } { $n ->
        [one] general
       *[other] generals
    }{ $faulty ->
        [0] { "" }
        [one] , 1 traitor
       *[other] , { $faulty } traitors
    }
generals-violation =
    .disagreement = { CAPITALIZE($first) } decided to { $one }, but { $last } decided to { $other }.
    .not_order = The commander was loyal and wanted to { $other }, but { $first } decided to { $one }.
    .undecided = { CAPITALIZE($first) } has not decided.
generals-world =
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
generals-event-send = { CAPITALIZE($node) } ordered { $peer } to { $value }.
    .relay = { CAPITALIZE($node) } told { $peer }: “{ CAPITALIZE($claim) }”.
    .long = { event-send } The whole report: “{ CAPITALIZE($claim) }”.
    .named = { event-send.named }
generals-event-depart = A messenger set out from { $node } to { $peer } with { $value }.
generals-event-arrive = { event-arrive }
    .long = { event-arrive } The whole report: “{ CAPITALIZE($claim) }”.
    .relay = { CAPITALIZE($node) } heard from { $peer }: “{ CAPITALIZE($claim) }”.
generals-event-decide = { CAPITALIZE($node) } decided to { $value }.
    .commander = { CAPITALIZE($node) } chose { $value }.
generals-event-withhold = { event-withhold }
    .commander = { CAPITALIZE($node) } sent nothing to { $peer }.
generals-event-cut = A message from { $node } to { $peer } came too late.
generals-event-corrupt = { CAPITALIZE($node) } became a traitor.
generals-event-restore =
    { CAPITALIZE($node) } became loyal, but the verdicts still count it as a traitor.
generals-view-diagram = Execution graph

## Sentences that only generals have.

generals-details-role =
    .honest = Loyal
    .faulty = Traitor
details-general =
    .chain = With its signatures
    .forged = Forged signature
    .queue = Waiting for its messenger
    .path = Its path
counts-title = All generals
counts-column =
    .general = General
    .heard = Heard attack / retreat
    .flat = If each message is a vote
    .recursive = By OM(m)
counts-total = Total
counts-forecast = A formula gives this result. No message was sent.
    .lemma =
        No message was sent. Only { $paths } { $paths ->
            [one] path
           *[other] paths
        } can change what the loyal generals decide (Lemma 1). So the page can compute the result.
inbox-title = Inbox
tree-vote = Vote for { $node }: { $value }.
tree-hidden =
    { $count ->
        [one] The last round is counted, but not drawn.
       *[other] The last { $count } rounds are counted, but not drawn.
    }

## Names

node-general = General { $name }
node-commander = the commander

## The execution graph and the tree

graph-commander = C
    .legend = C: commander
sm-graph-commander =
    .legend = 0: commander
graph-title = Execution graph: the arrow keys choose messages
graph-hint = Choose an arrow or a square to see its messages.
graph-round = Round { $number }
    .says =
        { $number ->
            [1] the order
            [2] “C told me …”
            [3] “… says that C told it …”
           *[other] passed on once more
        }
    .count =
        { $isEven ->
            [true] messages per square: { $count }
           *[false] up to { $count } per square
        }
    .signed =
        { $number ->
            [1] the order with 1 signature
           *[other] orders with { $number } signatures
        }
graph-from = from
graph-to = to { $name }
graph-column =
    .orders = valid orders
    .heard = heard in all
    .votes = Votes
    .majority = a row’s majority decides
    .own = from C (R if none)
    .same = the same vote for all
    .different = different votes
    .subject = counts this vote for General
    .decision = decides
    .legend = vote: what the row’s general counts for the column’s
graph-lost = did not arrive in time
    .rejected =
        { $count ->
            [1] { stage-rejected }
           *[other] { stage-rejected }, or { graph-lost }
        }
graph-some = only { $count } of { $n } generals
graph-message =
    .rejected = { $path }: { $value }, { stage-rejected }
    .honest = { $path }: { $value }
    .false = { $path }: { $value }, { $remark }
    .lost = { $path }: { graph-lost }
exam-unfinished = This is no fair question yet, because messages are missing. Go to the end of the run.
exam-oral =
    Fill in each missing decision. { $rule ->
        [flat] A loyal lieutenant takes the majority of all messages that reached it. { $tie ->
            [first] In a tie it obeys the commander’s message, or retreats if there is none.
           *[retreat] A tie counts as retreat.
        }
       *[recursive] Loyal lieutenants take majorities as in OM({ $m }). A tie or a missing message counts as retreat.
    }
exam-signed = Fill in each missing decision. As in SM({ $m }), a loyal lieutenant obeys its only valid order, or else
    retreats. The numbers after an order are its signers. Traitors can sign only for traitors.
worksheet-om = This query needs alg=om with m={ $m }, the recursive rule, and at most { $most } generals.
    .general = General { $node } is no loyal lieutenant. Allowed: { $allowed }.
worksheet-question =
    .decision = What does { $node } decide?
    .branch = Which vote does the branch of { $node } give?
    .result = And what does { $node } decide?
worksheet-facts =
    .decision = The messages to { $node }, by sender. { $votes }.
    .branch = The reports in the branch of { $node }, by sender. { $votes }.
    .result = The order, and the vote of each branch. { $votes }.
worksheet-majority =
    { $kind ->
        [branch] The branch has
       *[other] With the commander’s order, there are
    } { $a } × { $attack } and { $r } × { $retreat }{ $missing ->
        [0] {""}
       *[other] {" "}({ $missing } missing)
    }: { $isTie ->
        [true] a tie counts as
       *[false] the majority is
    } { $answer }.
tree-title = The tree of messages.
tree-branch = Branch
    .all = all
tree-source = from { $node }
    .relayed = from { $node } via { $relay }
tree-legend = A leaf is a message. Any other circle is the majority of those to its right.
    .flat = Each circle is a message, with the number of its sender. Each is one vote.
    .branch = Each branch is a smaller run. Its majority is one vote.
    .majority =
        { $m ->
            [2] the majority of its reports
           *[other] a majority of majorities, taken level by level
        }

## The stage

stage-city = the enemy city
stage-receipt =
    { $number ->
        [0] order
       *[other] receipt { $number }
    }
    .lost = { $name }: lost
stage-action =
    .a = attacks
    .r = retreats
stage-traffic = { $count } messages, bundled into arrows
stage-mixed = both orders
stage-queued = unsent
stage-returning = rides back
stage-bricks = 1 block = { $count } votes

## The stage of a large army, which follows one lieutenant. A short form is for narrow screens.

follow-switch = Whose messages are shown
    .all = All
follow-each = Every lieutenant does the same with its own table.
    .short = Each lieutenant has its own table.
follow-title = what each general claims it was ordered
    .short = order claimed by
    .rows = reported by
    .claim = the order that { $node } claims to have received
follow-order = the commander’s order
    .short = the order
follow-majority = the majority of each column (R in a tie)
    .short = majority (R in a tie)
follow-votes = one vote for each general
    .short = one vote each
follow-flat = Each message is one vote.
    .short = one vote per message
follow-count = { $a } for attack, { $r } for retreat
    .short = { $a } × A, { $r } × R
follow-waiting = no decision yet
follow-cell =
    .unknown = not yet known
    .majority = majority of all copies of a report
follow-lie = should have been { $held }
    .flip = { CAPITALIZE($correction) }. Press to change it.
follow-missing = missing, counts as retreat
follow-first-hand = heard at first hand
follow-load = reports carried
follow-blind = { CAPITALIZE($node) } cannot tell who lies.
follow-passing = rides to another general
follow-omitted =
    { $count ->
        [one] 1 more message goes to another general
       *[other] { $count } more messages go to others
    }

## Worlds and the inbox

worlds-lie = a lie
worlds-triangle =
    { $size ->
        [1] A commander and two generals.
       *[other] Three groups of { $size } act as a commander and two generals.
    } Their inboxes follow.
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
inbox-votes = Votes: { $a } × { $attack }, { $r } × { $retreat }
inbox-so = so it
    .a = attacks
    .r = retreats
    .tie = a tie,

## The story and events

event-claim = { $node } said { $value }
    .nested = { $node } said that { $claim }

lesson-picture-generals = Inbox

## Why a general decides as it does

generals-reason-faulty =
    It is a traitor, so it need not act on this, and it may tell others something else.
reason-so = So it decides to { $value }.
reason-branches =
    { $count ->
        [one] branch
       *[other] the branches
    } { $names }
    .many = { $count } branches
reason-om =
    .commander = It is the commander, and chooses the order itself: { $value }.
    .traitor = It is the commander. A traitor has no true order: it sends what it likes.
    .order = It has received the order to { $value }.
    .waits =
        So far, { $count ->
            [one] 1 message has
           *[other] { $count } messages have
        } reached it on time.
    .silent =
        { CAPITALIZE($who) } { $count ->
            [one] was not heard. That counts
           *[other] were not heard. Each counts
        } as retreat.
    .branch = A branch is what one general has told the others. Its vote is { tree-legend.majority }.
    .flat = It counts each report as a vote.
    .votes = That makes { $a } for { $attack } and { $r } for { $retreat }.
    .tie = A tie means retreat.
    .tie-order = In a tie it follows the order that it has received.
reason-receipt = It follows the last message that it waits for, that of round { $round }.
    .arrived = That message has arrived, and says { $value }.
    .missing = That message has not arrived.

generals-node-list = Generals { $list }
    .many = { $count } generals
generals-story-participants =
    { $n ->
        [one] There is 1 general.
       *[other] There are { $n } generals.
    }
generals-story-faulty =
    { CAPITALIZE($nodes) } { $count ->
        [one] is a traitor.
       *[other] are traitors.
    }
generals-story-lie =
    { CAPITALIZE($node) } lied: it had to pass on { $held }, but told { $peer } { $value }{ story-arrival }
    .about =
        { CAPITALIZE($node) } lied to { $peer } about { $subject }’s order, saying { $value } instead of { $held }.{ $outcome ->
            [delivered] {""}
            [late] {" "}The lie arrived too late.
           *[other] {" "}The lie never arrived.
        }
generals-story-decided = The loyal generals have decided: { $counts }.
om-story-decided = The loyal lieutenants have decided: { $counts }.
story-computed = A calculation shows the end: { $a } × { $attack }, { $r } × { $retreat }.
om-story-generals =
    The commander has an order: will the loyal generals decide the same?
om-story-wrong =
    .agreement = Two loyal generals decided differently.
    .validity = A loyal general decided against the loyal commander’s order.
story-generals = Watch whether the loyal generals decide the same.
    .status =
        { $count } of { $all } loyal { $all ->
            [one] lieutenant
           *[other] lieutenants
        } { $count ->
            [one] has
           *[other] have
        } decided.
    .quiet = This round has no messages.
    .bound =
        Nothing failed in this run, but this algorithm needs more { $name ->
            [few_traitors] rounds
           *[other] generals
        } to tolerate { $traitors ->
            [one] 1 traitor
           *[other] { $traitors } traitors
        }.
    .nobody = No lieutenant stayed loyal and running.
    .agreed =
        { $commander ->
            [obeyed] The loyal generals decide to { $value }, as the commander wanted.
            [disobeyed] The loyal lieutenants decide to { $value }.
                Agreement concerns only the lieutenants.
            [traitor] The loyal generals decide to { $value }. The commander was a traitor.
            [turned] The loyal generals decide to { $value }. The commander became a traitor during the run.
            [crashed] The loyal generals decide to { $value }. The commander has crashed.
           *[none] The loyal generals decide to { $value }.
        }
story-order = The commander ordered { $nodes } to { $value }.
    .all = The commander ordered all to { $value }.
    .split = The commander gave different orders.
    .part = To { $nodes }: { $value }.
story-relay =
    { $round ->
        [2] Round 2: the generals pass on their orders.
        [3] Round 3: the generals pass on the reports.
       *[other] Round { $round } begins.
    }
    .followed =
        { $round ->
            [2] Round 2: the generals tell { $node }, and each other, which order they received.
           *[other] Round { $round }: the generals tell { $node }, and each other, what they heard in round { $previous }.
        }
    .overlap = The generals pass on what they hear as soon as they can, so the rounds can overlap.
story-vote =
    { CAPITALIZE($node) } counted { $a } for { $attack } and { $r } for { $retreat }, { $isTie ->
        [true] a tie, so
       *[false] so
    } it decided to { $value }.
    .missing =
        { $count ->
            [one] 1 missing report counts
           *[other] { $count } missing reports count
        } as retreat.
    .no-order = No order arrived, so { $node } counts it as { $retreat }.

## Signed messages. $chain is a message such as “attack:0:2”, and $set is “V = {attack}”.

stage-signature = signature
    .chain = A:0:1 is signed by 0, then 1
stage-forgery = rejected forgery
    .rejected = has rejected a forgery
stage-set = V: accepted orders
    .shapes = beside a tent: accepted orders
sm-event-send = { CAPITALIZE($node) } sent { $chain } to { $peer }.
sm-event-arrive = { CAPITALIZE($node) } received { $chain }, with valid signatures.
event-add_order = { CAPITALIZE($node) } added { $value } to its set V.
generals-event-reject =
    { CAPITALIZE($node) } rejected a message from { $peer } that came before its round.
    .unexplained = { CAPITALIZE($node) } rejected { $chain }.
    .forged = { CAPITALIZE($node) } rejected { $chain }, because { $signer }’s signature is forged.
reason-sm =
    { $count ->
        [0] It has accepted no order
       *[other] It has accepted { $chains }
    }, so { $set }.
    .decided =
        { $count ->
            [0] Without an order, it decides to { $value }.
            [1] It obeys this one order, and decides to { $value }.
           *[other] It cannot obey both, and decides to { $value }.
        }
sm-story-generals = { om-story-generals }
sm-story-decided = { om-story-decided }
sm-story-wrong =
    .agreement = { om-story-wrong.agreement }
    .validity = { om-story-wrong.validity }
sm-story-order = The commander signed { $value } and sent it to { $nodes }.
    .all = The commander signed { $value } and sent it to all.
    .split = The commander signed two different orders.
sm-story-relay =
    { $round ->
        [2] Round 2: generals with a new order sign it and pass it on.
       *[other] Round { $round } begins.
    }
story-signed =
    .collusion = { CAPITALIZE($node) } accepted the lie { $chain }, because traitors can sign for each other.
    .proof =
        { CAPITALIZE($node) } holds two signed orders, which proves that the commander { $isTraitor ->
            [true] is
           *[false] was
        } a traitor.
    .choice =
        { CAPITALIZE($node) } had { $count ->
            [0] accepted no order
            [1] accepted exactly one order
           *[other] two conflicting orders
        }, so it decided to { $value }.
sm-story-assumption =
    .few_traitors =
        SM({ $m }) tolerates { $m ->
            [0] no traitor
            [one] at most 1 traitor
           *[other] at most { $m } traitors
        }, but this run reaches { $traitors }.

## The names of settings and of their values

param-m = Depth m
param-order = Order

## How it works. A word in brackets links to the glossary.

about-om = { core-algorithms.om }
    .summary = The [commander] gives an order. The other generals tell each other what they heard.
        If enough are loyal, they outvote the lies.
    .guarantee-1 = [agreement:Agreement]: All loyal generals decide the same.
    .guarantee-2 = [validity:Validity]: The loyal generals obey a loyal commander.
    .guarantee-3 = [termination:Termination]: Every loyal general decides. This takes m +
        1 [round:rounds].
    .assumption-1 = There are at most m [traitor:traitors] and at least 3m + 1 [general:generals].
        If there are only t < m traitors, 2t + m + 1 generals are enough.
    .assumption-2 = Every message arrives. The receiver knows who sent it. The receiver notices
        a [silence:missing message].
    .step-order = Step 1. The commander sends its order to every other general.
    .step-relay = Step 2. For m rounds, each general passes on what it heard to everyone who has not
        handled that message yet. A general that heard nothing passes on “retreat”.
    .step-fold = Step 3. Each general takes the [majority] at each level, from the
        longest [path:paths] back to the order. The last majority is its decision. A [tie] means
        retreat. OM gives each general one vote, however often a message is passed on.
    .step-count = The other rule is [flat:counting every message] as a vote. With it, two traitors
        can split the loyal generals, however many there are.

about-sm = { core-algorithms.sm }
    .summary = The [commander] signs its order, and each general that passes it on signs it too.
        attack:0:2 is the order to attack, signed by the commander (0) and then by General 2. A
        traitor can withhold the order of a loyal commander, but cannot change it.
    .guarantee-1 = { about-om.guarantee-1 }
    .guarantee-2 = { about-om.guarantee-2 }
    .guarantee-3 = { about-om.guarantee-3 }
    .assumption-1 = There are at most m [traitor:traitors], among any number of [general:generals].
    .assumption-2 = Nobody can forge the signature of a loyal general, and everybody can check it.
        Traitors can sign for each other. This page keeps a record of who signed what; it computes
        no real signatures.
    .assumption-3 = Every message arrives within its [round].
    .step-sign = Step 1. The commander signs its order and sends it to every other general.
    .step-verify = Step 2. A general checks the signatures: in round r, a message needs r valid
        ones. It collects the orders of valid messages in a set V.
    .step-countersign = If an order is new, and fewer than m generals besides the commander have
        signed it, the general signs it and sends it to all who have not.
    .step-choose = Step 3. After round m + 1, each general obeys the only order in V. If V has both
        orders or none, it retreats.

question-three-m = 3m generals are too few. Why do they sometimes agree all the same?
    .answer = If m traitors always say “retreat”, all loyal lieutenants retreat, and so they agree.
        But if the order is “attack”, they do not obey it. With other lies, two or more traitors can
        break agreement, too.
    .see = See 3m generals fail

question-counting = Why is it not enough to count every message as a vote?
    .answer = A lie is passed on again and again, and every copy counts as a new vote. OM gives each
        general one vote, however often a message is passed on.
    .see = See this count fail

question-finished = How do the generals know when they are finished?
    .answer = They count rounds. After m + 1 rounds every message has arrived or will never come.
        A real system needs a time-out for this. In lockstep, each round has a fixed length.
        Otherwise a run on this page ends when no message is on its way.
    .see = See the last message arrive
