## The editor.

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
