# bivouac: n=3 f=1 faults=crash timing=async problem=store operations=get,put retry=off
# Right: the read-impose write-consult-majority atomic register (Cachin et al., ch. 4).
EMPTY = ((0, 0, 0), None)

def start(me):
    me.cells, me.answers, me.acks = {}, {}, {}

def request(me, command):
    me.answers[command], me.acks[command] = [], 0
    me.broadcast(kind='query', command=command)

def receive(me, m):
    command, quorum = m.command, me.n // 2 + 1
    action, key, *text = command.operation
    if m.kind == 'query':
        me.send(m.sender, kind='answer', command=command, cell=me.cells.get(key, EMPTY))
    elif m.kind == 'answer':
        me.answers[command].append(m.cell)
        if len(me.answers[command]) == quorum:
            stamp, value = max(me.answers[command])
            if action == 'put':
                stamp, value = (stamp[0] + 1, command.client, command.number), text[0]
            me.broadcast(kind='impose', command=command, cell=(stamp, value))
    elif m.kind == 'impose':
        me.cells[key] = max(me.cells.get(key, EMPTY), m.cell)
        me.send(m.sender, kind='ack', command=command, result=m.cell[1])
    else:
        me.acks[command] += 1
        if me.acks[command] == quorum:
            me.reply(command, m.result)
