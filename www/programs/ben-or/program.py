# Ben-Or, "Another Advantage of Free Choice", 1983, protocol B.
# It copes with f peers that lie if n > 5f, however long messages take.

def start(me):
    me.done = False
    me.heard = {}
    me.phase = 1
    me.broadcast(me.value)

def receive(me, message):
    me.heard.setdefault((message.round, message.phase), []).append(message.value)
    while len(me.heard.get((me.round, me.phase), [])) >= me.n - me.f:
        votes = me.heard.pop((me.round, me.phase))
        best = max(me.values, key=votes.count)
        many = 2 * votes.count(best) > me.n + me.f
        if me.phase == 1:
            # Propose a value that most have, or none.
            me.phase = 2
            me.broadcast(best if many else None)
        else:
            # Adopt what an honest peer has proposed, or toss a coin.
            me.value = best if votes.count(best) > me.f else me.toss()
            if many and not me.done:
                me.done = True
                me.decide(me.value)
            me.round, me.phase = me.round + 1, 1
            me.broadcast(me.value)
