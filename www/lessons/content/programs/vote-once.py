# A rule that is too simple: a node decides after one round of votes. If that takes too long, node 1
# becomes the primary, and proposes the value that most nodes have voted for.

QUORUM = 3

def start(me):
    me.primary = 0
    me.vote = None
    me.prepares = {}
    me.old_votes = []
    me.decided = False
    me.wake_in(100, 'view-change')
    if me.id == me.primary:
        me.broadcast(me.input, kind='pre-prepare')

def wake(me, name):
    if not me.decided:
        me.primary = 1
        me.broadcast(me.vote, kind='view-change')

def receive(me, message):
    if me.decided:
        return
    if message.kind == 'prepare':
        me.prepares[message.sender] = message.value
        if list(me.prepares.values()).count(message.value) == QUORUM:
            me.decided = True
            me.decide(message.value)
    elif message.kind == 'view-change':
        me.old_votes.append(message.value)
        if me.id == me.primary and len(me.old_votes) == QUORUM:
            me.broadcast(max(me.values, key=me.old_votes.count), kind='new-view')
    else:
        # A proposal counts as the vote of its primary.
        me.vote = message.value
        me.prepares = {message.sender: message.value}
        if me.id != message.sender:
            me.broadcast(message.value, kind='prepare')

def show(me):
    role = 'primary' if me.id == me.primary else 'backup'
    return {'role': role, 'prepares': me.prepares, 'quorum': QUORUM}
