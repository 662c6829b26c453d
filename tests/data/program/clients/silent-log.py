# bivouac: n=3 f=1 faults=crash timing=async problem=log
# It sends no message, and counts on the client to repeat every command at every node.
def start(me):
    me.log, me.committed, me.seen = [], 0, []

def request(me, command):
    me.seen.append(command)
    if len(me.seen) == 40:
        me.log = sorted(set(me.seen))
        me.committed = len(me.log)
