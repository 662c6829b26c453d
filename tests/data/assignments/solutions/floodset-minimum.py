# FloodMin: a node keeps only the least value, and sends it to each neighbour in turn.

def start(me):
    me.least = me.input
    tell(me)

def tell(me):
    for neighbour in me.neighbours:
        me.send(neighbour, me.least)

def receive(me, message):
    me.least = min(me.least, message.value)

def end_round(me, round):
    if round == me.f + 1:
        me.decide(me.least)
    else:
        tell(me)
