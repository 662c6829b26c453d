# bivouac: n=3 f=2 t=1 faults=crash timing=sync problem=consensus
# A crash within the broadcast makes the nodes disagree. Random runs soon find that.
def start(me):
    me.known = {me.input}
    me.broadcast(me.input)

def receive(me, message):
    me.known.add(message.value)

def end_round(me, round):
    me.decide(min(me.known))
