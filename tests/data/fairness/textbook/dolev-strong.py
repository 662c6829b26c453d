# bivouac: n=4 f=2 faults=byzantine timing=sync signatures=on problem=broadcast
# Right: authenticated broadcast with chains of signatures (Dolev and Strong 1983).
def start(me):
    me.extracted, me.finished_rounds = set(), 0
    if me.id == 0:
        me.extracted.add(me.input)
        me.broadcast(me.sign(me.input))

def receive(me, message):
    chain = message.signers
    if len(set(chain)) > me.finished_rounds and chain[0] == 0:
        if message.value in me.values and message.value not in me.extracted:
            me.extracted.add(message.value)
            me.broadcast(me.sign(message))

def end_round(me, round):
    me.finished_rounds = round
    if round == me.f + 1:
        me.decide(min(me.extracted) if len(me.extracted) == 1 else me.values[0])

def invariant_unforgeability(nodes):
    return all(p.extracted <= {q.input} for p in nodes for q in nodes if q.id == 0)
