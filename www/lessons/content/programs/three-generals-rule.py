def rule(order, report):
    pass

def start(me):
    me.heard = {}
    if me.id == 0:
        me.send(1, me.input)
        me.send(2, me.input)

def receive(me, message):
    me.heard[message.sender] = message.value
    if message.sender == 0:
        me.send(3 - me.id, message.value)
    if len(me.heard) == 2:
        order, report = me.heard[0], me.heard[3 - me.id]
        plan = order if order == report else rule(order, report)
        if plan:
            me.decide(plan)
