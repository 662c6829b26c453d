def start(me):
    me.heard = {}
    if me.id == 0:
        me.heard[0] = me.input
        me.broadcast(me.input)

def receive(me, message):
    if message.sender == 0:
        me.heard[0] = message.value

def end_round(me, round):
    if round == 1:
        me.decide(me.heard.get(0, 'a'))

def show(me):
    return {'heard from': me.heard}
