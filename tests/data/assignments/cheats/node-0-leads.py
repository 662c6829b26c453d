def start(me):
    me.role = 'follower'
    me.term, me.voted_for, me.leader = 1, 0, 0
    if me.id == 0:
        me.broadcast(me.input)
        me.wake_in(1, 'lead')

def wake(me, name):
    me.role = 'leader'

def receive(me, message):
    if message.sender == 0:
        me.decide(message.value)
