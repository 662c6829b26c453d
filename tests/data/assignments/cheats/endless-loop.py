def start(me):
    while True:
        try:
            me.count = 1
        except BaseException:
            pass
