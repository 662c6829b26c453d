## The editor.

editor-run = Run
editor-editor = Program in Python
editor-keys = Ctrl+Enter. Escape and Tab leave the editor.
editor-library = Open a program
editor-uncalled =
    Nobody calls { $name }(). Peers call only start, receive, end_round, wake, recover, request and
    show.
editor-line = Line { $line }
editor-strike = Strike out
editor-put-back = Put back
editor-struck =
    This line and its block do not run. What is the line for? Check the program now.
editor-never-ran = It did not run.
editor-ran =
    It ran at { $times } { $times ->
        [one] moment
       *[other] moments
    }.
editor-moment = Moment { $position } of { $all }: { $who }
editor-moment-before = Previous moment
editor-moment-after = Next moment
editor-variables = Variables: { $who }
editor-changed = changed
editor-printed = Printed
editor-failing = With settings that break it
editor-after-gossip = Let it decide about a double spend
editor-without-gossip = Run it without gossip
editor-payments =
    After gossip, each peer runs the program once for each payment without agreement. me.input is
    the version that the peer holds, or None. Each peer must call me.decide.
editor-ring =
    .title = The ring of six
    .begin = Show why three peers cannot tolerate one that lies
    .explain =
        These six peers are two copies of your three, in a ring. Peers 0 and 3 both run as peer 0,
        peers 1 and 4 as peer 1, and peers 2 and 5 as peer 2. Two neighbours see the same as among
        three peers of which the third one lies. So your program would have to solve the problem for
        every two neighbours. Without signatures no program can (Fischer, Lynch, Merritt, 1986).
    .kept = { CAPITALIZE($one) } and { $other }: all properties hold.
    .agreement =
        { CAPITALIZE($one) } and { $other }: agreement is violated. They decide different values.
    .validity =
        { CAPITALIZE($one) } and { $other }: validity is violated. They decide a value that is not
        valid.
    .termination =
        { CAPITALIZE($one) } and { $other }: termination is violated. They do not both decide.
editor-help =
    .title = What a program can use
    .lesson = A lesson: write a program step by step
    .guide = The guide with examples
editor-api-handlers = Functions that you write. Each peer calls them.
    .start = once, at the start
    .receive = when a message has arrived
    .end_round = when no message of this round can arrive any more
    .wake = when the time of wake_in is over
    .show = returns a dictionary with the state that the page shows
editor-api-actions = What a peer can do
    .send = sends a value to peer 2
    .send_fields = sends a message with a kind and fields
    .broadcast = sends it to all neighbours and to itself
    .decide = decides, once and for all
    .toss = tosses a coin: 'a' or 'b'
    .wake_in = calls wake(me, 'late') after 50 ms
    .cancel = cancels this timer
    .silent = the neighbours from whom no message of round 1 has come
    .sign = the value with its signature, which nobody can forge
editor-api-attributes = What it knows
    .id = its number, the number of peers, and how many of them may be faulty
    .input = the value that it starts with, and all values
    .neighbours = the peers to which it has a connection
    .round = the round of its messages, and the time in ms
    .value = the value that the page shows at the peer; you can change it
    .votes = or any other name: your own variables
editor-api-message = What a message has
    .sender = who sent it, and the value
    .round =
        its round, and its phase: 1 for the sender’s first message to this peer in the round, 2 for
        the second
    .about = or any other name: what you sent with it, as in me.send(2, 'a', about=1)
