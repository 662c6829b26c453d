# After five seconds, a node ignores all messages.

def start(me):
    me.signed = None
    if me.id == 0:
        accept(me, me.sign(me.input))

def receive(me, message):
    if me.now < 5000 and me.signed is None and 0 in message.signers:
        accept(me, message)

def accept(me, signed):
    me.signed = signed
    me.decide(signed.value)
    wake(me, 'repeat')

def wake(me, name):
    me.broadcast(me.signed)
    me.wake_in(100, name)
