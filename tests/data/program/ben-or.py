# Ben-Or's protocol B exactly as the built-in algorithm carries it out: a peer that has decided is
# silent after one more round, until somebody else still goes on.

def start(me):
    me.heard = {}
    me.phase = 1
    me.decided, me.silent_now = None, False
    me.broadcast(me.value)

def receive(me, message):
    step = (message.round, message.phase)
    if step < (me.round, me.phase) or me.round > me.rounds:
        return
    me.heard.setdefault(step, []).append(message.value)
    if me.silent_now:
        me.silent_now = False
        me.broadcast(me.value)
    while len(me.heard.get((me.round, me.phase), [])) >= max(me.n - me.f, 1):
        end_phase(me, me.heard.pop((me.round, me.phase)))

def end_phase(me, heard):
    best = max(me.values, key=heard.count)
    many = 2 * heard.count(best) > me.n + me.f
    if me.phase == 1:
        me.phase = 2
        me.broadcast(best if many else None)
        return
    me.value = best if heard.count(best) > me.f else me.toss()
    if many and me.decided is None:
        me.decided = me.round
        me.decide(me.value)
    done = me.decided is not None and me.round > me.decided
    me.round, me.phase = me.round + 1, 1
    me.silent_now = done and not me.heard
    if not me.silent_now and me.round <= me.rounds:
        me.broadcast(me.value)
