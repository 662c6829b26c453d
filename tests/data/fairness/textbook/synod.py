# bivouac: n=3 f=1 faults=restart timing=async channels=lossy problem=consensus
# Right: single-decree Paxos with stable storage and random back-off (Lamport 2001).
import random

def start(me):
    me.disk = {'promised': 0, 'accepted': (0, None), 'tried': 0}
    recover(me)

def recover(me):
    me.ballot, me.promises, me.acks, me.chosen = None, {}, set(), None
    me.wake_in(random.randint(1, 100), 'try')

def wake(me, name):
    if me.chosen is None:
        highest = max(me.disk['tried'], me.disk['promised'])
        me.ballot = me.disk['tried'] = (highest // me.n + 1) * me.n + me.id
        me.promises, me.acks, me.proposal = {}, set(), None
        me.broadcast(kind='prepare', ballot=me.ballot)
        me.wake_in(random.randint(80, 240), 'try')

def receive(me, m):
    if m.kind == 'chosen':
        me.chosen = m.value
        me.decide(m.value)
    elif me.chosen is not None:
        me.send(m.sender, me.chosen, kind='chosen')
    elif m.kind == 'prepare' and m.ballot >= me.disk['promised']:
        me.disk['promised'] = m.ballot
        me.send(m.sender, kind='promise', ballot=m.ballot, accepted=me.disk['accepted'])
    elif m.kind == 'accept' and m.ballot >= me.disk['promised']:
        me.disk.update(promised=m.ballot, accepted=(m.ballot, m.value))
        me.send(m.sender, kind='ack', ballot=m.ballot)
    elif m.kind == 'promise' and m.ballot == me.ballot and me.proposal is None:
        me.promises[m.sender] = m.accepted
        if 2 * len(me.promises) > me.n:
            ballot, value = max(me.promises.values())
            me.proposal = value if ballot else me.input
            me.broadcast(me.proposal, kind='accept', ballot=me.ballot)
    elif m.kind == 'ack' and m.ballot == me.ballot:
        me.acks.add(m.sender)
        if 2 * len(me.acks) > me.n:
            me.broadcast(me.proposal, kind='chosen')

def invariant_one_value_per_ballot(nodes):
    pairs = {node.disk['accepted'] for node in nodes}
    return len(pairs) == len(dict(pairs))
