# CASPaxos (Rystsov 2018): there is no log. The whole store is one register, which a proposer reads
# from a majority, changes, and writes to a majority.
import random
from dataclasses import dataclass, field

@dataclass
class Store:
    data: dict = field(default_factory=dict)
    last: dict = field(default_factory=dict)  # for each client, a number and its result

    def run(self, command):
        client, number, (kind, key, *text) = command
        if number > self.last.get(client, (0, None))[0]:
            if kind != 'get':
                self.data[key] = (self.data.get(key, '') if kind == 'append' else '') + text[0]
            self.last[client] = (number, self.data.get(key))

def start(me):
    me.disk = {'promised': (0, 0), 'accepted': (0, 0), 'store': Store()}
    recover(me)

def recover(me):
    me.pending, me.phase, me.ballot, me.seen = set(), None, None, 0

def request(me, command):
    me.pending.add(command)
    if me.phase is None:
        wake(me, 'retry')

def wake(me, name):
    me.seen = max(me.seen, me.disk['promised'][0]) + 1
    me.phase, me.ballot, me.answers = 'read', (me.seen, me.id), {}
    me.broadcast(kind='read', ballot=me.ballot)
    me.wake_in(random.uniform(60, 250), 'retry')

def receive(me, message):
    disk, ballot = me.disk, message.ballot
    match message.kind:
        case 'read' | 'write' if ballot < disk['promised']:
            me.send(message.sender, kind='conflict', ballot=disk['promised'])
        case 'read' | 'write':
            disk['promised'] = ballot
            if message.kind == 'write':
                disk.update(accepted=ballot, store=message.store)
            copy = (disk['accepted'], disk['store']) if message.kind == 'read' else None
            me.send(message.sender, kind='ok', step=message.kind, ballot=ballot, copy=copy)
        case 'conflict':
            me.seen = max(me.seen, ballot[0])
        case 'ok' if (message.step, ballot) == (me.phase, me.ballot):
            me.answers[message.sender] = message.copy
            if 2 * len(me.answers) > me.n:
                write(me) if me.phase == 'read' else finish(me)

def write(me):
    me.store = max(me.answers.values(), key=lambda copy: copy[0])[1]
    me.batch = sorted(me.pending)
    for command in me.batch:
        me.store.run(command)
    me.phase, me.answers = 'write', {}
    me.broadcast(kind='write', ballot=me.ballot, store=me.store)

def finish(me):
    for command in me.batch:
        number, result = me.store.last[command.client]
        if number == command.number:
            me.reply(command, result)
    me.pending -= set(me.batch)
    me.phase = None
    me.cancel('retry')
    if me.pending:
        wake(me, 'retry')
