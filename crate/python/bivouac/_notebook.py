"""Displays a run in a notebook: as a text summary, which is saved, and as the playable page."""

from html import escape
from textwrap import shorten
from uuid import uuid4

from IPython import get_ipython
from IPython.display import display
from ipywidgets import HTML

from ._command import PAGE

_VERDICTS_MAX = 3
_SCENARIO_LENGTH_MAX = 160


def _iframe(scenario):
    """An iframe that plays `scenario`. It embeds the page, which has no URL in a notebook."""
    return (
        f'<iframe name="?controls=basic#{escape(scenario)}" title="Bivouac" width="720" '
        'height="480" sandbox="allow-scripts" style="max-width: 100%; border: 0" '
        f'srcdoc="{escape(PAGE.read_text(encoding="utf-8"))}"></iframe>'
    )


def _format_verdicts(verdict):
    """Formats the verdicts in one line. If there are many, those that held are only counted."""
    phrases = [f"{name} {word}" for name, word in verdict.items()]
    if len(phrases) <= _VERDICTS_MAX:
        return ", ".join(phrases)
    others = [text for text in phrases if not text.endswith(" held")]
    return ", ".join([*others, f"{len(phrases) - len(others)} of {len(phrases)} properties held"])


def _is_interactive():
    """Whether a person runs this cell, as opposed to a batch tool such as nbconvert."""
    kernel = getattr(get_ipython(), "kernel", None)
    if kernel is None:
        return False
    request = kernel.get_parent() if hasattr(kernel, "get_parent") else {}
    return request.get("content", {}).get("allow_stdin", True)


def _summary(run):
    """The lines that describe a run without JavaScript."""
    outcome = (
        f"The run has an error: {run.error}"
        if run.error
        else f"Verdicts: {_format_verdicts(run.verdict)}."
    )
    counts = f"Messages sent: {run.messages:,}. Simulated time: {run.duration_ms:,.12g} ms."
    return [shorten(run.scenario.replace("&", " "), _SCENARIO_LENGTH_MAX), outcome, counts]


def show(run):
    """Displays a text summary of the run, and a widget with the page that hides the summary.

    These are two separate outputs, because given a single one, Jupyter would show the widget even
    without a kernel. The page is in a widget because notebooks do not save widget state by default,
    which keeps the file small. Batch tools do save it, so they get only the summary.
    """
    lines = _summary(run)
    name = f"bivouac-{uuid4().hex}"
    paragraph = f'<p class="{name}">{"<br>".join(map(escape, lines))}</p>'
    display({"text/html": paragraph, "text/plain": "\n".join(lines)}, raw=True)
    if not _is_interactive():
        return
    widget = HTML(f"<style>p.{name} {{ display: none }}</style>{_iframe(run.scenario)}")
    view = {"version_major": 2, "version_minor": 0, "model_id": widget.model_id}
    text = "Run the cell to play this run."
    display({"application/vnd.jupyter.widget-view+json": view, "text/plain": text}, raw=True)
