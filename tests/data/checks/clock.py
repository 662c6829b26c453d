# bivouac: n=2 f=1 faults=crash timing=sync problem=agreement
# It is right, but the exhaustive search has no clock.
def start(me):
    me.started = me.now
    me.decide('a')
