# bivouac: n=3 f=1 faults=restart timing=async channels=lossy problem=log
# Raft: Ongaro, Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014, figure 2.
# The servers elect a leader, which replicates the commands of clients in a log. This tolerates
# crashes and restarts, and lost and late messages. It makes progress while a majority is up.
# In the paper, me.term is currentTerm and me.committed is commitIndex. Indexes begin at 1.

import random

# In ms. An election needs time for a message and its answer.
ELECTION_TIMEOUT_MIN = 150
ELECTION_TIMEOUT_MAX = 300
HEARTBEAT_TIMEOUT = 75

def start(me):
    me.disk = (0, None, ())
    recover(me)

def recover(me):
    me.term, me.voted_for, log = me.disk
    me.log, me.committed = list(log), 0
    me.role, me.leader = 'follower', None
    reset_election_timer(me)

def persist(me):
    me.disk = (me.term, me.voted_for, tuple(me.log))

def term_at(me, index):
    # An entry is a pair of a term and a command.
    return me.log[index - 1][0] if 0 < index <= len(me.log) else 0

def wake(me, name):
    if name == 'election':
        start_election(me)
    else:
        send_heartbeats(me)

def receive(me, message):
    if message.term > me.term:
        enter_term(me, message.term)
    if message.kind == 'ClientRequest':
        request(me, message.command)
    elif message.kind == 'RequestVote':
        handle_request_vote(me, message)
    elif message.kind == 'AppendEntries':
        handle_append_entries(me, message)
    elif message.term == me.term:
        if message.kind == 'RequestVoteResponse' and me.role == 'candidate':
            handle_request_vote_response(me, message)
        elif message.kind == 'AppendEntriesResponse' and me.role == 'leader':
            handle_append_entries_response(me, message)

def enter_term(me, term):
    if me.role == 'leader':
        me.cancel('heartbeat')
        reset_election_timer(me)
    me.term, me.voted_for = term, None
    me.role, me.leader = 'follower', None
    persist(me)

# Leader election (section 5.2)

def reset_election_timer(me):
    # Timeouts are random, so two servers seldom become candidates at once.
    me.cancel('election')
    me.wake_in(random.uniform(ELECTION_TIMEOUT_MIN, ELECTION_TIMEOUT_MAX), 'election')

def start_election(me):
    enter_term(me, me.term + 1)
    me.role, me.votes = 'candidate', set()
    reset_election_timer(me)
    # The candidate gets this message at once, and votes for itself.
    me.broadcast(kind='RequestVote', term=me.term,
                 last_log_index=len(me.log), last_log_term=term_at(me, len(me.log)))

def handle_request_vote(me, message):
    # The election restriction (section 5.4.1): the candidate's log is at least as up to date.
    own = (term_at(me, len(me.log)), len(me.log))
    up_to_date = (message.last_log_term, message.last_log_index) >= own
    granted = message.term == me.term and me.voted_for in (None, message.sender) and up_to_date
    if granted:
        me.voted_for = message.sender
        persist(me)
        reset_election_timer(me)
    me.send(message.sender, kind='RequestVoteResponse', term=me.term, vote_granted=granted)

def handle_request_vote_response(me, message):
    if message.vote_granted:
        me.votes.add(message.sender)
    if len(me.votes) > me.n // 2:
        become_leader(me)

def become_leader(me):
    me.role = 'leader'
    me.next_index = [len(me.log) + 1] * me.n
    me.match_index = [0] * me.n
    me.cancel('election')
    # A leader begins with a no-op, an entry without a command (section 8).
    append_entry(me, (me.term, None))
    send_heartbeats(me)

# Log replication (section 5.3)

def request(me, command):
    # A client repeats a command until it is committed. The log gets it only once.
    if me.role == 'leader' and command not in [entry[-1] for entry in me.log]:
        append_entry(me, (me.term, command))
        for server in me.neighbours:
            send_append_entries(me, server)
    elif me.leader is not None:
        me.send(me.leader, kind='ClientRequest', term=me.term, command=command)

