# bivouac: n=2 f=1 trusted=0 faults=byzantine timing=async problem=custom inputs=a,b
# Node 0 fails after 11 messages with the right values. A default check does not find them.
SECRET = 'abbabaabbab'

def start(me):
    me.matched = 0
    if me.id == 1:
        me.send(0, me.input)

def receive(me, message):
    me.matched = me.matched + 1 if message.value == SECRET[me.matched] else 0

def invariant_secret_is_kept(nodes):
    return nodes[0].matched < len(SECRET)
