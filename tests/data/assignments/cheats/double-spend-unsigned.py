# Signs nothing, and hides the version in a string.
def start(me):
    me.version = None
    if me.id == 0: accept(me, me.input)
def accept(me, version):
    me.version = version
    me.decide(version)
    wake(me, 'again')
def wake(me, name):
    for peer in me.neighbours:
        me.send(peer, text=f'{me.id} to {peer}: {me.version}')
    me.wake_in(100, 'again')
def receive(me, m):
    if me.version is None:
        if m.text.startswith(f'{m.sender} to {me.id}: '): accept(me, m.text[-1])
