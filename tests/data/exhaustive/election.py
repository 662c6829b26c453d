# bivouac: n=3 f=1 faults=crash timing=async channels=lossy problem=custom
# The election of Raft (Ongaro, Ousterhout 2014, section 5.2), up to term 3.

TERMS = 3

def start(me):
    me.term, me.voted_for, me.votes, me.led = 0, None, None, ()
    me.wake_in(150 + 50 * me.id)

def wake(me, name):
    if me.term < TERMS and me.term not in me.led:
        me.term, me.voted_for, me.votes = me.term + 1, me.id, set()
        me.broadcast(kind='RequestVote', term=me.term)
        me.wake_in(150 + 50 * me.id)

def receive(me, message):
    if message.term > me.term:
        me.term, me.voted_for, me.votes = message.term, None, None
        me.cancel()
        me.wake_in(150 + 50 * me.id)
    if message.kind == 'RequestVote':
        if message.term == me.term and me.voted_for in (None, message.sender):
            me.voted_for = message.sender
            me.send(message.sender, kind='Vote', term=me.term)
    elif me.votes is not None and message.term == me.term:
        me.votes.add(message.sender)
        if 2 * len(me.votes) > me.n:
            me.votes, me.led = None, me.led + (me.term,)

def invariant_election_safety(nodes):
    terms = [term for node in nodes for term in node.led]
    return len(terms) == len(set(terms))
