# bivouac: n=4 f=1 faults=byzantine timing=async signatures=on problem=agreement
# PBFT for one sequence number: Castro, Liskov, "Practical Byzantine Fault Tolerance", 1999.
# It tolerates f Byzantine replicas if n > 3f, however long messages take. The primary of view v is
# replica v mod n. Its input stands for the request of a client. Here it also sends a prepare.
# A message inside another one counts as signed by its sender.

# The time for view 0, in ms.
TIMEOUT = 100

def start(me):
    # Any two quorums have an honest replica in common. If n = 3f + 1, a quorum is 2f + 1 replicas.
    me.quorum = (me.n + me.f) // 2 + 1
    me.view, me.phase = 0, 'pre-prepare'
    me.messages = {}
    me.accepted, me.prepared = None, []
    me.decided = False
    start_timer(me)
    if me.id == 0:
        me.broadcast(me.input, kind='pre-prepare', view=0)

def receive(me, message):
    if is_valid(me, message):
        # Only the first message of each kind, view and sender counts.
        by_sender = me.messages.setdefault((message.kind, message.view), {})
        by_sender.setdefault(message.sender, message)
        if message.kind == 'commit':
            decide_if_committed(me, message.view)
        follow_view_change(me)
        run_normal_case(me)

def received(me, kind, view):
    return list(me.messages.get((kind, view), {}).values())

def certificate(me, kind, view):
    # A quorum of messages with the same value, or an empty list.
    messages = received(me, kind, view)
    for value in me.values:
        matching = [message for message in messages if message.value == value]
        if len(matching) >= me.quorum:
            return matching
    return []

# Normal-case operation (section 4.2)

def run_normal_case(me):
    if me.phase == 'pre-prepare':
        # After a view change, the new-view message is the pre-prepare.
        proposals = received(me, 'new-view' if me.view > 0 else 'pre-prepare', me.view)
        if proposals:
            me.accepted = (me.view, proposals[0].value)
            me.phase = 'prepare'
            me.broadcast(proposals[0].value, kind='prepare', view=me.view)
    if me.phase == 'prepare' and certificate(me, 'prepare', me.view):
        # No other value can be prepared in this view.
        me.prepared = certificate(me, 'prepare', me.view)
        me.phase = 'commit'
        me.broadcast(me.prepared[0].value, kind='commit', view=me.view)

def decide_if_committed(me, view):
    # So many replicas are prepared that every later view keeps this value.
    commits = certificate(me, 'commit', view)
    if commits and not me.decided:
        me.decided = True
        me.decide(commits[0].value)

# View changes (sections 4.4 and 4.5.2). A replica that has decided goes on: others may need it.

def start_timer(me):
    # Each view has twice the time of the one before it.
    me.wake_in(TIMEOUT * 2 ** me.view, 'view-change')

def wake(me, name):
    send_view_change(me)

def send_view_change(me):
    me.cancel('view-change')
    me.view, me.phase = me.view + 1, 'view-change'
    me.broadcast(kind='view-change', view=me.view, prepared=me.prepared)

def follow_view_change(me):
    # Of f + 1 replicas that have left the view, one is honest.
    if len(received(me, 'view-change', me.view + 1)) > me.f:
        send_view_change(me)
    if me.phase == 'view-change' and len(received(me, 'view-change', me.view)) >= me.quorum:
        me.phase = 'pre-prepare'
        start_timer(me)
        if me.id == me.view % me.n:
            view_changes = received(me, 'view-change', me.view)
            me.broadcast(safe_value(view_changes, me.input), kind='new-view', view=me.view,
                         view_changes=view_changes)

def safe_value(view_changes, default):
    # The value that was prepared in the highest view may be committed already, so it stays.
    prepares = [message.prepared[0] for message in view_changes if message.prepared]
    return max(prepares, key=lambda prepare: prepare.view).value if prepares else default

# A Byzantine replica can send anything, so each message must prove what it claims.

def is_valid(me, message):
    if message.kind == 'view-change':
        return not message.prepared or proves_prepared(me, message.prepared)
    if message.kind in ('pre-prepare', 'new-view') and message.sender != message.view % me.n:
        return False
    if message.kind == 'new-view' and not proves_new_view(me, message):
        return False
    return message.value in me.values

def proves_prepared(me, prepares):
    same_value = all(prepare.value == prepares[0].value for prepare in prepares)
    return same_value and is_quorum(me, prepares, 'prepare', prepares[0].view)

def proves_new_view(me, message):
    return (is_quorum(me, message.view_changes, 'view-change', message.view)
            and message.value == safe_value(message.view_changes, message.value))

def is_quorum(me, messages, kind, view):
    senders = {message.sender for message in messages}
    return len(senders) >= me.quorum and all(
        message.kind == kind and message.view == view and is_valid(me, message)
        for message in messages)

def show(me):
    prepared = (me.prepared[0].view, me.prepared[0].value) if me.prepared else None
    state = {'role': 'primary' if me.id == me.view % me.n else 'backup', 'view': me.view,
             'phase': me.phase, 'prepared': prepared, 'quorum': me.quorum}
    if state['role'] == 'primary':
        state['wants'] = me.input
    if me.view > 0 and me.phase != 'commit':
        # Each replica that has left the view, with the value for which it has a proof.
        state['view-changes'] = {message.sender: safe_value([message], None)
                                 for message in received(me, 'view-change', me.view)}
    for kind in ('prepare', 'commit'):
        if me.phase in (kind, 'commit'):
            state[kind + 's'] = {message.sender: message.value
                                 for message in received(me, kind, me.view)}
    return state

def invariant_committed_value_stays(nodes):
    # A value is committed when each quorum has an honest replica that is prepared for it in one
    # view. Then no honest replica accepts another value in a later view.
    prepared = [(node.prepared[0].view, node.prepared[0].value) for node in nodes if node.prepared]
    return all(node.accepted[0] <= view or node.accepted[1] == value
               for view, value in set(prepared)
               for node in nodes
               if node.accepted and prepared.count((view, value)) > node.n - node.quorum)

def invariant_honest_primary_is_followed(nodes):
    # In the view of an honest primary, no honest replica accepts another value than the primary.
    return all(node.accepted == primary.accepted
               for primary in nodes if primary.accepted
               if primary.id == primary.accepted[0] % primary.n
               for node in nodes if node.accepted and node.accepted[0] == primary.accepted[0])
