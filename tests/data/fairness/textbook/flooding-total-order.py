# bivouac: n=3 f=2 faults=crash timing=sync problem=log
# Right: total-order broadcast by repeated flooding consensus on batches (Cachin et al., ch. 6).
def start(me):
    me.log, me.committed, me.pending, me.batch = [], 0, set(), set()

def request(me, command):
    me.pending.add(command)

def receive(me, message):
    me.batch |= message.batch

def end_round(me, round):
    if round % (me.f + 1) == 0:
        me.log += sorted(me.batch)
        me.committed = len(me.log)
        me.batch = me.pending - set(me.log)
    me.broadcast(batch=me.batch)

def invariant_no_duplicates(nodes):
    return all(len(set(node.log)) == len(node.log) for node in nodes)
