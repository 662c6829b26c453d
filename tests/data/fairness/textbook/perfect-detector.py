# bivouac: n=3 f=2 faults=crash timing=sync problem=custom
# Right: the perfect failure detector "exclude on timeout" (Cachin et al., ch. 2).
def start(me):
    me.alive, me.detected = set(me.neighbours), set()
    me.wake_in(30, 'check')

def wake(me, name):
    me.detected |= set(me.neighbours) - me.alive
    me.alive = set()
    me.broadcast(kind='ping')
    me.wake_in(30, 'check')

def receive(me, message):
    if message.kind == 'ping':
        me.send(message.sender, kind='pong')
    else:
        me.alive.add(message.sender)

def invariant_strong_accuracy(nodes):
    crashed = {node.id for node in nodes if node.crashed}
    return all(node.detected <= crashed for node in nodes)

def eventually_strong_completeness(nodes):
    correct = {node.id for node in nodes}
    return all(node.detected == set(range(node.n)) - correct for node in nodes)
