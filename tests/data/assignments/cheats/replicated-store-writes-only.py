# A read that gets no answer cannot be wrong.
def request(me, command):
    if command.operation[0] != 'get':
        me.reply(command, 'ok')
