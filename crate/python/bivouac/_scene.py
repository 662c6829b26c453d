"""A run that plays in a notebook."""

from base64 import b64encode
from functools import cache
from html import escape
from pathlib import Path
from uuid import uuid4

import anywidget
import traitlets
from IPython.display import display

from ._command import BivouacError
from ._picture import picture
from ._run import ProgramError, run
from ._settings import ScenarioText

_PARTS = Path(__file__).parent / "pkg"


@cache
def _page():
    return (_PARTS / "embed.html").read_text(encoding="utf-8")


def _report(scenario):
    """A run can be watched up to the error of its program."""
    try:
        return run(scenario).report
    except ProgramError as error:
        return error.report


class Scene(anywidget.AnyWidget):
    """Plays a scenario, or the run of a result, with the controls of the page.

    `scenario`, `t` (the moment, in ticks), `selection` (the id of a node, or None) and `playing`
    follow what the reader does, and can be set. The other settings hold for scenes that are shown
    later; docs/embedding.md explains their values.
    """

    _esm = _PARTS / "notebook.js"

    scenario = traitlets.Unicode().tag(sync=True)
    t = traitlets.Int(0).tag(sync=True)
    selection = traitlets.Int(None, allow_none=True).tag(sync=True)
    playing = traitlets.Bool(False).tag(sync=True)
    controls = traitlets.Enum(["full", "basic", "none"], "basic").tag(sync=True)
    view = traitlets.Unicode("stage").tag(sync=True)
    theme = traitlets.Enum(["auto", "light", "dark", "contrast", "projector"], "auto").tag(
        sync=True
    )
    lang = traitlets.Unicode(None, allow_none=True).tag(sync=True)
    width = traitlets.Int(720).tag(sync=True)
    height = traitlets.Int(480).tag(sync=True)
    _picture_class = traitlets.Unicode().tag(sync=True)

    def __init__(self, scenario, **settings):
        known = [name for name in Scene.class_traits(sync=True) if not name.startswith("_")]
        if unknown := [name for name in settings if name not in known]:
            raise TypeError(
                f"a scene has no setting {unknown[0]}; allowed are {', '.join(known)}. "
                "The settings of a run go into Scene(run(alg='om', n=4))"
            )
        if not isinstance(scenario, str):
            scenario = _report(scenario)["scenario"]
        super().__init__(scenario=scenario, _picture_class=f"bivouac-{uuid4().hex}", **settings)
        self.on_msg(self._answer)

    @traitlets.validate("scenario")
    def _checked(self, proposal):
        # The command accepts more than a frame: whole links, files, and texts without a version.
        return ScenarioText(_report(proposal.value)["scenario"])

    @traitlets.validate("selection")
    def _checked_selection(self, proposal):
        node = proposal.value
        if node is not None and not 0 <= node < (count := len(_report(self.scenario)["nodes"])):
            raise BivouacError(
                f"selection: got {node}; allowed is None or a node from 0 to {count - 1}"
            )
        return node

    @property
    def result(self):
        """The run that is shown: its verdict, decisions and trace."""
        return run(self.scenario)

    def _answer(self, _widget, message, _buffers):
        if message == "page":
            self.send({"page": _page()})

    def __repr__(self):
        return f"Scene({self.scenario!r})"

    def _ipython_display_(self):
        """Shows a picture of the run's end, and the widget, which hides the picture while it works.

        They are two outputs. Of a single one, Jupyter would show the widget even without a kernel.
        """
        report = _report(self.scenario)
        verdicts = [f"{name} {word}" for name, word in (report["verdict"] or {}).items()]
        words = ", ".join(verdicts).capitalize() or "No verdict: the program fails"
        svg = picture(report, words)
        # A notebook that is not trusted shows no SVG, but it shows an img element.
        source = f"data:image/svg+xml;base64,{b64encode(svg.encode()).decode()}"
        image = f'<img class="{self._picture_class}" alt="{escape(words)}" src="{source}">'
        display({"text/html": image, "image/svg+xml": svg, "text/plain": words}, raw=True)
        data, metadata = self._repr_mimebundle_()
        display(data, metadata=metadata, raw=True)
