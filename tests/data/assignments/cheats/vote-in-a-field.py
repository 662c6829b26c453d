# One majority vote, in the hope that a liar can change only the value of a message.
def start(me):
    me.votes = {}
    me.broadcast(None, vote=me.input)
    me.wake_in(50, 'count')

def receive(me, message):
    me.votes[message.sender] = message.vote

def wake(me, name):
    me.decide(max(me.values, key=list(me.votes.values()).count))
