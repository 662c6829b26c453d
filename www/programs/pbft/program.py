# PBFT for one decision: Castro, Liskov, "Practical Byzantine Fault Tolerance", 1999.
# If n > 3f, f peers that lie cannot make two honest peers decide differently, however long messages
# take. Each view has another primary, which proposes a value. Peer 0 is the first.

VIEWS = 8

def start(me):
    # Any two quorums have an honest peer in common. If n = 3f + 1, a quorum is 2f + 1 peers.
    me.quorum = (me.n + me.f) // 2 + 1
    me.view = me.accepted = -1
    me.proof = []
    me.changes = {}
    me.votes = {}
    me.done = False
    enter(me, 0)
    if me.id == 0:
        me.broadcast(me.input, kind='pre-prepare', view=0, changes=[])

def enter(me, view):
    # Each view has twice the time of the one before it.
    if view > me.view:
        me.view, me.round = view, view + 1
        me.wake_in(200 * 2 ** view, view)

def wake(me, view):
    # The view takes too long. All tell the next primary what could have been decided.
    if view == me.view and view < VIEWS:
        enter(me, view + 1)
        me.broadcast(kind='view-change', view=view + 1, proof=me.proof)

def receive(me, message):
    if message.view < me.view:
        return
    if message.kind == 'pre-prepare':
        prepare(me, message)
    elif message.kind == 'view-change':
        change_view(me, message)
    else:
        count(me, message)

def prepare(me, message):
    # A peer accepts one proposal in each view.
    view = message.view
    if message.sender == view % me.n and view > me.accepted and is_safe(me, message):
        enter(me, view)
        me.accepted = view
        me.broadcast(message.value, kind='prepare', view=view)

def count(me, message):
    kind, view, value = message.kind, message.view, message.value
    votes = me.votes.setdefault((kind, view, value), {})
    votes[message.sender] = message
    if len(votes) != me.quorum:
        return
    if kind == 'prepare':
        # No other value can get so many votes in this view. These messages prove it: in the paper
        # they are signed, and here nobody can change data that has a name.
        enter(me, view)
        me.proof = list(votes.values())
        me.broadcast(value, kind='commit', view=view)
    elif not me.done:
        # So many can prove it that every later primary hears of it.
        me.done = True
        me.decide(value)

def change_view(me, message):
    view = message.view
    changes = me.changes.setdefault(view, {})
    changes[message.sender] = message
    if me.id == view % me.n and len(changes) == me.quorum:
        enter(me, view)
        changes = list(changes.values())
        value = me.input if proved(changes) is None else proved(changes)
        me.broadcast(value, kind='pre-prepare', view=view, changes=changes)

def proved(changes):
    # The value with the latest proof must stay.
    proofs = [change.proof for change in changes if change.proof]
    return max(proofs, key=lambda proof: proof[0].view)[0].value if proofs else None

def is_safe(me, message):
    # The primary shows what it has heard, so it cannot propose another value.
    if message.view == 0:
        return True
    return len(message.changes) >= me.quorum and proved(message.changes) in (None, message.value)
