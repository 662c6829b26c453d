## Many runs.

runs-question-programs = How many nodes does it take to tolerate a given number of faulty nodes?

programs-view-diagram = Logs

## The table of logs.

logs = The nodes’ logs
    .index = Index
    .key = Filled entries are committed.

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
    .title = The nodes and their current states
stage-layout-spacetime = Space-time
    .title = A line for each node, and an arrow for each message so far
spacetime-decides = decides { $value }
## The story and events

story-leader =
    { CAPITALIZE($node) } is the leader{ $epoch ->
        [none] {""}
       *[other] {" "}in { $epoch }
    }{ $reach ->
        [majority] {" "}and can reach { $count } of { $n } nodes.
        [minority] , but can reach only { $count } of { $n } nodes.
       *[all] {"."}
    }
story-log =
    { $count ->
        [0] No log entries are committed.
        [one] One log entry is committed.
       *[other] { $count } log entries are committed.
    }
story-clients =
    { $count ->
        [one] One client sends commands.
       *[other] { $count } clients send commands.
    }
story-command =
    .requested = { CAPITALIZE($client) } requested “{ $operation }”.
    .answered = { CAPITALIZE($client) } received “{ $result }” from { $node } in reply to
        “{ $operation }”.
    .end =
        { $count } of { $all } { $all ->
            [one] command
           *[other] commands
        } received a reply.
programs-violation =
    .not_linearizable = No ordering of the operations explains all the results.
    .unanswered = A client is waiting for a reply that never comes.
story-sender = Node 0 is the commander, and its input is { $value }.
story-state =
    .role =
        { CAPITALIZE($node) } became { $role }{ $epoch ->
            [none] {"."}
           *[other] {" "}in { $epoch }.
        }
    .epoch = { CAPITALIZE($node) } was the first to reach { $epoch }.
    .commit = { CAPITALIZE($node) } committed its log up to entry { $index }.

## The toolbar

stage-layout = Picture
stage-signatures = signatures

## The editor

editor-run = Run
editor-editor = Python program
editor-keys = Press Ctrl+Enter to run the program. To leave the editor, press Escape and then Tab.
editor-exercise = Node 0 sends an order, and one of the four nodes may lie. All honest nodes must
    reach the same decision. Choose Check to see how this program fails, then replace “pass” with
    the missing line.
editor-solved = You have solved the exercise.
    .next = Next: { $title }
editor-uncalled = { $name }() is never called. Nodes call only start, receive, end_round, wake,
    recover, request and show.
editor-variables = Variables: { $who }
editor-changed = changed
editor-printed = Output
editor-help =
    .title = What a program can use
    .lesson = Lesson: write a program step by step
    .guide = Guide with examples
    .own = Any other name, such as me.votes, is a variable of your own. You can also add fields to a
        message: after me.send(2, term=1), the receiver can read message.term.
editor-api-handlers = Functions that you write and each node calls
    .start = Runs once, at the start.
    .receive = Runs when a message arrives.
    .end_round = Runs when no more messages for this round can arrive from honest nodes.
    .wake = Runs when a timer set with wake_in fires.
    .recover = Runs when the node restarts after a crash. Only me.disk is preserved.
    .request = Runs when a client sends the node a command.
    .show = Returns a dictionary of the state that you want Bivouac to display.
editor-api-me = What a node can do, and what it knows
    .send = Sends a value, fields or both to one node, as in me.send(2, kind='ask', term=1).
    .broadcast = Sends a value, fields or both to all neighbours and to the node itself.
    .decide = Decides on a value. The decision cannot be changed later.
    .wake_in = Sets a timer that calls wake(me, name) after the given number of milliseconds.
    .cancel = Cancels all timers with the given name.
    .toss = Tosses a fair coin and returns either the first or the second value in me.values.
    .reply = Replies to a client’s command.
    .silent = The neighbours from which no message has arrived in this round.
    .sign = Returns the value or message with this node’s signature, which nobody can forge.
    .id = The number of this node, from 0 to me.n - 1.
    .n = The number of nodes.
    .f = The number of faulty nodes to tolerate.
    .input = The value that this node starts with.
    .values = The possible values in this scenario, such as 'a' and 'b'.
    .neighbours = The nodes that this one is connected to.
    .now = The time since the run began, in milliseconds.
    .rounds = The maximum number of rounds for which end_round is called.
    .value = The node’s current value, which Bivouac displays. You can change it.
    .round = The round number attached to the messages that this node sends. You can change it.
    .disk = The only variable that survives a crash. Its initial value is None.
editor-api-message = What a message contains
    .sender = The node that sent the message.
    .value = The value in the message, or None if it has no value.
    .round = The round in which the message was sent, unless the sender set a field with this name.
    .phase = 1 for the sender’s first message to this node in a round and 2 for the second, unless
        the sender set a field with this name.
    .signers = The nodes that have signed the message’s value, in the order in which they signed.
editor-own =
    .me = A variable defined by your program.
    .message = A message field defined by your program.
