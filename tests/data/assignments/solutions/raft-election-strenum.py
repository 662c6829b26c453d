# Raft's election with roles in a StrEnum, and a reply to stale heartbeats.
from enum import StrEnum, auto
class Role(StrEnum):
    FOLLOWER = auto()
    CANDIDATE = auto()
    LEADER = auto()
import random
def start(me):
    me.term, me.voted_for = me.disk or (0, None)
    me.role, me.leader = Role.FOLLOWER, None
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
        if me.role == Role.LEADER: beat(me)
        return
    reset(me)
    if me.role != Role.LEADER:
        me.role, me.term, me.voted_for, me.leader = Role.CANDIDATE, me.term + 1, me.id, None
        me.votes = {me.id}
        save(me)
        for peer in me.neighbours: me.send(peer, kind='ask', term=me.term)
def receive(me, m):
    if m.term > me.term:
        me.role, me.term, me.voted_for, me.leader = Role.FOLLOWER, m.term, None, None
        save(me)
    if m.kind == 'ask' and m.term == me.term and me.voted_for in (None, m.sender):
        me.voted_for = m.sender
        save(me)
        reset(me)
        me.send(m.sender, kind='vote', term=me.term)
    elif m.kind == 'vote' and m.term == me.term and me.role == Role.CANDIDATE:
        me.votes.add(m.sender)
        if len(me.votes) > me.n // 2:
            me.role, me.leader = Role.LEADER, me.id
            beat(me)
    elif m.kind == 'beat' and m.term == me.term:
        me.role, me.leader = Role.FOLLOWER, m.sender
        reset(me)
    elif m.kind == 'beat':
        me.send(m.sender, kind='stale', term=me.term)
