# bivouac: n=3 f=1 faults=crash timing=sync problem=commit
# Two-phase commit: Gray, "Notes on Data Base Operating Systems", 1978.
# The first value stands for commit, all others for abort. Node 0 is the coordinator. If it crashes,
# the others may wait for ever: the protocol blocks. It tolerates crashes of all other nodes.

def start(me):
    me.votes = {}
    me.send(0, me.input, kind='vote')

def receive(me, message):
    if message.kind == 'vote':
        me.votes[message.sender] = message.value
    else:
        me.decide(message.value)

def end_round(me, round):
    if me.id == 0 and round == 1:
        # A vote that has not come counts as abort.
        commit, abort = me.values[:2]
        if list(me.votes.values()) == [commit] * me.n:
            me.broadcast(commit, kind='commit')
        else:
            me.broadcast(abort, kind='abort')
