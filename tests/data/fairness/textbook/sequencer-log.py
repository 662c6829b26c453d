# bivouac: n=3 f=2 trusted=0 faults=restart timing=async channels=lossy problem=log
# Right: total-order broadcast with a fixed sequencer (Attiya and Welch, ch. 8).
def start(me):
    me.log, me.committed = [], 0
    if me.id == 0:
        me.wake_in(50, 'resend')

def request(me, command):
    me.send(0, kind='order', command=command)

def wake(me, name):
    me.broadcast(kind='log', entries=me.log)
    me.wake_in(50, 'resend')

def receive(me, message):
    if message.kind == 'order':
        if message.command not in me.log:
            me.log.append(message.command)
    elif len(message.entries) > len(me.log):
        me.log = message.entries
    me.committed = len(me.log)

def invariant_prefix_of_sequencer(nodes):
    return all(node.log == nodes[0].log[:len(node.log)] for node in nodes)