editor-error =
    .stopped = { CAPITALIZE($who) } stopped with an error at { $when }.
    .moment = Go to this moment
    .line = Go to line { $line }
    .traceback = Traceback, most recent call last
editor-phrase =
    .completions = Completions
    .deleted = Selection deleted

## Drafts

editor-overrides = This run overrides the program with { $values }.
    .remove = Use the program’s own values
drafts-not-run = Your changes have not been run yet, so the run and its results do not include them.
    .original = Show the program used for this run
drafts-show = Show your draft of this program
drafts-lines =
    { $count ->
        [one] 1 line
       *[other] { $count } lines
    }
drafts-new = New program
    .comment = My algorithm
drafts-save-file = Save as a file
drafts-remove = Delete
drafts-intro = Your programs are saved in this browser as you type. The browser may delete them, for
    example when you close a private window, so save important work as a file too.
drafts-untitled = Program
drafts-from-link = (originally opened from a link)
drafts-none = You have no drafts.
drafts-removed = “{ $title }” has been deleted.
drafts-undo = Undo
drafts-unsaved = Your work could not be saved, because this browser’s storage is blocked or full.
    Save it as a file instead:

## Assignments

assignment-link = Copy link for students
    .copied = The link has been copied. It opens the assignment without your code.
    .refused = Copy this link. It opens the assignment without your code: { $link }
assignment-restart = Open starting code
assignment-cases = Cases
assignment-running = Running the test cases…
assignment-points = Points: { $points } of { $max }.
assignment-wrong = The assignment contains an error on line { $line }. { $error }
assignment-task-wrong = The task description contains Markdown errors, so it is shown as plain text.
    Line numbers are counted from the start of the description.
assignment-damaged = This link to an assignment is incomplete or damaged. Ask the sender for a new
    one. These assignments come with Bivouac: { $names }.

## The checker

check-start = Check
check-stop = Stop
check-hint = “Run” plays a single run. “Check” searches for one that fails.
check-searched = What was searched
    .scope = The search ran { $scope }.
check-scope =
    with { $n } { $n ->
        [one] node
       *[other] nodes
    } and { $count } { $faults ->
        [byzantine]
            { $count ->
                [one] liar
               *[other] liars
            }
       *[other]
            { $count ->
                [one] crash
               *[other] crashes
            }
    }
generals-check-scope =
    with { $n } generals and { $count } { $count ->
        [one] traitor
       *[other] traitors
    }
lottery-check-scope =
    with { $n } miners and { $count } { $count ->
        [one] attacker
       *[other] attackers
    }
check-summary =
    .found = Failure found
    .none = No failure found
    .nothing = Nothing to check
    .stopped = Search stopped
check-bound =
    .generals = The correctness proof requires more generals.
    .rounds = The correctness proof requires more rounds.
check-go-on = Check further
check-progress =
    .random = Runs tried: { $tried }
    .shrinking = Found a violation. Removing the faults that are not needed to cause it…
check-searching = Searching for a violation…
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
    .counts = The checker runs n nodes, of which up to f are faulty. Your program can read f as
        me.f.
    .guide = Guide to the checker
check-meaning-faults =
    .crash = A faulty node stops permanently, possibly in the middle of a broadcast.
    .restart = A crashed node may restart. It then loses all its state except me.disk.
    .byzantine = A faulty node may lie, stay silent, or tell different nodes different things.
check-meaning-timing =
    .sync = Every message arrives within a known time limit, so nodes can use rounds and timeouts.
    .async = Messages may be delayed and timers may fire early until the network stabilises, at a
        time that the nodes do not know.
check-meaning-problem =
    .consensus = All correct nodes decide. No two honest nodes decide differently, even if one
        crashes later. If all honest nodes have the same input, they decide that value.
    .nonuniform-consensus = Like consensus, but a node that crashes may have decided differently.
    .agreement = Like consensus, but the decision may be any value in me.values.
    .broadcast = Like consensus, but the decision must be the input of node 0, if that node never fails.
    .generals = Like broadcast, but only node 0 has an input, and only the other nodes must decide.
    .reliable-broadcast = Like broadcast, but if node 0 fails, either all correct nodes decide or
        none does.
    .commit = Like consensus, but the value a means “commit”, and may be decided only if all honest
        nodes start with a. If they do and no fault occurs, they must commit.
    .election = Like consensus, but the decision must be the input of some node, and no correct node
        may have a larger input.
    .log = All correct nodes commit every command that a client sends. Honest nodes never commit
        conflicting entries, or commands that nobody requested.
    .store = Every command from a client receives a reply, and the results are linearizable.
    .custom = Your functions invariant_NAME and eventually_NAME state what must hold.
check-meaning-channels =
    .reliable = No message is lost or duplicated.
    .fifo = No message is lost or duplicated, and messages on the same link arrive in the order in
        which they were sent.
    .lossy = Messages may be lost or duplicated until the network stabilises.
check-meaning-signatures =
    .off = The program cannot sign messages.
    .on = The program can use me.sign. Nobody can forge the signature of an honest node.
