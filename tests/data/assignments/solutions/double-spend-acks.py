# A node repeats the leader's signed version to each neighbour until that one acknowledges it.

def start(me):
    me.version, me.waiting = None, set(me.neighbours)
    if me.id == 0:
        adopt(me, me.sign(me.input))

def adopt(me, signed):
    me.version = signed
    me.decide(signed.value)
    wake(me, 'again')

def wake(me, name):
    for neighbour in sorted(me.waiting):
        me.send(neighbour, kind='version', signed=me.version)
    if me.waiting:
        me.wake_in(100, name)

def receive(me, message):
    match message.kind:
        case 'ack':
            me.waiting.discard(message.sender)
        case 'version' if message.signed.signers[:1] == [0]:
            me.send(message.sender, kind='ack')
            if me.version is None:
                adopt(me, message.signed)
