# bivouac: n=4 f=2 faults=byzantine timing=sync signatures=on problem=broadcast
# Dolev, Strong, "Authenticated Algorithms for Byzantine Agreement", 1983.
# Node 0 sends a value. All honest nodes decide the same one, and that of node 0 if it is honest.
# This takes f + 1 rounds, and tolerates f Byzantine nodes among any number of nodes.

def start(me):
    me.extracted = []
    me.to_relay = []
    if me.id == 0:
        me.extracted.append(me.input)
        me.broadcast(me.sign(me.input))

def receive(me, message):
    # In round r, a value needs the signatures of r different nodes. The first is that of node 0.
    # The receiver counts the rounds itself, because message.round may be a lie.
    if len(set(message.signers)) < me.round or message.signers[0] != 0:
        return
    # Two values already prove that node 0 is faulty. More would prove nothing new.
    if message.value in me.values and message.value not in me.extracted and len(me.extracted) < 2:
        me.extracted.append(message.value)
        me.to_relay.append(me.sign(message))

def end_round(me, round):
    # A value that is new in round f + 1 has f + 1 signatures, so an honest node has sent it to all.
    if round <= me.f:
        for signed in me.to_relay:
            me.broadcast(signed)
        me.to_relay = []
    elif round == me.f + 1:
        me.decide(me.extracted[0] if len(me.extracted) == 1 else me.values[0])
