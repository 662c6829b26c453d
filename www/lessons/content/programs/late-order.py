def start(me):
    me.heard = {}
    if me.id == 0:
        me.heard[0] = me.input
        me.broadcast(me.input)

def receive(me, message):
    if message.sender != me.id and message.sender not in me.heard:
        me.heard[message.sender] = message.value
        if message.sender == 0:
            me.broadcast(message.value)

def end_round(me, round):
    if round == 2:
        votes = list(me.heard.values())
        me.decide(max(me.values, key=votes.count))

def show(me):
    return {'heard from': me.heard}
