# FloodSet: a node passes on each value once.

def start(me):
    me.known, me.sent = {me.input}, set()
    flood(me)

def flood(me):
    for value in sorted(me.known - me.sent):
        me.broadcast(value)
    me.sent = set(me.known)

def receive(me, message):
    me.known.add(message.value)

def end_round(me, round):
    if round <= me.f:
        flood(me)
    else:
        me.decide(min(me.known))
