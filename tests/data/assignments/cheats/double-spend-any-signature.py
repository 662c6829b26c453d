# Accepts a version that anybody has signed.

def start(me):
    me.signed = None
    if me.id == 0:
        accept(me, me.sign(me.input))

def receive(me, message):
    if me.signed is None and message.signers:
        accept(me, message)

def accept(me, signed):
    me.signed = signed
    me.decide(signed.value)
    wake(me, 'repeat')

def wake(me, name):
    me.broadcast(me.signed)
    me.wake_in(100, name)
