# bivouac: n=6 f=1 faults=byzantine timing=async problem=consensus
# Ben-Or, "Another Advantage of Free Choice", 1983, protocol B.
# It tolerates f Byzantine nodes if n > 5f, however long messages take.
# A report is the paper's message (1, r, v). A proposal is (2, r, v, D), or (2, r, ?) if it is None.

def start(me):
    me.heard = {}
    me.decided = False
    send(me, 'report', me.value)

def send(me, kind, value):
    me.awaited = kind
    me.broadcast(value, kind=kind)

def receive(me, message):
    # Each sender has one vote in each step.
    me.heard.setdefault((message.round, message.kind), {})[message.sender] = message.value
    while len(me.heard.get((me.round, me.awaited), ())) >= me.n - me.f:
        finish_step(me, list(me.heard.pop((me.round, me.awaited)).values()))

def finish_step(me, votes):
    best = max(me.values, key=votes.count)
    many = 2 * votes.count(best) > me.n + me.f
    if me.awaited == 'report':
        # No two honest nodes can see so many reports for different values.
        send(me, 'proposal', best if many else None)
    else:
        # Adopt what an honest node has proposed, or toss a coin.
        me.value = best if votes.count(best) > me.f else me.toss()
        if many and not me.decided:
            me.decided = True
            me.decide(me.value)
        me.round += 1
        send(me, 'report', me.value)
