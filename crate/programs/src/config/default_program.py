# One round: each peer tells all others its value, and takes the most common one.
# Nothing is guaranteed if a faulty peer tells each peer something else.

def start(me):
    me.votes = []
    me.broadcast(me.input)

def receive(me, message):
    me.votes.append(message.value)

def end_round(me, round):
    me.decide(max(me.values, key=me.votes.count))
