# FloodSet as in Lynch's book: the whole set in each round, and a default value.

def start(me):
    me.w = {me.input}
    me.broadcast(w=me.w)

def receive(me, message):
    me.w = me.w | message.w

def end_round(me, round):
    if round <= me.f:
        me.broadcast(w=me.w)
    else:
        me.decide(me.w.pop() if len(me.w) == 1 else me.values[0])
