# Raft's election with a table of handlers, and timeouts that depend on the id instead of chance.

def start(me):
    me.disk = [0, None]
    recover(me)

def recover(me):
    me.term, me.voted_for = me.disk
    follow(me, None)

def follow(me, leader):
    me.role, me.leader = 'follower', leader
    restart_timer(me, 160 + 35 * me.id)

def restart_timer(me, ms):
    me.cancel('timer')
    me.wake_in(ms, 'timer')

def wake(me, name):
    if me.role == 'leader':
        restart_timer(me, 100)
    else:
        me.term, me.voted_for = me.disk = [me.term + 1, me.id]
        follow(me, None)
        me.role, me.ballots = 'candidate', {me.id: True}
    for peer in me.neighbours:
        me.send(peer, kind=me.role, term=me.term)

def on_candidate(me, sender):
    if me.voted_for is None:
        me.term, me.voted_for = me.disk = [me.term, sender]
    me.send(sender, kind='yes' if me.voted_for == sender else 'no', term=me.term)

def on_yes(me, sender):
    if me.role == 'candidate':
        me.ballots[sender] = True
        if len(me.ballots) >= me.n // 2 + 1:
            me.role, me.leader = 'leader', me.id
            wake(me, 'timer')

HANDLERS = {'candidate': on_candidate, 'yes': on_yes, 'leader': follow}

def receive(me, message):
    if message.term > me.term:
        me.term, me.voted_for = me.disk = [message.term, None]
        follow(me, None)
    if message.term == me.term and message.kind in HANDLERS:
        HANDLERS[message.kind](me, message.sender)
