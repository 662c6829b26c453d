"""A handler in the style of Raft, with dictionaries as messages and fields of `me` as state."""

MESSAGES = [
    {
        "kind": ("ask", "copy", "kept")[i % 3],
        "sender": i % 5,
        "term": 1 + i // 3,
        "place": i // 3,
        "entries": [(1 + i // 3, "a")],
    }
    for i in range(6)
]


def handle(me, m):
    if m["term"] != me.term:
        me.term, me.voted = m["term"], None
    if m["kind"] == "ask":
        if me.voted in (None, m["sender"]):
            me.voted = m["sender"]
            me.votes.add(m["sender"])
        me.out = {"kind": "vote", "term": me.term}
    elif m["kind"] == "copy":
        me.log = me.log[: m["place"]] + m["entries"]
        me.out = {"kind": "kept", "term": me.term, "length": len(me.log)}
    else:
        me.kept[m["sender"]] = max(me.kept[m["sender"]], m["place"])
        me.done = sorted(me.kept)[2] + sum([1 for k in me.kept if k > 0])


def start(me):
    me.term, me.voted, me.log, me.kept, me.votes = 0, None, [], [0] * 5, set()
    me.done, me.out = 0, None
    me.wake_in(1, 1000)


def wake(me, batches):
    for i in range(300):
        handle(me, MESSAGES[i % 6])
    if batches > 1:
        me.wake_in(1, batches - 1)
    else:
        print(me.term, me.log, me.done, me.out)
