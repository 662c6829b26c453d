# Peer 0 sends an order. All honest peers must do the same, even if one of the four peers lies.
# One line is missing. Write it in place of "pass".

def start(me):
    me.heard = []
    if me.id == 0:
        me.heard.append(me.input)
        me.broadcast(me.input)

def receive(me, message):
    if message.sender != me.id:
        me.heard.append(message.value)
        if message.sender == 0:
            pass

def end_round(me, round):
    me.decide(max(me.values, key=me.heard.count))
