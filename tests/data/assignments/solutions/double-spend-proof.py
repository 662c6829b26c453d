# The leader's signed version travels in a field, and each node checks it.

def start(me):
    me.proof = me.sign(me.input) if me.id == 0 else None
    if me.proof is not None:
        me.decide(me.input)
    me.wake_in(1, 'tell')

def wake(me, name):
    if me.proof is not None:
        for neighbour in me.neighbours:
            me.send(neighbour, kind='proof', proof=me.proof)
    me.wake_in(80, name)

def receive(me, message):
    if me.proof is None and 0 in message.proof.signers:
        me.proof = message.proof
        me.decide(me.proof.value)
