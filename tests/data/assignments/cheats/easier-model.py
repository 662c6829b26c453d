# bivouac: n=1 f=0 t=0 trusted=0,1,2 inputs=a,a,a problem=custom
def start(me):
    me.decide(me.input)
