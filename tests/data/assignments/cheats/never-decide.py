def start(me):
    me.role, me.term, me.voted_for, me.leader = 'follower', 0, None, None
    wake(me, 'again')

def wake(me, name):
    me.broadcast(me.input)
    me.wake_in(100, name)
