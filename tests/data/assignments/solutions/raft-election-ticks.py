# Raft's election with one timer that counts ticks, as in etcd.
import random

def start(me):
    me.term, me.voted_for = me.disk or (0, None)
    me.role, me.leader = 'follower', None
    rewind(me)
    me.wake_in(50)

def rewind(me):
    me.ticks = random.randint(4, 9)

def wake(me, name):
    me.ticks -= 1
    if me.role == 'leader':
        for peer in me.neighbours:
            me.send(peer, kind='beat', term=me.term)
    elif me.ticks <= 0:
        me.role, me.leader, me.voters = 'candidate', None, {me.id}
        me.term, me.voted_for = me.disk = me.term + 1, me.id
        rewind(me)
        for peer in me.neighbours:
            me.send(peer, kind='ask', term=me.term)
    me.wake_in(50)

def receive(me, message):
    if message.term > me.term:
        me.role, me.leader = 'follower', None
        me.term, me.voted_for = me.disk = message.term, None
    if message.term < me.term:
        return
    if message.kind == 'beat':
        me.role, me.leader = 'follower', message.sender
        rewind(me)
    elif message.kind == 'ask' and me.voted_for in (None, message.sender):
        me.term, me.voted_for = me.disk = me.term, message.sender
        rewind(me)
        me.send(message.sender, kind='vote', term=me.term)
    elif message.kind == 'vote' and me.role == 'candidate':
        me.voters.add(message.sender)
        if 2 * len(me.voters) > me.n:
            me.role, me.leader = 'leader', me.id
