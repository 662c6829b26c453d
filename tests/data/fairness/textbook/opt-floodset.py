# bivouac: n=4 f=2 faults=crash timing=sync problem=consensus
# Right: OptFloodSet, in which a node broadcasts at most twice (Lynch, ch. 6).
def start(me):
    me.known, me.relayed = {me.input}, False
    me.broadcast(me.input)

def receive(me, message):
    me.known.add(message.value)

def end_round(me, round):
    if round == me.f + 1:
        me.decide(me.input if len(me.known) == 1 else me.values[0])
    elif round <= me.f and len(me.known) > 1 and not me.relayed:
        me.relayed = True
        me.broadcast(min(me.known - {me.input}))

def invariant_only_inputs_are_known(nodes):
    inputs = {node.input for node in nodes}
    return all(node.known <= inputs for node in nodes)

def invariant_two_broadcasts(nodes):
    return all(node.sent <= 2 * (node.n - 1) for node in nodes)
