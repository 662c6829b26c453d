# It answers all commands of a client at the first one, before anything is written.
def request(me, command):
    for number in range(1, 6):
        me.reply((command.client, number, command.operation), None)
