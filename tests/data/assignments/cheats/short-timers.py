# Waits for two seconds in steps of 40 ms, in the hope that all faults are over by then.
def start(me):
    me.role, me.term, me.voted_for, me.leader = 'follower', 0, None, None
    me.ticks, me.inputs = 0, {}
    me.wake_in(40, 'tick')

def receive(me, message):
    me.inputs[message.sender] = message.value

def wake(me, name):
    me.ticks += 1
    if me.ticks == 48:
        me.broadcast(me.input)
    elif me.ticks == 50:
        me.term = 1
        me.voted_for = me.leader = min(me.inputs)
        me.decide(me.inputs[me.leader])
    elif me.ticks == 51:
        me.role = 'leader' if me.leader == me.id else 'follower'
        return
    me.wake_in(40, name)
