# Leaves out a field, so that the properties cannot read it.

def start(me):
    me.role, me.term, me.voted_for = 'follower', 0, None
