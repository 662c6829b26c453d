# FloodSet with messages in JSON.
import json
def start(me):
    me.known = {me.input}
    me.broadcast(json.dumps({"from": me.id, "round": me.round, "known": list(me.known)}))
def receive(me, m):
    me.known |= set(json.loads(m.value)["known"])
def end_round(me, round):
    if round == me.f + 1:
        me.decide(min(me.known))
    else:
        me.broadcast(json.dumps({"from": me.id, "round": me.round, "known": list(me.known)}))
