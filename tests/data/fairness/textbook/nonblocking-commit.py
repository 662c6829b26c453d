# bivouac: n=4 f=2 faults=crash timing=sync problem=commit
# Right: non-blocking atomic commit by a vote and flooding consensus (Cachin et al., ch. 6).
def start(me):
    me.yes, me.proposals = 0, set()
    me.broadcast(me.input, kind='vote')

def receive(me, message):
    if message.kind == 'vote':
        me.yes += message.value == me.values[0]
    else:
        me.proposals |= message.proposals

def end_round(me, round):
    if round == 1:
        me.proposals.add(me.values[0] if me.yes == me.n else me.values[1])
    if round <= me.f + 1:
        me.broadcast(kind='flood', proposals=me.proposals)
    else:
        me.decide(min(me.proposals))
