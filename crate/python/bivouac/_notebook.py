"""Shows a run in a notebook: as a picture, which the saved notebook keeps, and as the page."""

from base64 import b64encode
from html import escape
from uuid import uuid4

from IPython import get_ipython
from IPython.display import display
from ipywidgets import HTML

from ._command import PAGE
from ._picture import picture

_VERDICTS_MAX = 3


def _frame(scenario):
    """The page with this run. A notebook has no address for it, so the iframe contains it."""
    return (
        f'<iframe name="?controls=basic#{escape(scenario)}" title="Bivouac" width="720" '
        'height="480" sandbox="allow-scripts" style="max-width: 100%; border: 0" '
        f'srcdoc="{escape(PAGE.read_text(encoding="utf-8"))}"></iframe>'
    )


def _verdicts(verdict):
    """The verdicts in one line. Of many, those that held are only counted."""
    told = [f"{name} {word}" for name, word in verdict.items()]
    if len(told) <= _VERDICTS_MAX:
        return ", ".join(told)
    others = [text for text in told if not text.endswith(" held")]
    return ", ".join([*others, f"{len(told) - len(others)} of {len(told)} properties held"])


def _has_reader():
    """Whether a person runs this cell. nbconvert and other batch tools allow no input."""
    kernel = getattr(get_ipython(), "kernel", None)
    if kernel is None:
        return False
    request = kernel.get_parent() if hasattr(kernel, "get_parent") else {}
    return request.get("content", {}).get("allow_stdin", True)


def show(run):
    """Shows a picture of the run's end, and a widget, which hides the picture while it works.

    They are two outputs. Of a single one, Jupyter would show the widget even without a kernel. The
    page is in a widget because a notebook does not save the state of widgets unless it is asked to.
    Batch tools do save it, so they get only the picture.
    """
    verdicts = _verdicts(run.verdict)
    heading = "The run has an error" if run.error else verdicts.capitalize()
    svg = picture(run, heading)
    # A notebook that is not trusted shows no SVG, but it shows an img element.
    source = f"data:image/svg+xml;base64,{b64encode(svg.encode()).decode()}"
    name = f"bivouac-{uuid4().hex}"
    image = f'<img class="{name}" alt="{heading}" src="{source}">'
    display({"text/html": image, "image/svg+xml": svg, "text/plain": repr(run)}, raw=True)
    if not _has_reader():
        return
    widget = HTML(f"<style>img.{name} {{ display: none }}</style>{_frame(run.scenario)}")
    view = {"version_major": 2, "version_minor": 0, "model_id": widget.model_id}
    text = "Run the cell to play this run."
    display({"application/vnd.jupyter.widget-view+json": view, "text/plain": text}, raw=True)
