# bivouac: n=5 f=1 faults=byzantine timing=sync problem=consensus
# Phase King: Berman, Garay, Perry, "Towards Optimal Distributed Consensus", 1989.
# It tolerates f Byzantine nodes if n > 4f. Each of f + 1 phases has two rounds and another king.

def start(me):
    me.heard = {}
    me.broadcast(me.value)

def receive(me, message):
    if message.value in me.values:
        me.heard[message.sender] = message.value

def end_round(me, round):
    heard, me.heard = me.heard, {}
    king = (round - 1) // 2
    if king > me.f:
        return
    if round % 2 == 1:
        # All have sent their values. The king sends the one that it has received most often.
        votes = list(heard.values())
        me.majority = max(me.values, key=votes.count)
        me.multiplicity = votes.count(me.majority)
        if me.id == king:
            me.broadcast(me.majority)
        return
    # A node without a large majority takes the value of the king.
    if me.multiplicity > me.n / 2 + me.f:
        me.value = me.majority
    else:
        me.value = heard.get(king, me.values[0])
    if king == me.f:
        me.decide(me.value)
    else:
        me.broadcast(me.value)
