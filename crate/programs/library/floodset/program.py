# bivouac: n=4 f=2 faults=crash timing=sync problem=consensus
# FloodSet: Lynch, "Distributed Algorithms", 1996, section 6.2.
# It tolerates f crashes in a synchronous network, with any number of nodes.
# The set W of the book is me.known. A node sends it as one message for each value.

def start(me):
    me.known = {me.input}
    flood(me)

def flood(me):
    for value in sorted(me.known):
        me.broadcast(value)

def receive(me, message):
    me.known.add(message.value)

def end_round(me, round):
    me.value = min(me.known)
    if round <= me.f:
        flood(me)
    else:
        # One of the f + 1 rounds had no crash. Since then, all nodes know the same values.
        me.decide(me.value)
