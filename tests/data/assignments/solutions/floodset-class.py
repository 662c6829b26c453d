# FloodSet as a class that collects the input of each node.

class Flood:
    def __init__(self, id, value):
        self.inputs = {id: value}

    def learn(self, inputs):
        self.inputs.update(inputs)

    @property
    def choice(self):
        return self.inputs[min(self.inputs)]

def start(me):
    me.flood = Flood(me.id, me.input)
    me.broadcast(inputs=me.flood.inputs)

def receive(me, message):
    me.flood.learn(message.inputs)

def end_round(me, round):
    if round > me.f:
        me.decide(me.flood.choice)
    else:
        me.broadcast(inputs=me.flood.inputs)
