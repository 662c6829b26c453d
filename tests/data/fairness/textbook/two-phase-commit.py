# bivouac: n=4 f=2 trusted=0 faults=restart timing=sync problem=commit
# Right: two-phase commit with a coordinator that never fails (Lynch, ch. 7).
def start(me):
    me.yes, me.outcome = set(), None
    me.send(0, me.input, kind='vote')
    if me.input != me.values[0]:
        me.decide(me.values[1])
    if me.id == 0:
        me.wake_in(30, 'votes')

def wake(me, name):
    me.outcome = me.values[0] if len(me.yes) == me.n else me.values[1]
    me.broadcast(me.outcome, kind='outcome')

def receive(me, message):
    if message.kind == 'outcome':
        me.decide(message.value)
    elif me.outcome is not None:
        me.send(message.sender, me.outcome, kind='outcome')
    elif message.value == me.values[0]:
        me.yes.add(message.sender)

def invariant_yes_votes_are_real(nodes):
    return all(nodes[i].input == nodes[i].values[0] for i in nodes[0].yes)
