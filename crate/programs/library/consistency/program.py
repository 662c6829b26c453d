# bivouac: n=4 f=1 faults=byzantine timing=sync problem=custom
# Interactive consistency: Pease, Shostak, Lamport, "Reaching Agreement in the Presence of Faults",
# 1980, section 2. All correct nodes get the same vector, which has the input of each of them, and
# so decide the same plan. This tolerates one Byzantine node among four or more.

def majority(votes):
    for value in set(votes) - {None}:
        if votes.count(value) > len(votes) / 2:
            return value
    return 'unknown'

def start(me):
    # me.reports[i][j] is what node i says that node j told it. None is silence.
    me.reports = [[None] * me.n for _ in range(me.n)]
    me.vector = me.plan = None
    # Round 1: each node tells the others its input.
    me.broadcast(me.input, about=me.id)

def receive(me, message):
    if message.value not in me.values or message.about not in range(me.n):
        return
    if me.round == 1 and message.about == message.sender:
        me.reports[me.id][message.about] = message.value
    elif me.round == 2 and message.about not in (message.sender, me.id):
        me.reports[message.sender][message.about] = message.value

def end_round(me, round):
    others = [node for node in range(me.n) if node != me.id]
    if round == 1:
        # Round 2: each node passes on the vector that it has heard, entry by entry.
        for to in others:
            for about, heard in enumerate(me.reports[me.id]):
                if about not in (me.id, to) and heard is not None:
                    me.send(to, heard, about=about)
    elif round == 2:
        # A node knows its own input. Each other entry is the majority of a column of reports.
        me.vector = [me.input] * me.n
        for j in others:
            me.vector[j] = majority([me.reports[i][j] for i in range(me.n) if i != j])
        me.plan = majority(me.vector)
        me.decide(me.plan)

def show(me):
    state = {'input': me.input, 'vector': me.vector or [None] * me.n}
    if me.vector:
        state['plan'] = me.plan
    if me.n <= 9:  # More nodes have no cards, and recording their tables would be slow.
        state['from'] = me.reports
    return state

def invariant_same_vector(nodes):
    return len({tuple(node.vector) for node in nodes if node.vector}) <= 1

def invariant_true_inputs(nodes):
    vectors = [node.vector for node in nodes if node.vector]
    running = [node for node in nodes if not node.crashed]
    return all(vector[node.id] == node.input for vector in vectors for node in running)

def eventually_all_decide(nodes):
    return all(node.vector for node in nodes)
