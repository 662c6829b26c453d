# Dolev, Strong, "Authenticated Algorithms for Byzantine Agreement", 1983.
# Peer 0 sends a value. All honest peers decide the same one, and that of peer 0 if it is honest.
# This takes f + 1 rounds, and works with any number of peers if at most f of them lie.

def start(me):
    me.accepted = []
    me.signed = []
    if me.id == 0:
        me.accepted.append(me.input)
        me.broadcast(me.sign(me.input))

def receive(me, message):
    # In round r, a value needs r signatures. The first one is that of peer 0.
    signers = message.signers
    if len(signers) < message.round or signers[0] != 0 or message.value in me.accepted:
        return
    # Two values already prove that peer 0 lies. More would prove nothing new.
    if len(me.accepted) < 2:
        me.accepted.append(message.value)
        me.signed.append(me.sign(message))

def end_round(me, round):
    # A value that is new in round f + 1 has f + 1 signatures, so an honest peer has sent it to all.
    if round == me.f + 1:
        me.decide(me.accepted[0] if len(me.accepted) == 1 else me.values[0])
    for value in me.signed:
        me.broadcast(value)
    me.signed = []
