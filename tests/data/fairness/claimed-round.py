# bivouac: n=2 f=1 faults=byzantine timing=sync problem=custom rounds=3
# Wrong: a liar can send a message that claims a round which has already ended.
def start(me):
    me.ended = 0
    me.broadcast(me.input)
def receive(me, message):
    assert message.round > me.ended
def end_round(me, round):
    me.ended = round
    me.broadcast(me.input)
