# bivouac: n=4 f=2 faults=byzantine timing=sync signatures=on problem=broadcast
# Signed messages, SM(m): Lamport, Shostak, Pease, "The Byzantine Generals Problem", 1982.
# Node 0 gives an order. All honest nodes follow the same one, and that of node 0 if it is honest.
# This tolerates m = f Byzantine nodes among any number of nodes: nobody can change a signed order
# without being noticed. The set V of the paper is me.orders.

def start(me):
    me.orders = []
    if me.id == 0:
        me.orders.append(me.input)
        me.broadcast(me.sign(me.input))

def receive(me, message):
    # An order counts if node 0 has signed it, and if it is in time: in round r it has r signers.
    if message.signers[:1] != [0] or len(set(message.signers)) < me.round:
        return
    # Each different one is passed on once.
    if message.value not in me.values or message.value in me.orders:
        return
    me.orders.append(message.value)
    # Of m + 1 different signers one is honest, and has told all others.
    if len(set(message.signers)) <= me.f:
        signed = me.sign(message)
        for other in me.neighbours:
            if other not in signed.signers:
                me.send(other, signed)

def end_round(me, round):
    # No more messages can come in time. If two orders arrived, or none, node 0 is faulty.
    if round == me.f + 1:
        me.decide(me.orders[0] if len(me.orders) == 1 else me.values[0])
