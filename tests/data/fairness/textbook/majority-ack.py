# bivouac: n=5 f=2 faults=crash timing=async channels=lossy problem=reliable-broadcast
# Right: majority-ack uniform broadcast over stubborn links (Cachin et al., ch. 3).
def start(me):
    me.payload, me.holders = None, set()
    if me.id == 0:
        me.payload = me.input
        wake(me, 'resend')

def wake(me, name):
    me.broadcast(me.payload)
    me.wake_in(50, 'resend')

def receive(me, message):
    if me.payload is None:
        me.payload = message.value
        wake(me, 'resend')
    me.holders.add(message.sender)
    if 2 * len(me.holders) > me.n:
        me.decide(me.payload)

def invariant_delivered_is_held_by_majority(nodes):
    holders = sum(node.payload is not None for node in nodes)
    return all(node.decision is None or 2 * holders > node.n for node in nodes)
