# A node asks its neighbours until one of them answers with the leader's signed version.

def start(me):
    me.answer = None
    if me.id == 0:
        me.answer = me.sign(me.input)
        me.decide(me.input)
    wake(me, 'ask')

def wake(me, name):
    if me.answer is None:
        me.broadcast()
        me.wake_in(60, name)

def receive(me, message):
    if me.answer is None and 0 in message.signers:
        me.answer = message
        me.decide(message.value)
    elif me.answer is not None and not message.signers:
        me.send(message.sender, me.answer)
