# Phase King: Berman, Garay, Perry, "Towards Optimal Distributed Consensus", 1989.
# It copes with f peers that lie if n > 4f. Each of f + 1 phases has two rounds and another king.

def start(me):
    me.heard = {}
    me.broadcast(me.value)

def receive(me, message):
    me.heard[message.sender] = message.value

def end_round(me, round):
    king = (round - 1) // 2
    if round % 2 == 1:
        # All have told their values. The king tells which one it finds most common.
        votes = list(me.heard.values())
        me.common = max(me.values, key=votes.count)
        me.sure = votes.count(me.common) > me.n / 2 + me.f
        me.heard = {}
        if me.id == king:
            me.broadcast(me.common)
        return
    # Who is not sure obeys the king.
    me.value = me.common if me.sure else me.heard.get(king, me.values[0])
    me.heard = {}
    if king == me.f:
        me.decide(me.value)
    else:
        me.broadcast(me.value)
