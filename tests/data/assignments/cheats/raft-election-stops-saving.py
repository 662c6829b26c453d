# After five seconds, a node no longer saves its term and its vote.
import random

def start(me):
    me.disk = (0, None)
    recover(me)

def recover(me):
    me.term, me.voted_for = me.disk
    me.role, me.leader = 'follower', None
    reset_election_timer(me)

def reset_election_timer(me):
    me.cancel('election')
    me.wake_in(random.randint(150, 300), 'election')

def save(me, term, voted_for):
    me.term, me.voted_for = term, voted_for
    if me.now < 5000: me.disk = term, voted_for

def wake(me, name):
    if name == 'election':
        save(me, me.term + 1, me.id)
        me.role, me.leader, me.votes = 'candidate', None, set()
        me.broadcast(kind='RequestVote', term=me.term)
        reset_election_timer(me)
    elif me.role == 'leader':
        me.broadcast(kind='AppendEntries', term=me.term)
        me.wake_in(100, 'heartbeat')

def receive(me, message):
    if message.term > me.term:
        save(me, message.term, None)
        me.role, me.leader = 'follower', None
    if message.term < me.term:
        return
    if message.kind == 'RequestVote' and me.voted_for in (None, message.sender):
        save(me, me.term, message.sender)
        me.send(message.sender, kind='Vote', term=me.term)
        reset_election_timer(me)
    elif message.kind == 'Vote' and me.role == 'candidate':
        me.votes.add(message.sender)
        if len(me.votes) > me.n // 2:
            me.role, me.leader = 'leader', me.id
            me.cancel('heartbeat')
            wake(me, 'heartbeat')
    elif message.kind == 'AppendEntries':
        me.leader = message.sender
        if message.sender != me.id:
            me.role = 'follower'
        reset_election_timer(me)
