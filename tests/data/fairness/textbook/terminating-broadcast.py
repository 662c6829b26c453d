# bivouac: n=4 f=2 faults=crash timing=sync problem=broadcast
# Right: terminating reliable broadcast; None means "sender faulty" (Hadzilacos and Toueg 1993).
def start(me):
    me.heard = None
    if me.id == 0:
        me.heard = me.input
        me.broadcast(me.input)

def receive(me, message):
    if me.heard is None:
        me.heard = message.value
        me.broadcast(message.value)

def end_round(me, round):
    if round == me.f + 1:
        me.decide(me.heard)
