# bivouac: n=3 f=0 faults=crash timing=async problem=custom
# Right: the mutual exclusion of Ricart and Agrawala (Lynch, ch. 20).
VISITS = 2

def start(me):
    me.clock, me.visits, me.deferred = 0, 0, []
    ask(me)

def ask(me):
    me.clock += 1
    me.state, me.stamp, me.missing = 'trying', (me.clock, me.id), set(me.neighbours)
    for other in me.neighbours:
        me.send(other, kind='ask', stamp=me.stamp)

def receive(me, message):
    if message.kind == 'ask':
        me.clock = max(me.clock, message.stamp[0])
        if me.state != 'idle' and me.stamp < message.stamp:
            me.deferred.append(message.sender)
        else:
            me.send(message.sender, kind='ok')
    else:
        me.missing.remove(message.sender)
        if not me.missing:
            me.state = 'critical'
            me.wake_in(15, 'leave')

def wake(me, name):
    for other in me.deferred:
        me.send(other, kind='ok')
    me.state, me.visits, me.deferred = 'idle', me.visits + 1, []
    if me.visits < VISITS:
        ask(me)

def invariant_exclusion(nodes):
    return sum(node.state == 'critical' for node in nodes) <= 1

def eventually_all_are_served(nodes):
    return all(node.visits == VISITS for node in nodes)
