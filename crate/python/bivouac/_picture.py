"""The end of a run as a picture, for notebooks that are shown without JavaScript."""

from html import escape
from textwrap import shorten

_COLOURS = {
    "a": "#b4500a",
    "r": "#1d5c9e",
    "b": "#1d5c9e",
    "c": "#0c7a4d",
    "d": "#96358a",
    "e": "#6b5b00",
    "f": "#46424f",
    "g": "#077587",
    "h": "#7d4a2e",
}
_COLUMNS = 10
_NODES_MAX = 100
_CELL = 64
_LINE = 20
_LINES_MAX = 20
_LINE_LENGTH_MAX = 105


def _node(node, decision):
    row, column = divmod(node["id"], _COLUMNS)
    colour = _COLOURS.get(decision, "#5d566e")
    fill, ink, role = (colour, "white", "") if node["correct"] else ("none", colour, ": faulty")
    return (
        f'<g transform="translate({42 + column * _CELL} {84 + row * _CELL})" text-anchor="middle">'
        f'<circle r="18" fill="{fill}" stroke="{colour}" stroke-width="2"/>'
        f'<text y="5" fill="{ink}" font-weight="bold">{(decision or "–").upper()}</text>'
        f'<text y="34" font-size="12">{node["id"]}{role}</text></g>'
    )


def _last_states(states):
    """The caption, the elements and the height of a picture with a line for each node."""
    last = states.drop_duplicates("node", keep="last").set_index("node").sort_index()
    lines = []
    for node, row in last.drop(columns="ms").head(_LINES_MAX).astype(object).iterrows():
        fields = sorted((f"{name} = {value}" for name, value in row.dropna().items()), key=len)
        text = escape(shorten(f"Node {node}: {', '.join(fields)}", _LINE_LENGTH_MAX))
        lines.append(f'<text x="22" y="{76 + len(lines) * _LINE}" font-size="12">{text}</text>')
    caption = "The last state of each node"
    if len(last) > _LINES_MAX:
        caption += f" (the first {_LINES_MAX} of {len(last)})"
    return caption, lines, 76 + len(lines) * _LINE


def _decisions(report):
    """The same for what each node decided; where there are payments, about the first one."""
    decisions, caption = report["decisions"], "What each node decided"
    if report.get("payments"):
        first = report["payments"][0]
        decisions, caption = first["decisions"], f"Each node's version of payment {first['id']}"
    elif "order" in report:
        caption = "What each general decided: attack (A) or retreat (R). General 0 is the commander"
    if len(decisions) > _NODES_MAX:
        caption += f" (the first {_NODES_MAX} of {len(decisions)})"
    nodes = list(map(_node, report["nodes"], decisions[:_NODES_MAX]))
    return caption, nodes, 132 + (len(nodes) - 1) // _COLUMNS * _CELL


def picture(run, heading):
    """An SVG of the decisions. A program without decisions, such as Raft, shows its states."""
    is_program = "output" in run.report
    has_decisions = any(decision is not None for decision in run.decisions)
    shows_states = is_program and not has_decisions and not run.states.empty
    caption, nodes, height = _last_states(run.states) if shows_states else _decisions(run.report)
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" width="720" height="{height}" fill="#211c30" '
        'font-family="sans-serif" font-size="14"><rect width="100%" height="100%" fill="#faf7f1"/>'
        f'<text x="22" y="28" font-weight="bold">{escape(heading)}</text>'
        f'<text x="22" y="48" font-size="12">{escape(caption)}.</text>{"".join(nodes)}</svg>'
    )
