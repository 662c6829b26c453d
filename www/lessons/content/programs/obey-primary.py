# A rule that is too simple: each node decides what the primary proposes.

def start(me):
    if me.id == 0:
        me.broadcast(me.input, kind='pre-prepare')

def receive(me, message):
    me.decide(message.value)

def show(me):
    return {'role': 'primary' if me.id == 0 else 'backup'}
