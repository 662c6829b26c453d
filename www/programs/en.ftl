## Many runs.

runs-question-programs = How many nodes tolerate how many faulty ones?

programs-view-diagram = Logs

## The table of logs.

logs = The logs of the nodes
    .index = Index
    .key = A filled entry is committed.

## The cards

stage-card =
    .about = about
    .index = index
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

## The toolbar

stage-layout = Picture
stage-signatures = signatures

## The editor

editor-run = Run
editor-editor = Program in Python
editor-keys = Ctrl+Enter runs the program. Escape and then Tab leave the editor.
editor-exercise =
    Node 0 sends an order, and one of four nodes may lie. All honest nodes must decide the same. Choose
    Check to see how this program fails. Then write the missing line in place of “pass”.
editor-solved = You have solved it.
    .next = Next: { $title }
editor-uncalled =
    Nobody calls { $name }(). Nodes call only start, receive, end_round, wake, recover, request and
    show.
editor-variables = Variables: { $who }
editor-changed = changed
editor-printed = Printed
editor-help =
    .title = What a program can use
    .lesson = A lesson: write a program step by step
    .guide = The guide with examples
    .own =
        Any other name, such as me.votes, is your own variable. After me.send(2, term=1) the
        receiver reads message.term.
editor-api-handlers = Functions that you write. Each node calls them.
    .start = Runs once, at the start.
    .receive = Runs when a message has arrived.
    .end_round = Runs when no message of this round can arrive from honest nodes any more.
    .wake = Runs when the time of wake_in is over.
    .recover = Runs when the node restarts after a crash. Only me.disk is left.
    .request = Runs when a client gives the node a command.
    .show = Returns a dictionary with the state that the page shows.
editor-api-me = What a node can do, and what it knows
    .send = Sends a value, fields or both to one node: me.send(2, kind='ask', term=1).
    .broadcast = Sends a value, fields or both to all neighbours and to the node itself.
    .decide = Decides. A node cannot change its decision.
    .wake_in = Sets a timer. After so many milliseconds wake(me, name) runs.
    .cancel = Cancels all timers of this name.
    .toss = Tosses a fair coin: the first or the second of me.values.
    .reply = Answers the command of a client.
    .silent = The neighbours from which no message of this round has come.
    .sign = The value or message with the node’s signature, which nobody can forge.
    .id = The number of this node, from 0 to me.n - 1.
    .n = The number of nodes.
    .f = The number of faulty nodes to tolerate.
    .input = The value that this node starts with.
    .values = The values of the scenario, such as 'a' and 'b'.
    .neighbours = The nodes that this one is connected to.
    .now = The milliseconds since the run began.
    .rounds = The most rounds for which end_round runs.
    .value = The value that the node holds, which the page shows. You can change it.
    .round = The round of the messages that the node sends. You can change it.
    .disk = The only variable that survives a crash. It is None at first.
editor-api-message = What a message has
    .sender = The node that sent it.
    .value = Its value, or None.
    .round = The round in which it was sent, unless the sender gave it a field of this name.
    .phase =
        1 for the sender’s first message to this node in the round, 2 for the second, unless the
        sender gave it a field of this name.
    .signers = The nodes that have signed its value, in order.
editor-own =
    .me = A variable of your program.
    .message = A field of your messages.
editor-error =
    .stopped = { CAPITALIZE($who) } stopped with an error at { $when }.
    .moment = Go to this moment
    .line = Go to line { $line }
    .traceback = Traceback, most recent call last
editor-phrase =
    .completions = Completions
    .deleted = Selection deleted

## Drafts

drafts-restored = This is your draft. It has not run yet. The run and its results belong to the
    program before your changes.
    .original = Show the program of this run
drafts-save-file = Save as a file
drafts-remove = Delete
drafts-intro =
    This browser saves your programs while you type. It can delete them, for example
    when you close a private window. Save important work as a file, too.
drafts-untitled = Program
drafts-from-link = (began as the program of a link)
drafts-none = You have no drafts.
drafts-removed = “{ $title }” is deleted.
drafts-undo = Undo
drafts-unsaved =
    Your work is not saved, because the storage of this browser is blocked or full. Save it as a
    file:

## Assignments

assignment-link = Copy link for students
    .copied = The link is copied. It opens the assignment without your code.
    .refused = Copy this link. It opens the assignment without your code: { $link }
assignment-restart = Open starting code
assignment-cases = Cases
assignment-running = Checking the cases.
assignment-points = Points: { $points } of { $max }.
assignment-wrong = The assignment has a mistake in line { $line }. { $error }
assignment-task-wrong = The Markdown of this task has mistakes, so it is shown as plain text. Lines
    count from the start of the task.
assignment-damaged = This link to an assignment is incomplete or damaged. Ask for it again. These
    assignments come with Bivouac: { $names }.

## The checker

check-start = Check
check-stop = Stop
check-hint = Run plays one run. Check searches for one that fails.
check-searched = What was searched
check-summary =
    .found = Failure found
    .none = No failure found
    .stopped = Search stopped
check-bound =
    .generals = The correctness proof does not cover so few generals.
    .rounds = The correctness proof does not cover so few rounds.
check-go-on = Check further
check-progress =
    .random = Runs: { $tried }
    .shrinking = Found a violation. Removing the faults that it does not need.
check-searching = Searching for a violation.
check-failed = The algorithm could not be checked. { $reason }
check-choice =
    .n = { $n } { $n ->
            [one] node
           *[other] nodes
        }
    .crash = { $f } may crash
    .restart = { $f } may restart
    .byzantine = { $f } may lie
check-model = Fault model
# What each choice of the fault model means.
check-meaning = What the fault model means
    .counts = The checker runs n nodes. Up to f of them are faulty, and the program reads this
        number as me.f.
    .guide = The guide to the checker
check-meaning-faults =
    .crash = A faulty node stops for good, perhaps after only some messages of a broadcast.
    .restart = A node that has crashed may come back. A program then has only me.disk.
    .byzantine = A faulty node may lie, stay silent, and tell different nodes different things.
check-meaning-timing =
    .sync = Every message arrives within a known time. So nodes can use rounds and time-outs.
    .async = Messages may be late and timers may fire early, until an unknown stabilisation time.
check-meaning-problem =
    .consensus = All correct nodes decide. No two honest nodes decide differently, even if one crashes
        later. If all honest nodes have one input, they decide it.
    .nonuniform-consensus = Like consensus, but a node that crashes may have decided differently.
    .agreement = Like consensus, but the decision may be any of me.values.
    .broadcast = Like consensus, but the decision must be the input of node 0, if that node never fails.
    .generals = Like broadcast, but only node 0 has an input, and only the others must decide.
    .reliable-broadcast = Like broadcast, but if node 0 fails, all correct nodes decide or none does.
    .commit = Like consensus, but a commits, and only if all honest nodes start with a. Without a
        fault, they then must commit.
    .election = Like consensus, but the decision is an input, and no correct node has a larger one.
    .log = All correct nodes commit every command of a client. The committed entries of honest nodes
        never differ, and were requested.
    .store = Every command of a client is answered, and the results are linearizable.
    .custom = Your functions invariant_NAME and eventually_NAME state what must hold.
check-meaning-channels =
    .reliable = No message is lost or duplicated.
    .fifo = No message is lost or duplicated, and those on one link keep their order.
    .lossy = Messages may be lost or duplicated, until the stabilisation time.
check-meaning-signatures =
    .off = The program cannot sign.
    .on = The program can use me.sign. Nobody can forge the signature of an honest node.
