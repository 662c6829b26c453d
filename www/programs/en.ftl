## Many runs.

runs-question-programs = How many nodes tolerate how many faulty ones?

programs-view-diagram = Logs

## The table of logs.

logs = The logs of the nodes
    .index = Index
    .key = A filled entry is committed.

## The cards

stage-card =
    .holds = holds { $value }
    .decided = decided { $value }
stage-event =
    .request = request { $command }
    .fire_early = timed out
    .restart = restarted
stage-command = client’s { $fate }
    .open = { $command }: not committed
    .committed = { $command }: committed
    .lost = { $command }: lost
stage-quorum = { $counted }, needs { $quorum }
    .earlier = { $counted }, but { $epoch }
stage-proof = with proof of { $value }
spacetime-outdated = { $message } too late: { $name } { $epoch } < { $newest }
stage-log =
    { $count ->
        [0] empty log
       *[other] log: { $entries }, { $committed } of { $count } committed
    }
    .title = log
    .entry = entry: { $epoch }, command
    .committed = committed
    .uncommitted = not committed
stage-timer = time left
    .named = time left until { $name }
stage-no-answers = none
stage-lost-or-withheld = lost or withheld
stage-layout-nodes = Nodes
    .title = The nodes with their states, now
stage-layout-spacetime = Space-time
    .title = A line for each node, and an arrow for each message so far
spacetime-decides = decides { $value }
spacetime-client = client
spacetime-command = a command, from its request to its answer
    .short = command
spacetime-violating = part of the violation

## The story and events

story-leader =
    { CAPITALIZE($node) } leads{ $epoch ->
        [none] {""}
       *[other] {" "}{ $epoch }
    }{ $reach ->
        [majority] {" "}and reaches { $count } of { $n } nodes.
        [minority] , but reaches only { $count } of { $n } nodes.
       *[all] {"."}
    }
story-log =
    { $count ->
        [0] No entry of the log is committed.
        [one] One entry of the log is committed.
       *[other] { $count } entries of the log are committed.
    }
story-clients =
    { $count ->
        [one] One client sends commands.
       *[other] { $count } clients send commands.
    }
story-command =
    .requested = { CAPITALIZE($client) } requested “{ $operation }”.
    .answered = { CAPITALIZE($client) } got “{ $result }” for “{ $operation }” from { $node }.
    .end = Commands with an answer: { $count } of { $all }.
programs-violation =
    .not_linearizable = No order of the operations explains all results.
    .unanswered = A client waits for an answer that does not come.
story-sender = Node 0 is the commander and started with { $value }.
story-state =
    .role =
        { CAPITALIZE($node) } became { $role }{ $epoch ->
            [none] {"."}
           *[other] {" "}in { $epoch }.
        }
    .epoch = { CAPITALIZE($node) } was the first to reach { $epoch }.
    .commit = { CAPITALIZE($node) } committed its log up to entry { $index }.

lesson-picture-programs = Logs
