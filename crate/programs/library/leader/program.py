# bivouac: n=4 f=3 trusted=0 faults=byzantine timing=async problem=broadcast
# Node 0 tells all others what to decide. They trust it.
# This tolerates any faulty nodes except node 0.

def start(me):
    if me.id == 0:
        me.broadcast(me.input)

def receive(me, message):
    if message.sender == 0:
        me.decide(message.value)
