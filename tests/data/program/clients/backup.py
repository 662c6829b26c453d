# bivouac: n=2 f=1 trusted=0 faults=restart timing=sync problem=store
# Node 0 is the primary. It sends its state to the backup after each command, and answers when that
# must have arrived. The backup answers reads. After a restart it first fetches the state.
def start(me):
    me.disk = 0
    me.data, me.results, me.version, me.is_ready = {}, {}, 0, True

def recover(me):
    me.disk += 1
    me.data, me.version, me.is_ready = {}, 0, False
    me.send(0, kind='fetch', restarts=me.disk)

def request(me, command):
    if me.id == 0:
        once(me, command)
        me.version += 1
        me.send(1, kind='state', data=me.data, version=me.version, restarts=None)
        me.wake_in(30, command)
    elif command.operation[0] == 'get' and me.is_ready:
        me.reply(command, me.data.get(command.operation[1]))
    else:
        me.send(0, kind='forward', command=command)

def wake(me, command):
    me.reply(command, me.results[command])

def receive(me, message):
    if message.kind == 'forward':
        request(me, message.command)
    elif message.kind == 'fetch':
        me.send(1, kind='state', data=me.data, version=me.version, restarts=message.restarts)
    else:
        if message.version > me.version:
            me.data, me.version = message.data, message.version
        me.is_ready = me.is_ready or message.restarts == me.disk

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
