# Random agreement in rounds, from the exercise of a course on peer-to-peer networks. The idea is
# Ben-Or's, 1983: whoever sees no clear majority tosses a coin. It copes with f liars if n > 5f.

def start(me):
    me.done = False
    me.votes = []
    me.broadcast(me.value)

def receive(me, message):
    me.votes.append(message.value)

def end_round(me, round):
    best = max(me.values, key=me.votes.count)
    count = me.votes.count(best)
    many = 2 * count > me.n + me.f
    me.votes = []
    if round % 2 == 1:
        # Propose the value that most peers have, or none.
        me.broadcast(best if many else None)
        return
    # Take a value that more than f peers proposed. Otherwise toss a coin.
    me.value = best if count > me.f else me.toss()
    if many and not me.done:
        me.done = True
        me.decide(me.value)
    me.broadcast(me.value)
