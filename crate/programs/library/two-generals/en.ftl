about-two-generals = Two generals
    .summary = The commander sends its order. Then the two generals confirm each message with a
        receipt, one in each [round]. A general retreats if a message for it is missing.
    .guarantee-1 = [agreement:Agreement]: Both generals decide the same.
    .assumption-1 = Both are loyal, and every message arrives within its round. If the last one is
        lost, one general can attack alone. No number of receipts prevents that.

example-two-generals-fails = Two generals
    .text = Both are loyal, but the last receipt is lost. Its sender cannot know that, and attacks
        alone.
