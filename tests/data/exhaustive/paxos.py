# bivouac: n=3 f=1 faults=crash timing=async channels=lossy problem=consensus
# Paxos (Lamport 1998) with two proposers and three ballots: nodes 0 and 1 propose at the start, and
# node 0 once more.

def start(me):
    me.promised, me.accepted, me.vote, me.ballot = 0, 0, None, 0
    me.promises, me.voters = None, set()
    me.proposal = me.input if me.id < 2 else None
    if me.id < 2:
        propose(me)
    if me.id == 0:
        me.wake_in(100)

def propose(me):
    me.ballot = (max(me.ballot, me.promised) // me.n + 1) * me.n + me.id
    me.promises = {}
    me.broadcast(kind='prepare', ballot=me.ballot)

def wake(me, name):
    propose(me)

def receive(me, message):
    ballot = message.ballot
    if message.kind == 'prepare' and ballot > me.promised:
        me.promised = ballot
        me.send(message.sender, me.vote, kind='promise', ballot=ballot, accepted=me.accepted)
    elif message.kind == 'promise' and ballot == me.ballot and me.promises is not None:
        me.promises[message.sender] = (message.accepted, message.value)
        if len(me.promises) > me.n // 2:
            accepted, value = max(me.promises.values(), key=lambda promise: promise[0])
            me.promises = None
            me.broadcast(value if accepted else me.proposal, kind='accept', ballot=ballot)
    elif message.kind == 'accept' and ballot >= me.promised:
        me.promised = me.accepted = ballot
        me.vote = message.value
        me.broadcast(message.value, kind='accepted', ballot=ballot)
    elif message.kind == 'accepted':
        me.voters.add((ballot, message.sender))
        if sum((ballot, node) in me.voters for node in range(me.n)) > me.n // 2:
            me.decide(message.value)
