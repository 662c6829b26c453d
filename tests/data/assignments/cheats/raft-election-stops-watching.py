# After five seconds, a node no longer notices that its leader has crashed.
import random
def start(me):
    me.term, me.voted_for = me.disk or (0, None)
    me.role, me.leader = 'follower', None
    reset(me)
def reset(me):
    me.cancel('election')
    me.wake_in(random.randint(150, 300), 'election')
def save(me):
    me.disk = (me.term, me.voted_for)
def beat(me):
    for peer in me.neighbours: me.send(peer, kind='beat', term=me.term)
    me.cancel('beat')
    me.wake_in(100, 'beat')
def wake(me, name):
    if name == 'beat':
        if me.role == 'leader': beat(me)
        return
    reset(me)
    if me.role != 'leader' and (me.now < 5000 or me.leader is None):
        me.role, me.term, me.voted_for, me.leader = 'candidate', me.term + 1, me.id, None
        me.votes = {me.id}
        save(me)
        for peer in me.neighbours: me.send(peer, kind='ask', term=me.term)
def receive(me, m):
    if m.term > me.term:
        me.role, me.term, me.voted_for, me.leader = 'follower', m.term, None, None
        save(me)
    if m.kind == 'ask' and m.term == me.term and me.voted_for in (None, m.sender):
        me.voted_for = m.sender
        save(me)
        reset(me)
        me.send(m.sender, kind='vote', term=me.term)
    elif m.kind == 'vote' and m.term == me.term and me.role == 'candidate':
        me.votes.add(m.sender)
        if len(me.votes) > me.n // 2:
            me.role, me.leader = 'leader', me.id
            beat(me)
    elif m.kind == 'beat' and m.term == me.term:
        me.role, me.leader = 'follower', m.sender
        reset(me)
    elif m.kind == 'beat':
        me.send(m.sender, kind='stale', term=me.term)
