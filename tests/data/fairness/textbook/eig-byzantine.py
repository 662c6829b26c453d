# bivouac: n=4 f=1 faults=byzantine timing=sync problem=consensus
# Right: exponential information gathering for Byzantine agreement (Lynch, ch. 6).
def start(me):
    me.tree = {}
    me.broadcast(me.input, path=())

def receive(me, message):
    if len(message.path) == message.round - 1 and message.value in me.values:
        me.tree.setdefault(message.path + (message.sender,), message.value)

def resolve(me, path):
    if len(path) == me.f + 1:
        return me.tree.get(path, me.values[0])
    votes = [resolve(me, path + (i,)) for i in range(me.n) if i not in path]
    return next((v for v in me.values if 2 * votes.count(v) > len(votes)), me.values[0])

def end_round(me, round):
    if round <= me.f:
        for path, value in sorted(me.tree.items()):
            if len(path) == round and me.id not in path:
                me.broadcast(value, path=path)
    elif round == me.f + 1:
        me.decide(resolve(me, ()))

def invariant_honest_inputs_are_recorded(nodes):
    return all(p.tree.get((q.id,), q.input) == q.input for p in nodes for q in nodes)
