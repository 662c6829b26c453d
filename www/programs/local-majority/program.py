# bivouac: n=3 f=1 faults=crash timing=sync problem=consensus
# Majority of neighbours. In each round a node sends its value to its neighbours, and takes the most
# common one that it has received. After the last round it decides. In a complete graph, one round
# without a crash is enough. In other graphs, or with a Byzantine node, no number of rounds is.

LAST_ROUND = 10

def start(me):
    me.votes = {}
    me.broadcast(me.value)

def receive(me, message):
    me.votes[message.sender] = message.value

def end_round(me, round):
    if round <= LAST_ROUND:
        me.value = max(me.values, key=list(me.votes.values()).count)
        me.votes = {}
    if round < LAST_ROUND:
        me.broadcast(me.value)
    else:
        me.decide(me.value)
