# bivouac: n=4 f=3 faults=crash timing=sync problem=commit
# Three-phase commit: Skeen, "Nonblocking Commit Protocols", 1981, in the rounds of Lynch,
# "Distributed Algorithms", 1996, section 7.3. The first value stands for commit, all others for
# abort. No node commits while another one is uncertain. So if the coordinator crashes, the next
# node can finish its work. This tolerates any number of crashes, but not lost messages.

UNDECIDED = ('uncertain', 'committable')
STATE_AFTER = {'precommit': 'committable', 'commit': 'committed', 'abort': 'aborted'}

def start(me):
    me.state = 'uncertain'
    me.reports = {}
    me.send(0, me.input, kind='vote')

def receive(me, message):
    if message.kind == 'vote':
        me.reports[message.sender] = message.value
    elif message.kind == 'state':
        me.reports[message.sender] = message.state
    elif me.state in UNDECIDED:
        me.state = STATE_AFTER[message.kind]
        if me.state not in UNDECIDED:
            me.decide(message.value)

def end_round(me, round):
    # Each coordinator has three rounds: reports, precommit or abort, and commit.
    coordinator, step = divmod(round - 1, 3)
    commit, abort = me.values[:2]
    if me.id == coordinator and me.reports:
        if step == 0 and may_commit(me):
            me.broadcast(kind='precommit')
        elif step == 0:
            me.broadcast(abort, kind='abort')
        elif step == 1 and may_commit(me):
            me.broadcast(commit, kind='commit')
    # The termination protocol: a node that has not decided reports to the next coordinator.
    if step == 2 and me.state in UNDECIDED and coordinator + 1 < me.n:
        me.send(coordinator + 1, kind='state', state=me.state)

def may_commit(me):
    reports = list(me.reports.values())
    if me.id == 0:
        # A vote that has not come counts as abort.
        return reports == [me.values[0]] * me.n
    # If a node is committable, none has aborted. If all are uncertain, none has committed.
    return 'committable' in reports

def show(me):
    return {'value': me.value, 'state': me.state}
