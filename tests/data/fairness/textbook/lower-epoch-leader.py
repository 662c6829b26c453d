# bivouac: n=3 f=2 faults=restart timing=async channels=lossy problem=custom
# Right: the eventual leader detector "elect lower epoch" (Cachin et al., ch. 2).
def start(me):
    me.disk = 0
    recover(me)

def recover(me):
    me.disk += 1
    me.leader, me.timeout, me.candidates = 0, 40, {}
    wake(me, 'beat')
    me.wake_in(me.timeout, 'select')

def wake(me, name):
    if name == 'beat':
        me.broadcast(epoch=me.disk)
        me.wake_in(30, 'beat')
        return
    me.candidates[me.id] = me.disk
    best = min(me.candidates, key=lambda i: (me.candidates[i], i))
    if best != me.leader:
        me.leader, me.timeout = best, me.timeout + 20
    me.candidates = {}
    me.wake_in(me.timeout, 'select')

def receive(me, message):
    me.candidates[message.sender] = max(message.epoch, me.candidates.get(message.sender, 0))

def invariant_no_future_epochs(nodes):
    return all(epoch <= nodes[i].disk for node in nodes for i, epoch in node.candidates.items())

def eventually_one_correct_leader(nodes):
    leaders = {node.leader for node in nodes}
    return len(leaders) == 1 and leaders <= {node.id for node in nodes}
