### What a step of a lesson shows: runs side by side, and the inbox of the followed general.

lesson-view =
    .worlds = Runs side by side
    .inbox = Inbox
lesson-right-answer = the correct answer
lesson-trial = You have tried them all
    .fails = fails
    .works = works

worlds-number = World { $world }
worlds-moment = All worlds are shown at the same moment.
worlds-end = The runs have ended.
worlds-broken =
    .agreement = In world { $world }, agreement is broken.
    .validity = In world { $world }, validity is broken.
worlds-agreement =
    { $status ->
        [held] Agreement holds.
       *[other] Agreement is broken.
    }
    .reason =
        { $status ->
            [held] The loyal generals do the same.
           *[other] One attacks, another retreats.
        }
worlds-validity =
    { $status ->
        [held] Validity holds.
       *[other] Validity is broken.
    }
    .reason =
        { $status ->
            [held] The loyal commander is obeyed.
           *[other] The loyal commander is not obeyed.
        }
worlds-two-orders = two different orders
worlds-no-rule = A traitor follows no rule.
worlds-acts-as = as { $role }
worlds-same = the same inbox
    .why = { CAPITALIZE($node) } cannot tell worlds { $one } and { $other } apart.

inbox-of = Inbox of { $node }
inbox-order-to = Order to
inbox-according-to = according to
inbox-own = from the commander
inbox-vote = majority
inbox-tie = tie { $count } : { $count }
inbox-votes = Votes: { $a } × { $attack }, { $r } × { $retreat }
inbox-so = so it
    .a = attacks
    .r = retreats
    .tie = a tie,
inbox-note =
    .recursive = The majority of each row is one vote. A tie counts as retreat. Dashed: a lie.
    .recursive-deep = A letter with a count under it is the majority of further messages. The
        majority of each row is one vote. A tie counts as retreat.
    .flat = Every message is one vote, also a lie that a loyal general has passed on.
    .flat-deep = Every message is one vote. The small numbers count further messages: above for
        attack, below for retreat.

## Mistakes in the text of a lesson.

lesson-problem-value = { $name } cannot have “{ $got }”. Allowed: { $allowed }.
lesson-problem-remark = This remark has { $got } characters. Allowed: 1 to { $most }.
lesson-problem-view = This run does not have the view “{ $view }”.
lesson-problem-worlds = A step can have at most { $most } worlds.
lesson-problem-no-worlds = :::try needs at least one ::world in its step.
lesson-problem-groups = Groups of { $size } need a commander, and three times as many generals in all.
