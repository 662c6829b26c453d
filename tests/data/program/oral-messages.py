# OM(1) exactly as the built-in algorithm carries it out: 'a' is RETREAT, and node 0 commands.

def start(me):
    me.heard = {}
    if me.id == 0:
        tell(me, me.input)

def tell(me, order):
    for other in me.neighbours:
        if other != 0:
            me.send(other, order)

def receive(me, message):
    note(me, message.sender, message.value)

def note(me, sender, order):
    me.heard[sender] = order
    if sender == 0:
        me.round = 2
        tell(me, order)
    if len(me.heard) == me.n - 1:
        votes = list(me.heard.values())
        me.decide('b' if 2 * votes.count('b') > len(votes) else 'a')

def end_round(me, round):
    # Who is silent counts as RETREAT.
    senders = [0] if round == 1 else me.neighbours
    for sender in senders:
        if me.id not in (0, sender) and sender not in me.heard:
            note(me, sender, 'a')
