"""A run that plays in a notebook."""

from functools import cache
from pathlib import Path

import anywidget
import traitlets

from ._command import BivouacError, run
from ._picture import picture

_PARTS = Path(__file__).parent / "pkg"


@cache
def _page():
    return (_PARTS / "embed.html").read_text(encoding="utf-8")


class Scene(anywidget.AnyWidget):
    """Plays a scenario, with the controls of the page.

    `scenario`, `t` (the moment, in ticks), `selection` (the id of a node, or None) and `playing` follow what
    the reader does, and can be set. The other settings hold for scenes that are shown later;
    docs/embedding.md explains their values.
    """

    _esm = _PARTS / "notebook.js"

    scenario = traitlets.Unicode().tag(sync=True)
    t = traitlets.Int(0).tag(sync=True)
    selection = traitlets.Int(None, allow_none=True).tag(sync=True)
    playing = traitlets.Bool(False).tag(sync=True)
    controls = traitlets.Enum(["full", "basic", "none"], "basic").tag(sync=True)
    view = traitlets.Unicode("stage").tag(sync=True)
    theme = traitlets.Enum(["auto", "light", "dark", "contrast", "projector"], "auto").tag(sync=True)
    lang = traitlets.Unicode(None, allow_none=True).tag(sync=True)
    width = traitlets.Int(720).tag(sync=True)
    height = traitlets.Int(480).tag(sync=True)

    def __init__(self, scenario, **settings):
        super().__init__(scenario=scenario, **settings)
        self.on_msg(self._answer)

    @traitlets.validate("scenario")
    def _checked(self, proposal):
        run(proposal.value)
        return proposal.value

    @traitlets.validate("selection")
    def _checked_selection(self, proposal):
        node = proposal.value
        if node is not None and not 0 <= node < (count := len(self.result.decisions)):
            raise BivouacError(f"selection: got {node}; allowed is None or a node from 0 to {count - 1}")
        return node

    @property
    def result(self):
        """The run that is shown: its verdict, decisions and trace."""
        return run(self.scenario)

    def _answer(self, _widget, message, _buffers):
        if message == "page":
            self.send({"page": _page()})

    def _repr_mimebundle_(self, **options):
        """The widget, and for places without JavaScript a picture and the verdict in words."""
        bundle = super()._repr_mimebundle_(**options)
        result = self.result
        words = ", ".join(f"{name} {word}" for name, word in result.verdict.items())
        for data in bundle if isinstance(bundle, tuple) else (bundle,):
            if "text/plain" in data:
                data["text/plain"] = f"{self.scenario}: {words}"
                data["image/svg+xml"] = picture(result.report, words.capitalize())
        return bundle
