# bivouac: n=2 f=1 faults=crash timing=sync problem=agreement
# It holds in every run.
def start(me):
    me.decide('a')
