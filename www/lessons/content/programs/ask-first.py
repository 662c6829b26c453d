# A rule that is too simple: a proposer first asks a majority what it has accepted, and takes that
# value over. The nodes promise nothing.

def start(me):
    me.wants = None
    me.accepted = None
    me.votes = {}
    me.decided = False

def request(me, value):
    me.wants = value
    me.answers = []
    me.broadcast(kind='prepare')

def receive(me, message):
    if message.kind == 'prepare':
        me.send(message.sender, me.accepted, kind='answer')
    elif message.kind == 'answer':
        me.answers.append(message.value)
        if len(me.answers) == me.n // 2 + 1:
            accepted = [value for value in me.answers if value is not None]
            me.broadcast(accepted[0] if accepted else me.wants, kind='accept')
    elif message.kind == 'accept':
        accept(me, message.value)
    else:
        count(me, message)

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
