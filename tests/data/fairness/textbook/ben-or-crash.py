# bivouac: n=3 f=1 faults=crash timing=async problem=agreement
# Right: Ben-Or's randomized binary agreement for crashes (Raynal 2018).
def start(me):
    me.stage, me.awaited, me.inbox, me.proposed, me.done = 1, 'report', {}, {}, False
    me.broadcast(me.input, kind='report', stage=1)

def finish(me, value):
    me.done = True
    me.broadcast(value, kind='decide')
    me.decide(value)

def receive(me, message):
    if me.done:
        return
    if message.kind == 'decide':
        return finish(me, message.value)
    me.inbox.setdefault((message.stage, message.kind), []).append(message.value)
    while len(votes := me.inbox.get((me.stage, me.awaited), [])) >= me.n - me.f:
        if me.awaited == 'report':
            value = next((v for v in me.values if 2 * votes.count(v) > me.n), None)
            me.proposed[me.stage], me.awaited = value, 'propose'
        else:
            real = [v for v in votes if v is not None]
            if len(real) > me.f:
                return finish(me, real[0])
            value = real[0] if real else me.toss()
            me.stage, me.awaited = me.stage + 1, 'report'
        me.broadcast(value, kind=me.awaited, stage=me.stage)

def invariant_one_proposal_per_stage(nodes):
    pairs = {(s, v) for node in nodes for s, v in node.proposed.items() if v is not None}
    return len(pairs) == len(dict(pairs))
