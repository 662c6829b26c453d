# bivouac: n=3 f=0 faults=crash timing=async channels=fifo problem=custom
# Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978.
import random

def start(me):
    me.clock, me.queue, me.is_inside, me.visits = 0, {}, False, 0
    me.latest = {node: 0 for node in me.neighbours}
    me.wake_in(random.randint(1, 20), 'ask')

def tell(me, nodes, kind):
    me.clock += 1
    for node in nodes:
        me.send(node, kind=kind, time=me.clock)

def wake(me, name):
    if name == 'ask':
        tell(me, me.neighbours, 'request')
        me.queue[me.id] = (me.clock, me.id)
    else:
        me.is_inside = False
        del me.queue[me.id]
        tell(me, me.neighbours, 'release')

def receive(me, message):
    me.clock = max(me.clock, message.time)
    me.latest[message.sender] = max(me.latest[message.sender], message.time)
    if message.kind == 'request':
        me.queue[message.sender] = (message.time, message.sender)
        tell(me, [message.sender], 'ack')
    elif message.kind == 'release':
        me.queue.pop(message.sender, None)
    own = me.queue.get(me.id)
    if own and not me.is_inside and own == min(me.queue.values()):
        if all((time, node) > own for node, time in me.latest.items()):
            me.is_inside, me.visits = True, me.visits + 1
            me.wake_in(30, 'leave')

def invariant_mutual_exclusion(nodes):
    return sum(node.is_inside for node in nodes) <= 1

def eventually_all_have_entered(nodes):
    return all(node.visits == 1 for node in nodes)
