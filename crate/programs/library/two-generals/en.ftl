about-two-generals = Two generals
    .summary = The commander sends an order. The two generals then take turns to acknowledge each
        other’s messages, with one receipt per [round]. A general retreats if an expected message
        does not arrive.
    .guarantee-1 = [agreement:Agreement]: Both generals make the same decision.
    .assumption-1 = Both generals are loyal, and every message arrives within its round. If the last
        message is lost, one general may attack alone, no matter how many receipts they exchange.

example-two-generals-fails = Two generals
    .text = Both generals are loyal, but the last receipt is lost. Its sender cannot know this and
        attacks alone.
