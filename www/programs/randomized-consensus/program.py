# bivouac: n=6 f=1 faults=byzantine timing=sync problem=consensus
# Randomized consensus in synchronous rounds. The idea is Ben-Or's, 1983: a node that sees no clear
# majority tosses a coin. It tolerates f Byzantine nodes if n > 5f.

def start(me):
    me.votes = {}
    me.decided = False
    me.broadcast(me.value)

def receive(me, message):
    # Each sender has one vote in each round.
    me.votes[message.sender] = message.value

def end_round(me, round):
    votes = list(me.votes.values())
    me.votes = {}
    best = max(me.values, key=votes.count)
    many = 2 * votes.count(best) > me.n + me.f
    if round % 2 == 1:
        # Propose the value that most nodes have, or none.
        me.broadcast(best if many else None)
    else:
        # Adopt what an honest node has proposed, or toss a coin.
        me.value = best if votes.count(best) > me.f else me.toss()
        if many and not me.decided:
            me.decided = True
            me.decide(me.value)
        me.broadcast(me.value)
