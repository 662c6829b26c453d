# Only the election, and one entry that is decided too early: a first step of a lab.
# With many seeds it fails: a node that times out before the entry arrives never gets it.
import random
from enum import Enum, auto

class Role(Enum):
    FOLLOWER = auto()
    CANDIDATE = auto()
    LEADER = auto()

def start(me):
    me.role, me.term, me.voted, me.log = Role.FOLLOWER, 0, None, []
    me.wake_in(random.randint(150, 300), 'election')

def wake(me, name):
    if not me.log:
        me.role, me.term, me.voted, me.votes = Role.CANDIDATE, me.term + 1, me.id, set()
        me.broadcast(None, kind='ask', term=me.term)
        me.wake_in(random.randint(150, 300), 'election')

def receive(me, m):
    if m.term > me.term:
        me.role, me.term, me.voted = Role.FOLLOWER, m.term, None
    if m.term < me.term:
        return
    if m.kind == 'ask' and me.voted in (None, m.sender) and not me.log:
        me.voted = m.sender
        me.send(m.sender, None, kind='vote', term=me.term)
    elif m.kind == 'vote' and me.role is Role.CANDIDATE:
        me.votes.add(m.sender)
        if len(me.votes) > me.n // 2:
            me.role = Role.LEADER
            me.broadcast(me.input, kind='append', term=me.term, index=0)
    elif m.kind == 'append':
        del me.log[m.index:]
        me.log.append((m.term, m.value))
        me.decide(m.value)
