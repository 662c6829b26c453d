# A rule that is too simple: each node accepts only the first value that it gets.

def start(me):
    me.wants = None
    me.accepted = None
    me.votes = {}
    me.decided = False

def request(me, value):
    me.wants = value
    me.broadcast(value, kind='accept')

def receive(me, message):
    if message.kind == 'accepted':
        count(me, message)
    elif me.accepted is None:
        accept(me, message.value)

def accept(me, value):
    me.accepted = value
    me.broadcast(value, kind='accepted')

def count(me, message):
    me.votes[message.sender] = message.value
    if list(me.votes.values()).count(message.value) > me.n // 2 and not me.decided:
        me.decided = True
        me.decide(message.value)

def show(me):
    return {'wants': me.wants, 'accepted': me.accepted, 'votes': me.votes, 'quorum': me.n // 2 + 1}
