# A node takes over when it sees a command twice. Then there may be two primaries.
def start(me):
    me.disk = ({}, {})
    recover(me)

def recover(me):
    me.data, me.results = me.disk
    me.primary, me.seen = 0, set()

def request(me, command):
    if command in me.seen:
        me.primary = me.id
    me.seen.add(command)
    me.send(me.primary, kind='forward', command=command)

def receive(me, message):
    result = once(me, message.command)
    if message.kind == 'forward':
        me.broadcast(kind='copy', command=message.command)
        me.reply(message.command, result)

def once(me, command):
    if command not in me.results:
        me.results[command] = execute(me, command)
    return me.results[command]

def execute(me, command):
    kind, key, *text = command.operation
    if kind == 'put':
        me.data[key] = text[0]
    elif kind == 'append':
        me.data[key] = me.data.get(key, '') + text[0]
    return me.data.get(key)
