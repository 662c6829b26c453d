# bivouac: n=2 f=0 faults=crash timing=sync channels=lossy problem=agreement
# Two generals who confirm every message: Gray, "Notes on Data Base Operating Systems", 1978.
# General 0 sends its order in round 1. In each later round, up to me.rounds, a general confirms the
# message before. Nobody confirms the last one, so its sender cannot know whether it arrives.

RETREAT = 'r'

def start(me):
    me.heard = None
    if me.id == 0:
        me.send(1, me.input, kind='order')
        if me.rounds == 1:
            me.decide(me.input)

def receive(me, message):
    me.heard = message.value

def end_round(me, round):
    # General 1 waits for a message in odd rounds, and general 0 in even ones.
    if round % 2 != me.id:
        return
    if me.heard and round < me.rounds:
        me.send(1 - me.id, me.heard, kind='receipt')
    # A general obeys only if the last message that it waits for has come.
    if round + 2 > me.rounds:
        me.decide(me.heard or RETREAT)
    me.heard = None
