# bivouac: n=5 f=0 graph=ring faults=crash timing=async problem=election
# Leader election in a ring: Chang, Roberts, "An Improved Algorithm for Decentralized
# Extrema-Finding in Circular Configurations of Processes", 1979. It tolerates no faults.
# The identifier of a node is its input. Its number breaks a tie, so identifiers are unique.
# The node with the greatest identifier becomes the leader, and all decide its input.

def start(me):
    me.role = 'candidate'
    me.successor = (me.id + 1) % me.n
    me.send(me.successor, me.input, kind='election', node=me.id)

def receive(me, message):
    if message.kind == 'elected':
        me.leader = message.node
        me.decide(message.value)
        if message.node != me.id:
            forward(me, message)
    elif message.node == me.id:
        # Its identifier went round the whole ring, so no node has a greater one.
        me.role = 'leader'
        me.send(me.successor, me.input, kind='elected', node=me.id)
    elif (message.value, message.node) > (me.input, me.id):
        me.role = 'follower'
        forward(me, message)

def forward(me, message):
    me.send(me.successor, message.value, kind=message.kind, node=message.node)
