# bivouac: n=3 f=1 faults=restart timing=async channels=lossy problem=consensus
# Paxos for one decision: Lamport, "The Part-Time Parliament", 1998, and "Paxos Made Simple", 2001.
# Each node is proposer, acceptor and learner. This tolerates crashes and restarts, and lost and
# late messages. It makes progress while a majority is up.
# The scenario chooses who proposes: a request makes a node propose its command at once. A node that
# hears of no proposal for a while proposes its input.

# Node 0 waits TIMEOUT ms before it proposes, and each further node TIMEOUT_STEP ms longer.
TIMEOUT = 100
TIMEOUT_STEP = 30

def start(me):
    me.disk = (0, 0, 0, None)
    recover(me)

def recover(me):
    me.ballot, me.promised, me.accepted_ballot, me.accepted_value = me.disk
    me.proposal = me.input
    me.promises = None
    me.acceptors = {}
    me.chosen = False
    reset_timer(me)

def persist(me):
    me.disk = (me.ballot, me.promised, me.accepted_ballot, me.accepted_value)

def reset_timer(me):
    # Nodes wait for different times. Else two proposers could interrupt each other for ever.
    me.cancel('propose')
    me.wake_in(TIMEOUT + TIMEOUT_STEP * me.id, 'propose')

def wake(me, name):
    if not me.chosen:
        send_prepare(me)

def request(me, command):
    me.proposal = command
    send_prepare(me)

def receive(me, message):
    if message.kind == 'prepare':
        handle_prepare(me, message)
    elif message.kind == 'promise':
        handle_promise(me, message)
    elif message.kind == 'accept':
        handle_accept(me, message)
    else:
        handle_accepted(me, message)

def send_prepare(me):
    # Phase 1a. No two proposals have the same ballot, not even after a restart.
    me.ballot = (max(me.ballot, me.promised) // me.n + 1) * me.n + me.id
    me.promises = {}
    persist(me)
    reset_timer(me)
    me.broadcast(kind='prepare', ballot=me.ballot)

def handle_prepare(me, message):
    # Phase 1b. The acceptor promises to accept no lower ballot, and says what it accepted last.
    if message.ballot > me.promised:
        me.promised = message.ballot
        persist(me)
        reset_timer(me)
        me.send(message.sender, me.accepted_value, kind='promise', ballot=message.ballot,
                accepted_ballot=me.accepted_ballot)

def handle_promise(me, message):
    # Phase 2a. The value of the highest ballot in a majority may be chosen already, so it stays.
    if message.ballot == me.ballot and me.promises is not None:
        me.promises[message.sender] = (message.accepted_ballot, message.value)
        if len(me.promises) > me.n // 2:
            ballot, value = max(me.promises.values())
            me.promises = None
            me.broadcast(value if ballot > 0 else me.proposal, kind='accept', ballot=me.ballot)

def handle_accept(me, message):
    # Phase 2b. The acceptor accepts unless it has promised not to, and tells the learners.
    if message.ballot >= me.promised:
        me.promised = message.ballot
        me.accepted_ballot, me.accepted_value = message.ballot, message.value
        persist(me)
        me.broadcast(message.value, kind='accepted', ballot=message.ballot)

def handle_accepted(me, message):
    # A value is chosen when a majority has accepted it in the same ballot.
    acceptors = me.acceptors.setdefault(message.ballot, {})
    acceptors[message.sender] = message.value
    if len(acceptors) > me.n // 2:
        me.chosen = True
        me.decide(message.value)

def show(me):
    accepted = (me.accepted_ballot, me.accepted_value) if me.accepted_ballot else None
    state = {'role': 'proposer' if me.ballot else 'acceptor', 'promised': me.promised or None,
             'accepted': accepted, 'quorum': me.n // 2 + 1}
    if me.ballot:
        state.update(ballot=me.ballot, wants=me.proposal)
    if me.promises is not None:
        state['promises'] = {node: value for node, (_, value) in me.promises.items()}
    elif me.acceptors:
        ballot = max(me.acceptors)
        state[f'votes in ballot {ballot}'] = me.acceptors[ballot]
    return state
