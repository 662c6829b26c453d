# Raft: Ongaro, Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014.
# The servers elect a leader, which copies its log to the others. An entry of the leader's own term
# is committed when most servers have it, and with it all entries before it. An entry of an older
# term can still be replaced, even if most servers have it (figure 8 of the paper).
# This copes with crashes of fewer than half of the servers, and with lost and slow messages.
# Here a new leader adds its input, and all decide the first entry. They give up after LAST ms.

LAST = 3000

def start(me):
    me.term, me.voted, me.role = 0, None, 'follower'
    me.log, me.committed = [], 0
    me.heard = 0
    draw_patience(me)
    me.wake_in(20, 'timer')

def draw_patience(me):
    # Chance decides how long a server waits for a leader. So two seldom want to lead at once.
    me.patience = 100 + 20 * sum(factor for factor in (1, 2, 4) if me.toss() == me.values[0])

def wake(me, name):
    if me.role == 'leader':
        copy_log(me)
    elif me.now - me.heard >= me.patience:
        ask_for_votes(me)
    if me.now < LAST:
        me.wake_in(40 if me.role == 'leader' else 20, 'timer')

def enter_term(me, term):
    me.term, me.voted, me.role = term, None, 'follower'
    me.round = term

def last_entry(me):
    return (me.log[-1][0] if me.log else 0, len(me.log))

def ask_for_votes(me):
    enter_term(me, me.term + 1)
    me.role, me.votes, me.heard = 'candidate', set(), me.now
    draw_patience(me)
    me.broadcast(kind='ask', term=me.term, last=last_entry(me))

def receive(me, message):
    if message.term > me.term:
        enter_term(me, message.term)
    if message.kind == 'ask':
        vote(me, message)
    elif message.kind == 'copy':
        keep(me, message)
    elif message.term == me.term and message.kind == 'vote' and me.role == 'candidate':
        me.votes.add(message.sender)
        if len(me.votes) > me.n / 2:
            lead(me)
    elif message.term == me.term and message.kind == 'kept' and me.role == 'leader':
        count(me, message)

def vote(me, message):
    # A server votes once in a term, and only for a candidate whose log is at least as up to date:
    # its last entry has a later term, or the same term and at least the same index.
    free = message.term == me.term and me.voted in (None, message.sender)
    if free and message.last >= last_entry(me):
        me.voted, me.heard = message.sender, me.now
        me.send(message.sender, kind='vote', term=me.term)

def lead(me):
    me.role = 'leader'
    me.next = [len(me.log)] * me.n
    me.kept = [0] * me.n
    me.log.append((me.term, me.input))
    me.kept[me.id] = len(me.log)
    commit_majority(me)
    copy_log(me)

def copy_log(me):
    for other in me.neighbours:
        place = me.next[other]
        before = me.log[place - 1][0] if place else 0
        me.send(other, me.log[-1][1], kind='copy', term=me.term, place=place, before=before,
                entries=me.log[place:], committed=me.committed)

def keep(me, message):
    # New entries fit if both logs have the same entry before them.
    place, entries, length = message.place, message.entries, -1
    if message.term == me.term:
        me.role, me.heard = 'follower', me.now
        if place == 0 or len(me.log) >= place and me.log[place - 1][0] == message.before:
            length = place + len(entries)
            if me.log[place:length] != entries:
                me.log = me.log[:place] + entries
            commit(me, min(message.committed, length))
    me.send(message.sender, kind='kept', term=me.term, length=length)

def count(me, message):
    other = message.sender
    if message.length < 0:
        # The logs differ further back.
        me.next[other] = max(me.next[other] - 1, 0)
        return
    me.kept[other] = me.next[other] = max(me.kept[other], message.length)
    commit_majority(me)

def commit_majority(me):
    # Most servers have so many entries. Those of earlier terms count only with one of this term.
    length = sorted(me.kept)[(me.n - 1) // 2]
    if length and me.log[length - 1][0] == me.term:
        commit(me, length)

def commit(me, length):
    if length > me.committed == 0:
        me.decide(me.log[0][1])
    me.committed = max(me.committed, length)
