# bivouac: n=5 f=0 faults=crash timing=async problem=election graph=ring inputs=shuffled
# Right: the ring election of Le Lann, Chang and Roberts (Lynch, ch. 15).
def start(me):
    me.role, me.next = 'unknown', (me.id + 1) % me.n
    me.send(me.next, me.input, kind='probe')

def receive(me, message):
    if message.kind == 'elected':
        me.decide(message.value)
        if me.role != 'leader':
            me.send(me.next, message.value, kind='elected')
    elif message.value > me.input:
        me.send(me.next, message.value, kind='probe')
    elif message.value == me.input:
        me.role = 'leader'
        me.send(me.next, me.input, kind='elected')

def invariant_one_leader(nodes):
    return sum(node.role == 'leader' for node in nodes) <= 1
