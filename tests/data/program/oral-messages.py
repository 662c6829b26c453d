# OM(1) exactly as the built-in algorithm carries it out: 'a' is RETREAT, and node 0 commands.
# Without end_round it passes the order on at once, and cannot notice silence.

def start(me):
    me.heard = {}
    if me.id == 0:
        tell(me, me.input)

def tell(me, order):
    for other in me.neighbours:
        if other != 0:
            me.send(other, order)

def receive(me, message):
    me.heard[message.sender] = message.value
    if message.sender == 0:
        me.round = 2
        tell(me, message.value)
    if len(me.heard) == me.n - 1:
        votes = list(me.heard.values())
        me.decide('b' if 2 * votes.count('b') > len(votes) else 'a')
