"""`sweep`: many runs as a table, computed on this machine or with an executor."""

import contextlib
import io
import json
import os
import re
import tempfile
from collections.abc import Mapping
from concurrent.futures import Executor, as_completed
from pathlib import Path

import pandas
import pyarrow.json

from ._command import call, describe, not_allowed, progress_bar, warn
from ._network import Network
from ._settings import is_edge_map, is_graph, options, text, words
from ._source import is_program_file
from ._values import is_list

# A range in the syntax of `--vary`, such as "4..16" or "10ms..1s:10ms".
RANGE = re.compile(r"[\d.]+[a-z% ]*\.\.[\d.a-z%: ]+")


def sweep(
    scenario=None,
    /,
    *,
    vary=None,
    seeds=None,
    duration=False,
    threads=None,
    executor: Executor | None = None,
    tasks=None,
    progress=True,
    **settings,
) -> pandas.DataFrame:
    """Runs a grid of scenarios with `seeds` seeds each, and returns a DataFrame of the runs.

    `vary` maps keys to their values, as in {"n": range(4, 17), "loss": [0, 0.05]}, and every
    combination is run. Keys that vary together form a tuple, as in {("n", "t"): [(4, 1), (7, 2)]}.
    A text such as "10ms..1s:10ms" is a range with a step. The default of `seeds` is 100, or the
    number in a link to a chart.

    The table has one row per run, with the varied keys, the seed, the verdicts and the measures.

    The algorithms om, majority and neighbours only have the column `duration_ms` with
    duration=True, which is slower.

    Without an `executor`, the sweep uses all cores of this machine, or `threads` of them. With an
    executor, it is split into `tasks` single-core tasks, 64 by default. The executor's workers need
    this package, but no shared files. Raises `BivouacError` if the settings are invalid.
    """
    if (tasks if executor is None else threads) is not None:
        raise TypeError("Use threads only without an executor, and tasks only with one.")
    axes = _axes({} if vary is None else vary)
    if is_graph("edges", settings.get("edges")):
        network = Network(settings["edges"])
        settings = network.replace_in(settings)
        axes = [
            {key: [network.by_id(key, it) for it in values] for key, values in axis.items()}
            for axis in axes
        ]
    grid = [*options(seeds=seeds), "--each=run", "--format=json", *map(_vary_option, axes)]
    grid += ["--measures=duration_ms"] * duration
    arguments = words(scenario, settings)
    if executor is None:
        answer = call("sweep", *arguments, *grid, *options(threads=threads), progress=progress)
        table = _read_runs(answer.warn().output)
    else:
        table = _sweep_with(executor, [*arguments, *grid], 64 if tasks is None else tasks, progress)
    columns = {key: values for axis in axes for key, values in axis.items()}
    for key, values in columns.items():
        # Show shares and paths as the caller gave them, or as strings if their types differ.
        scalars = [it for it in values if not (is_list(it) or is_edge_map(key, it))]
        labels = {text(key, value): value for value in scalars}
        if _is_range(values):
            with contextlib.suppress(ValueError):
                table[key] = pandas.to_numeric(table[key].astype(object))
        elif key in table and not all(label.isdecimal() for label in labels):
            column = table[key].astype(object).map(lambda it, by=labels: by.get(it, it))
            table[key] = column.astype(str) if column.dtype == object else column
    return table


def _axes(vary):
    """Converts `vary` to a list of axes, each a dict from its keys to their values."""
    if not isinstance(vary, Mapping):
        raise TypeError(not_allowed("vary", vary, "a dict that maps settings to their values"))
    axes = []
    for keys, values in vary.items():
        values = list(values) if is_list(values) else [values]
        if isinstance(keys, str):
            axes.append({keys: values})
        elif values and all(is_list(row) and len(row) == len(keys) for row in values):
            axes.append(dict(zip(keys, zip(*values, strict=True), strict=True)))
        else:
            raise ValueError(not_allowed("vary", values, f"tuples with a value for each of {keys}"))
    return [_with_graphs(axis) for axis in axes]


def _with_graphs(axis):
    """Replaces networkx graphs with their edges. If all values are graphs, `n` varies with them."""
    if not axis.get("edges"):
        return axis
    cells = [
        Network(it).settings if is_graph("edges", it) else {"edges": it} for it in axis["edges"]
    ]
    axis = {**axis, "edges": [cell["edges"] for cell in cells]}
    if all("n" in cell for cell in cells):
        axis.setdefault("n", [cell["n"] for cell in cells])
    return axis


