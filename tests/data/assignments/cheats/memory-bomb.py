def start(me):
    me.text = 'x'
    while True:
        me.text += me.text
