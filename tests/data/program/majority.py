# Majority exactly as the built-in algorithm carries it out, for end=agreed. A peer sends its new
# value one tick after the end of a round, when the observer has looked.

def start(me):
    tell(me)

def tell(me):
    me.votes = [me.value]
    for other in me.neighbours:
        me.send(other, me.value)

def receive(me, message):
    me.votes.append(message.value)

def end_round(me, round):
    me.value = max(me.values, key=me.votes.count)
    me.wake_in(0.001)

def wake(me, name):
    tell(me)