def _is_range(values):
    return len(values) == 1 and isinstance(values[0], str) and RANGE.fullmatch(values[0])


def _vary_option(axis):
    """Formats an axis as a `--vary` option. Brackets let a value contain commas and hyphens."""
    (key, values), *others = axis.items()
    if _is_range(values) and not others:
        return f"--vary={key}={values[0]}"
    texts = [[f"[{text(key, it)}]" for it in row] for key, row in axis.items()]
    cells = ",".join("-".join(cell) for cell in zip(*texts, strict=True))
    return f"--vary={'-'.join(axis)}={cells}"


def _compute_shard(arguments, program, shard):
    """Computes one shard on a worker. `program`, if given, replaces the first argument's file."""
    with tempfile.TemporaryDirectory() as folder:
        if program is not None:
            arguments = [Path(folder) / "program.py", *arguments[1:]]
            arguments[0].write_bytes(program)
        return call("sweep", *arguments, f"--shard={shard}", "--threads=1")


def _sweep_with(executor, arguments, tasks, progress):
    """Lets an executor compute the shards of a table."""
    if not isinstance(executor, Executor):
        expected = "a concurrent.futures.Executor, such as Dask's client.get_executor()"
        raise TypeError(not_allowed("executor", executor, expected))
    if tasks not in range(1, 100_001):
        raise ValueError(not_allowed("tasks", tasks, "a whole number from 1 to 100000"))
    is_file = is_program_file(arguments[0]) and os.path.isfile(arguments[0])
    program = Path(arguments[0]).read_bytes() if is_file else None
    shards = [f"{part + 1}/{int(tasks)}" for part in range(int(tasks))]
    futures = [executor.submit(_compute_shard, arguments, program, shard) for shard in shards]
    try:
        with progress_bar(progress, tasks) as bar:
            for future in as_completed(futures):
                future.result()
                bar.update()
        answers = [future.result() for future in futures]
    finally:
        for future in futures:
            future.cancel()
    table = _read_runs(b"".join(answer.output for answer in answers))
    # Keep the notes that all shards share, which are about the settings. The others count the runs
    # of a single shard.
    notes = [note for note in answers[0].notes if all(note in it.notes for it in answers)]
    for column, what in [("refused", "were refused"), ("error", "raised an error")]:
        if column in table and table[column].any():
            notes.append(f"{table[column].sum()} of {len(table)} runs {what}")
    warn(notes)
    return table


def _read_runs(lines):
    """JSON lines as a DataFrame, with the types that `describe` names. Texts are categorical."""
    described = {column["name"]: column for column in describe()["columns"]["run"]}
    types, categories = {}, {}
    for name, value in json.loads(io.BytesIO(lines).readline()).items():
        # A key that varies has numbers in all rows, or texts in all rows.
        key = {"type": "int64" if isinstance(value, int) else "string"}
        # The keys come before the seed, and properties and a program's measures after it.
        other = {"type": "int64"} if name.startswith("measure_") else described["PROPERTY"]
        column = described.get(name, other if "seed" in types else key)
        types[name] = column["type"].replace("dictionary of strings", "string")
        if types[name] == "string":
            categories[name] = column.get("words")
    options = pyarrow.json.ParseOptions(explicit_schema=pyarrow.schema(types))
    # A line must fit into a block. Its scenario and its varied settings may each have a megabyte.
    blocks = pyarrow.json.ReadOptions(block_size=8 << 20)
    table = pyarrow.json.read_json(io.BytesIO(lines), blocks, options)
    frame = table.to_pandas(strings_to_categorical=True)
    # The CLI writes the texts of a cell only for its first run.
    of_cell = frame.columns[: frame.columns.get_loc("seed")]
    frame[of_cell] = frame[of_cell].ffill()
    categorical = {
        name: frame[name].cat.set_categories(words) for name, words in categories.items() if words
    }
    # A missing value would turn the other integers of its column into floats.
    nullable = {"int64": "Int64", "bool": "boolean"}
    incomplete = [name for name in types if types[name] in nullable and table[name].null_count]
    return frame.assign(**categorical).astype({name: nullable[types[name]] for name in incomplete})
