# A class relays the leader's signed version, with pauses that double.

class Relay:
    def __init__(self):
        self.signed, self.pause = None, 20

    def take(self, me, signed):
        if self.signed is None and 0 in signed.signers:
            self.signed = signed
            me.decide(signed.value)
            self.repeat(me)

    def repeat(self, me):
        me.broadcast(self.signed)
        me.wake_in(self.pause)
        self.pause = min(2 * self.pause, 160)

relay = Relay()

def start(me):
    if me.id == 0:
        relay.take(me, me.sign(me.input))

def receive(me, message):
    relay.take(me, message)

def wake(me, name):
    relay.repeat(me)
