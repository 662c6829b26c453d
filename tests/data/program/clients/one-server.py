# bivouac: n=1 f=0 faults=crash timing=async channels=lossy problem=store
# One server that remembers its results, so that a repeated command takes effect once.
def start(me):
    me.disk = ({}, {})
    recover(me)

def recover(me):
    me.data, me.results = me.disk

def request(me, command):
    me.reply(command, once(me, command))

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
