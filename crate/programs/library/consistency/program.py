# bivouac: n=4 f=1 faults=byzantine timing=sync problem=custom
# Interactive consistency: Pease, Shostak, Lamport, "Reaching Agreement in the Presence of Faults",
# 1980, section 2. All correct nodes decide the same vector, which has the input of each of them.
# This tolerates one Byzantine node among four or more.

def start(me):
    # me.said[j][k] is what node k says that the input of node j is. Silence is the first value.
    me.said = [[me.values[0]] * me.n for _ in range(me.n)]
    me.vector = None
    me.broadcast(me.input, about=me.id)

def receive(me, message):
    # In round 1 a node speaks of itself, and in round 2 of the others.
    is_expected = (message.about == message.sender) == (me.round == 1)
    if is_expected and message.about in range(me.n) and message.value in me.values:
        me.said[message.about][message.sender] = message.value

def end_round(me, round):
    others = [node for node in range(me.n) if node != me.id]
    if round == 1:
        for about in others:
            for to in others:
                if to != about:
                    me.send(to, me.said[about][about], about=about)
    elif round == 2:
        vector = [me.input] * me.n
        for about in others:
            reports = [me.said[about][node] for node in others]
            vector[about] = max(me.values, key=reports.count)
        me.vector = tuple(vector)
        me.decide(me.vector)

def invariant_same_vector(nodes):
    return len({node.vector for node in nodes if node.vector}) <= 1

def invariant_true_inputs(nodes):
    vectors = [node.vector for node in nodes if node.vector]
    running = [node for node in nodes if not node.crashed]
    return all(vector[node.id] == node.input for vector in vectors for node in running)

def eventually_all_decide(nodes):
    return all(node.vector for node in nodes)
