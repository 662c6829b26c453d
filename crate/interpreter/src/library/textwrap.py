# Indentation of texts.


def dedent(text):
    lines = [line if line.strip(" \t") else "" for line in text.split("\n")]
    margins = [line[: len(line) - len(line.lstrip(" \t"))] for line in lines if line]
    margin = min(margins, default="")
    while not all(one.startswith(margin) for one in margins):
        margin = margin[:-1]
    return "\n".join(line[len(margin) :] for line in lines)


def indent(text, prefix):
    if text.splitlines() != text.removesuffix("\n").split("\n") and text:
        _unsupported("textwrap.indent with other line ends")
    return "\n".join(prefix + line if line.strip() else line for line in text.split("\n"))
