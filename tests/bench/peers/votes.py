"""A program for Bivouac: one node counts votes that it sends to itself."""


class Tally:
    def __init__(self):
        self.voters = {}

    def add(self, choice, voter):
        self.voters.setdefault(choice, set()).add(voter)
        return max(self.voters, key=lambda one: len(self.voters[one]))


def start(me):
    me.tallies, me.log = {}, []
    me.send(0, kind="vote", number=0)


def receive(me, message):
    ballot, voter = divmod(message.number, 7)
    if ballot not in me.tallies:
        me.tallies = {ballot: Tally()}
    leader = me.tallies[ballot].add("abc"[message.number * voter % 3], voter)
    me.log = [entry for entry in me.log if entry[0] > ballot - 2] + [(ballot, leader)]
    if message.kind == "vote" and message.number < 100_000:
        me.send(0, kind="vote", number=message.number + 1)
    else:
        print("".join(choice for _, choice in me.log))
