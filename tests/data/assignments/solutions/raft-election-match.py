# Raft's election with tuples as messages, and a dictionary on the disk.
import random

def start(me):
    me.disk = me.disk or {'term': 0, 'vote': None}
    me.term, me.voted_for = me.disk['term'], me.disk['vote']
    me.role, me.leader = 'follower', None
    wait(me, random.uniform(150, 300))

def wait(me, ms):
    me.cancel('next')
    me.wake_in(ms, 'next')

def store(me, term, vote):
    me.term, me.voted_for = term, vote
    me.disk.update(term=term, vote=vote)

def tell(me, word):
    for peer in me.neighbours:
        me.send(peer, body=(word, me.term))

def wake(me, name):
    if me.role == 'leader':
        tell(me, 'alive')
        wait(me, 100)
    else:
        store(me, me.term + 1, me.id)
        me.role, me.leader, me.granted = 'candidate', None, [me.id]
        tell(me, 'elect')
        wait(me, random.uniform(150, 300))

def receive(me, message):
    word, term = message.body
    if term > me.term:
        store(me, term, None)
        me.role, me.leader = 'follower', None
    match word:
        case _ if term < me.term:
            pass
        case 'alive':
            me.role, me.leader = 'follower', message.sender
            wait(me, random.uniform(150, 300))
        case 'elect' if me.voted_for is None:
            store(me, term, message.sender)
            me.send(message.sender, body=('yes', term))
            wait(me, random.uniform(150, 300))
        case 'yes' if me.role == 'candidate' and message.sender not in me.granted:
            me.granted.append(message.sender)
            if len(me.granted) > me.n / 2:
                me.role, me.leader = 'leader', me.id
                wake(me, 'next')