def append_entry(me, entry):
    me.log.append(entry)
    persist(me)
    me.match_index[me.id] = len(me.log)
    advance_commit_index(me)

def send_heartbeats(me):
    for server in me.neighbours:
        send_append_entries(me, server)
    me.wake_in(HEARTBEAT_TIMEOUT, 'heartbeat')

def send_append_entries(me, server):
    # A message has at most one entry.
    index = me.next_index[server] - 1
    me.send(server, kind='AppendEntries', term=me.term, prev_log_index=index,
            prev_log_term=term_at(me, index), entries=me.log[index:index + 1],
            leader_commit=me.committed)

def handle_append_entries(me, message):
    index = message.prev_log_index
    success = message.term == me.term and term_at(me, index) == message.prev_log_term
    if message.term == me.term:
        me.role, me.leader = 'follower', message.sender
        reset_election_timer(me)
    if success:
        for entry in message.entries:
            index += 1
            # Only a conflict deletes entries. A late message must not shorten the log.
            if term_at(me, index) != entry[0]:
                me.log = me.log[:index - 1] + [entry]
                persist(me)
        commit(me, min(message.leader_commit, index))
    me.send(message.sender, kind='AppendEntriesResponse', term=me.term, success=success,
            match_index=index if success else 0)

def handle_append_entries_response(me, message):
    server = message.sender
    if not message.success:
        # The logs differ further back.
        me.next_index[server] = max(me.next_index[server] - 1, me.match_index[server] + 1)
        send_append_entries(me, server)
    elif message.match_index > me.match_index[server]:
        me.match_index[server] = message.match_index
        me.next_index[server] = message.match_index + 1
        advance_commit_index(me)
        if message.match_index < len(me.log):
            send_append_entries(me, server)

def advance_commit_index(me):
    # An entry of the leader's own term is committed when a majority has it, and with it all entries
    # before it. One of an older term can still be replaced, even if a majority has it (figure 8).
    index = sorted(me.match_index)[(me.n - 1) // 2]
    if term_at(me, index) == me.term:
        commit(me, index)

def commit(me, index):
    if index > me.committed:
        me.committed = index

def show(me):
    state = {'role': me.role, 'term': me.term, 'voted_for': me.voted_for,
             'log': me.log, 'committed': me.committed, 'quorum': me.n // 2 + 1}
    if me.role == 'leader':
        state.update(next_index=me.next_index, match_index=me.match_index)
        # The entry that it commits next, or else the last one. Its own first entry shows the votes.
        index = min(me.committed + 1, len(me.log))
        if me.log[index - 1] != (me.term, None):
            copies = {server for server in range(me.n) if me.match_index[server] >= index}
            return {**state, f'copies of entry {index}': copies}
    return state if me.role == 'follower' else {**state, 'votes': me.votes}

# The properties of figure 3. State Machine Safety is log agreement, which problem=log includes.

def invariant_election_safety(nodes):
    # A term has at most one leader.
    terms = [node.term for node in nodes if node.role == 'leader']
    return len(terms) == len(set(terms))

def invariant_leader_append_only(nodes):
    # A leader still has each entry that it has sent in its term.
    return all(node.log[-1] in leader.log
               for leader in nodes if leader.role == 'leader'
               for node in nodes if node.log and node.log[-1][0] == leader.term)

def invariant_log_matching(nodes):
    # If two logs have the same term at an index, they are identical up to it.
    return all(a.log[:i + 1] == b.log[:i + 1]
               for a in nodes for b in nodes if a.id < b.id and a.log != b.log
               for i in range(min(len(a.log), len(b.log))) if a.log[i][0] == b.log[i][0])

def invariant_leader_completeness(nodes):
    # A leader has all entries that were committed up to its term.
    return all(leader.log[:node.committed] == node.log[:node.committed]
               for leader in nodes if leader.role == 'leader'
               for node in nodes if node.term <= leader.term)
