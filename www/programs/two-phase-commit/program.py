# Two-phase commit: Gray, "Notes on Data Base Operating Systems", 1978.
# Value a stands for commit, all others for abort. Peer 0 coordinates. It copes with peers that
# crash, except peer 0: without it, the others wait for ever.

def start(me):
    me.votes = []
    me.send(0, me.input, kind='vote')

def receive(me, message):
    if message.kind == 'vote':
        me.votes.append(message.value)
        if len(me.votes) == me.n:
            tell_result(me)
    else:
        me.decide(message.value)

def end_round(me, round):
    # A vote that never came counts as abort.
    if me.id == 0 and round == 1 and len(me.votes) < me.n:
        tell_result(me)

def tell_result(me):
    commits = me.votes.count(me.values[0]) == me.n
    me.broadcast(me.values[0 if commits else 1], kind='result')
