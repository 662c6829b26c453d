# Reliable broadcast: Bracha, "Asynchronous Byzantine Agreement Protocols", 1987.
# Peer 0 sends a value. If n > 3f, f peers that lie cannot make two honest peers accept different
# values, even if peer 0 is one of them.

def start(me):
    me.echoes = {value: [] for value in me.values}
    me.readies = {value: [] for value in me.values}
    me.echoed = me.ready = False
    if me.id == 0:
        me.broadcast(me.input, kind='initial')

def receive(me, message):
    value = message.value
    if message.kind == 'initial' and message.sender == 0 and not me.echoed:
        me.echoed = True
        me.broadcast(value, kind='echo')
    if message.kind == 'echo' and message.sender not in me.echoes[value]:
        me.echoes[value].append(message.sender)
    if message.kind == 'ready' and message.sender not in me.readies[value]:
        me.readies[value].append(message.sender)
    many_echoes = 2 * len(me.echoes[value]) > me.n + me.f
    if not me.ready and (many_echoes or len(me.readies[value]) > me.f):
        me.ready = True
        me.broadcast(value, kind='ready')
    if len(me.readies[value]) > 2 * me.f:
        me.decide(value)
