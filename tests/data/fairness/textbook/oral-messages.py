# bivouac: n=4 f=1 faults=byzantine timing=sync problem=generals
# Right: the oral-messages algorithm OM(1) (Lamport, Shostak and Pease 1982).
def start(me):
    me.orders = {}
    if me.id == 0:
        me.broadcast(me.input)

def receive(me, message):
    if message.value in me.values:
        me.orders.setdefault(message.sender, message.value)

def end_round(me, round):
    if me.id == 0:
        return
    if round == 1:
        me.broadcast(me.orders.get(0, me.values[0]))
    elif round == 2:
        votes = [me.orders.get(i, me.values[0]) for i in range(1, me.n)]
        me.decide(max(me.values, key=votes.count))
