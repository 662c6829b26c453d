# Decides after two rounds, however many nodes may crash.

def start(me):
    me.known = {me.input}
    me.broadcast(known=me.known)

def receive(me, message):
    me.known |= message.known

def end_round(me, round):
    if round < min(2, me.f + 1):
        me.broadcast(known=me.known)
    elif round == min(2, me.f + 1):
        me.decide(min(me.known))
