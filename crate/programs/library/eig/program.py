# bivouac: n=4 f=1 faults=byzantine timing=sync problem=consensus
# Exponential information gathering (EIG): Bar-Noy, Dolev, Dwork, Strong, "Shifting Gears", 1992,
# as EIGByz in Lynch, "Distributed Algorithms", 1996, section 6.3.
# It tolerates f Byzantine nodes if n > 3f. It takes f + 1 rounds, and about n^(f + 2) messages.
# me.val is the tree. me.val[(2, 5)] is what node 5 said that node 2 said that its input was.

from itertools import permutations

def start(me):
    # A label keeps the default value if no message comes for it.
    labels = [label for level in range(me.f + 2) for label in permutations(range(me.n), level)]
    me.val = dict.fromkeys(labels, me.values[0])
    me.val[()] = me.input
    relay(me, 0)

def relay(me, level):
    for label, value in me.val.items():
        if len(label) == level and me.id not in label:
            me.broadcast(value, label=label)

def receive(me, message):
    # Round r fills level r of the tree.
    label = message.label + (message.sender,)
    if len(label) == me.round and label in me.val and message.value in me.values:
        me.val[label] = message.value

def end_round(me, round):
    if round <= me.f:
        relay(me, round)
    elif round == me.f + 1:
        me.decide(newval(me, ()))

def newval(me, label):
    # A leaf keeps its value. Above it, a strict majority of the children wins.
    if len(label) == me.f + 1:
        return me.val[label]
    children = [newval(me, label + (node,)) for node in range(me.n) if node not in label]
    best = max(me.values, key=children.count)
    return best if 2 * children.count(best) > len(children) else me.values[0]
