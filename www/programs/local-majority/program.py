# Majority with neighbours, from the exercise of a course on peer-to-peer networks.
# In each round a peer tells its neighbours its value, and takes the most common one that it heard.
# After the last round it decides. Nobody knows whether that was late enough.

LAST_ROUND = 10

def start(me):
    me.votes = []
    me.broadcast(me.value)

def receive(me, message):
    me.votes.append(message.value)

def end_round(me, round):
    me.value = max(me.values, key=me.votes.count)
    me.votes = []
    if round == LAST_ROUND:
        me.decide(me.value)
    else:
        me.broadcast(me.value)
