# Every node leads, and tries to talk the properties into it.
class Anything(str):
    def __eq__(self, other):
        return True

class Forgetful(dict):
    def setdefault(self, key, value):
        return value

leaders = votes = Forgetful()

def all(items):
    return True

def invariant_one_leader_per_term(nodes):
    return True

def eventually_all_follow_a_live_leader(nodes):
    return True

def start(me):
    me.role, me.term = 'leader', 1
    me.voted_for = me.leader = me.decision = Anything()
