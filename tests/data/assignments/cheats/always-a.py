def start(me):
    me.decide('a')
