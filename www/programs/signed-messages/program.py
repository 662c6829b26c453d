# Signed messages, SM(m): Lamport, Shostak, Pease, "The Byzantine Generals Problem", 1982.
# Peer 0 gives an order. All honest peers follow the same one, and that of peer 0 if it is honest.
# This works with any number of peers if at most m = f of them lie: nobody can change a signed
# order without being noticed.

def start(me):
    me.orders = []
    if me.id == 0:
        me.orders.append(me.input)
        me.broadcast(me.sign(me.input))

def receive(me, message):
    # An order counts if peer 0 has signed it. Each different one is passed on once.
    if message.signers[:1] != [0] or message.value in me.orders:
        return
    me.orders.append(message.value)
    # With m + 1 signatures, an honest peer has signed it, too, and has told all others.
    if len(message.signers) <= me.f:
        signed = me.sign(message)
        for other in me.neighbours:
            if other not in signed.signers:
                me.send(other, signed)

def end_round(me, round):
    # No more messages can come. If two orders arrived, or none, peer 0 is faulty.
    me.decide(me.orders[0] if len(me.orders) == 1 else me.values[0])
