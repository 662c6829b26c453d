# A node gives up after forty retries.
import random

def start(me):
    me.disk = {}  # for each slot: the promised ballot, the accepted ballot and its command
    recover(me)

def recover(me):
    me.tries = 0
    me.data, me.results, me.chosen = {}, {}, []
    me.waiting, me.ballot, me.highest = [], None, 0

def request(me, command):
    if command in me.results:
        me.reply(command, me.results[command])
    elif command not in me.waiting:
        me.waiting.append(command)
        if me.ballot is None:
            propose(me)

def acceptor(me, slot):
    return me.disk.get(slot, ((0, 0), (0, 0), None))

def propose(me):
    me.cancel('retry')
    me.ballot = None
    if me.waiting:
        slot = len(me.chosen)
        me.highest = max(me.highest, acceptor(me, slot)[0][0]) + 1
        me.ballot, me.promises, me.accepts = (me.highest, me.id), {}, set()
        me.broadcast(kind='prepare', slot=slot, ballot=me.ballot)
        me.wake_in(random.randint(60, 200), 'retry')

def wake(me, name):
    me.tries += 1
    if me.tries < 40:
        propose(me)

def receive(me, message):
    slot, sender = message.slot, message.sender
    if message.kind == 'chosen':
        learn(me, slot, message.commands)
    elif message.kind in ('prepare', 'accept') and slot < len(me.chosen):
        me.send(sender, kind='chosen', slot=slot, commands=me.chosen[slot:])
    elif message.kind in ('prepare', 'accept'):
        promised, accepted, command = acceptor(me, slot)
        if message.ballot < promised:
            me.send(sender, kind='reject', slot=slot, ballot=promised)
        elif message.kind == 'prepare':
            me.disk[slot] = (message.ballot, accepted, command)
            me.send(sender, kind='promise', slot=slot, ballot=message.ballot, last=(accepted, command))
        else:
            me.disk[slot] = (message.ballot, message.ballot, message.command)
            me.send(sender, kind='accepted', slot=slot, ballot=message.ballot, command=message.command)
    elif message.kind == 'reject':
        me.highest = max(me.highest, message.ballot[0])
    elif slot == len(me.chosen) and message.ballot == me.ballot:
        count(me, message)

def count(me, message):
    majority = me.n // 2 + 1
    if message.kind == 'accepted':
        me.accepts.add(message.sender)
        if len(me.accepts) == majority:
            me.broadcast(kind='chosen', slot=message.slot, commands=[message.command])
    elif len(me.promises) < majority:
        me.promises[message.sender] = message.last
        if len(me.promises) == majority:
            command = max(me.promises.values(), key=lambda last: last[0])[1] or me.waiting[0]
            me.broadcast(kind='accept', slot=message.slot, ballot=me.ballot, command=command)

def learn(me, slot, commands):
    if not slot <= len(me.chosen) < slot + len(commands):
        return
    for command in commands[len(me.chosen) - slot:]:
        me.chosen.append(command)
        if command not in me.results:
            me.results[command] = execute(me, command)
        if command in me.waiting:
            me.waiting.remove(command)
            me.reply(command, me.results[command])
    propose(me)

def execute(me, command):
    kind, key, *text = command.operation
    if kind == 'put':
        me.data[key] = text[0]
    elif kind == 'append':
        me.data[key] = me.data.get(key, '') + text[0]
    return me.data.get(key)
