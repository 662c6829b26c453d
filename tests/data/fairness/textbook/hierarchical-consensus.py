# bivouac: n=4 f=3 faults=crash timing=sync problem=nonuniform-consensus
# Right: hierarchical consensus, with rounds as the failure detector (Cachin et al., ch. 5).
def start(me):
    me.value = me.input
    end_round(me, 0)

def receive(me, message):
    if message.sender < me.id:
        me.value = message.value

def end_round(me, round):
    if round == me.id:
        me.decide(me.value)
        me.broadcast(me.value)
