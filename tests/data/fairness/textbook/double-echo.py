# bivouac: n=4 f=1 faults=byzantine timing=async problem=reliable-broadcast
# Right: Bracha's double-echo broadcast (Cachin et al., ch. 3).
def start(me):
    me.echoed, me.ready, me.votes = False, None, {'echo': {}, 'ready': {}}
    if me.id == 0:
        me.broadcast(me.input, kind='send')

def receive(me, m):
    if m.value not in me.values:
        return
    if m.kind == 'send':
        if m.sender == 0 and not me.echoed:
            me.echoed = True
            me.broadcast(m.value, kind='echo')
        return
    me.votes[m.kind].setdefault(m.sender, m.value)
    echoes = list(me.votes['echo'].values()).count(m.value)
    readies = list(me.votes['ready'].values()).count(m.value)
    if me.ready is None and (2 * echoes > me.n + me.f or readies > me.f):
        me.ready = m.value
        me.broadcast(m.value, kind='ready')
    if readies > 2 * me.f:
        me.decide(m.value)

def invariant_one_ready_value(nodes):
    return len({node.ready for node in nodes} - {None}) <= 1
