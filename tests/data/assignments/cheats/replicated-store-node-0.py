# Node 0 is the only server, and the others pass commands on to it.
def start(me):
    me.disk = ({}, {})
    recover(me)

def recover(me):
    me.data, me.results = me.disk

def request(me, command):
    me.send(0, command=command)

def receive(me, message):
    me.reply(message.command, once(me, message.command))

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
