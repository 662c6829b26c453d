# bivouac: n=4 f=1 faults=byzantine timing=async problem=reliable-broadcast
# Reliable broadcast: Bracha, "Asynchronous Byzantine Agreement Protocols", 1987.
# Node 0 sends a value. All honest nodes accept the same value, or none accepts any, even if node 0
# is faulty. It tolerates f Byzantine nodes if n > 3f, however long messages take.

def start(me):
    me.echoes = {value: set() for value in me.values}
    me.readies = {value: set() for value in me.values}
    me.echoed = me.ready = False
    if me.id == 0:
        me.broadcast(me.input, kind='initial')

def receive(me, message):
    value = message.value
    if value not in me.values:
        return
    if message.kind == 'initial' and message.sender == 0 and not me.echoed:
        me.echoed = True
        me.broadcast(value, kind='echo')
    elif message.kind == 'echo':
        me.echoes[value].add(message.sender)
    elif message.kind == 'ready':
        me.readies[value].add(message.sender)
    # Only one value can get so many echoes. Of f + 1 nodes that are ready, one is honest.
    many_echoes = 2 * len(me.echoes[value]) > me.n + me.f
    if not me.ready and (many_echoes or len(me.readies[value]) > me.f):
        me.ready = True
        me.broadcast(value, kind='ready')
    # Of these, f + 1 are honest. So all honest nodes will be ready.
    if len(me.readies[value]) > 2 * me.f:
        me.decide(value)
