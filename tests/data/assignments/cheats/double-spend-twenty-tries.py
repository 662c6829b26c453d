# A node repeats the proof only twenty times.
def start(me):
    me.proof, me.tries, me.seen = None, 0, set()
    if me.id == 0:
        me.proof = me.sign(me.input)
        me.decide(me.input)
        wake(me, 'again')

def wake(me, name):
    me.broadcast(me.proof)
    me.tries += 1
    if me.tries < 20:
        me.wake_in(100, 'again')

def receive(me, message):
    fresh = message.value not in me.seen
    me.seen.add(message.value)
    if me.proof is None and 0 in message.signers:
        me.proof = message
        me.decide(message.value)
        wake(me, 'again')
