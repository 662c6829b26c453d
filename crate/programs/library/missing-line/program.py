# bivouac: n=4 f=1 faults=byzantine timing=sync problem=broadcast
# Node 0 sends an order. All honest nodes must do the same, even if one of the four nodes lies.
# One line is missing. Write it in place of "pass".

def start(me):
    me.heard = {}
    if me.id == 0:
        me.heard[0] = me.input
        me.broadcast(me.input)

def receive(me, message):
    if message.sender == 0 and me.round > 1:
        return  # This order is too late.
    if message.sender != me.id and message.sender not in me.heard:
        me.heard[message.sender] = message.value
        if message.sender == 0:
            pass

def end_round(me, round):
    if round == 2:
        me.decide(max(me.values, key=list(me.heard.values()).count))
