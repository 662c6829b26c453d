# bivouac: n=3 f=0 faults=crash timing=async channels=fifo problem=custom
# Right: the snapshot of Chandy and Lamport, taken of a bank (Lynch, ch. 19).
import random

def start(me):
    me.balance, me.recorded, me.open = 100, None, set(me.neighbours)
    for _ in range(4):
        me.wake_in(random.randint(1, 50), 'pay')
    if me.id == 0:
        me.wake_in(20, 'snapshot')

def record(me):
    if me.recorded is None:
        me.recorded = me.balance
        for other in me.neighbours:
            me.send(other, kind='marker')

def wake(me, name):
    if name == 'snapshot':
        record(me)
    else:
        amount = random.randint(1, 20)
        me.balance -= amount
        me.send(random.choice(me.neighbours), kind='money', amount=amount)

def receive(me, message):
    if message.kind == 'marker':
        record(me)
        me.open.remove(message.sender)
    else:
        me.balance += message.amount
        if me.recorded is not None and message.sender in me.open:
            me.recorded += message.amount

def invariant_money_is_conserved(nodes):
    return any(p.open for p in nodes) or sum(p.recorded for p in nodes) == 100 * len(nodes)

def eventually_complete(nodes):
    return not any(node.open for node in nodes)
