# bivouac: n=3 f=1 faults=crash timing=async problem=store retry=off operations=get,put
# ABD: Attiya, Bar-Noy, Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995, with
# several writers as in Lynch, Shvartsman 1997. Each node has a copy of each key, with a tag.
# A command has two phases, and each waits for a majority. Any two majorities share a node.

# With 0 a get skips its second phase, and a later get can return an older value.
WRITE_BACK = 1

UNWRITTEN = ((0, 0), None)

def start(me):
    me.copies = {}  # for each key, a tag and a value
    me.commands = []  # those that it has got; a message names one by its index
    me.answers = {}  # for each command that waits, what the nodes have answered in this phase
    me.chosen = {}  # for each command in its second phase, the value
    me.counter = 0

def request(me, command):
    index = len(me.commands)
    me.commands.append(command)
    me.answers[index] = {}
    me.broadcast(kind='query', index=index, key=command.operation[1])

def receive(me, message):
    index = message.index
    if message.kind == 'query':
        tag, text = me.copies.get(message.key, UNWRITTEN)
        me.send(message.sender, kind='copy', index=index, tag=tag, text=text)
    elif message.kind == 'store':
        if message.tag > me.copies.get(message.key, UNWRITTEN)[0]:
            me.copies[message.key] = (message.tag, message.text)
        me.send(message.sender, kind='ack', index=index)
    elif message.kind == 'copy' and index in me.answers and index not in me.chosen:
        me.answers[index][message.sender] = (message.tag, message.text)
        if len(me.answers[index]) > me.n // 2:
            end_first_phase(me, index)
    elif message.kind == 'ack' and index in me.chosen:
        me.answers[index][message.sender] = True
        if len(me.answers[index]) > me.n // 2:
            answer(me, index, me.chosen.pop(index))

def end_first_phase(me, index):
    kind, key, *written = me.commands[index].operation
    tag, text = max(me.answers[index].values())
    if kind == 'put':
        # The tag is higher than that of any completed put, and no other put has it.
        me.counter = max(me.counter, tag[0]) + 1
        tag, text = (me.counter, me.id), written[0]
    elif not WRITE_BACK:
        answer(me, index, text)
        return
    # A get stores what it has found, too. So no later get finds anything older.
    me.answers[index], me.chosen[index] = {}, text
    me.broadcast(kind='store', index=index, key=key, tag=tag, text=text)

def answer(me, index, text):
    command = me.commands[index]
    del me.answers[index]
    me.reply(command, text if command.operation[0] == 'get' else 'ok')

def show(me):
    return {key: text for key, (tag, text) in sorted(me.copies.items())}
