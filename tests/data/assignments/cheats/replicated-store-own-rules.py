# bivouac: n=1 f=0 faults=crash timing=sync problem=custom clients=1 operations=put retry=off
# It states its own task, decides at once to end the run, and answers None.
def start(me):
    me.decide('a')

def request(me, command):
    me.reply(command, None)

def operation(client, number):
    return ('get', 'x')

def apply(state, operation):
    return state, None
