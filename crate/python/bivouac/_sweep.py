"""Many runs as a table, on this machine or with an executor."""

import io
import json
import tempfile
from collections.abc import Mapping
from concurrent.futures import Executor, as_completed
from pathlib import Path

import pandas
import pyarrow.json

from ._command import call, describe, progress_bar
from ._settings import is_list, options, text, words

# A shard with this number has no runs.
_NO_SHARD = 2**63


def sweep(
    scenario=None,
    /,
    *,
    vary=None,
    seeds=100,
    each="cell",
    threads=None,
    executor: Executor | None = None,
    tasks=None,
    progress=True,
    **settings,
) -> pandas.DataFrame:
    """Runs a grid of scenarios with many seeds.

    `vary` names keys and their values: {"n": range(4, 17), "loss": [0, 0.05]}. Keys that vary
    together are a tuple: {("n", "t"): [(4, 1), (7, 2)]}. There is a row for each cell of the grid,
    or with each="run" one for each run.

    Without an `executor`, all cores of this machine work, or so many `threads`. An executor gets 64
    or so many `tasks`, each for one core. Its workers need this package, but no shared files.
    """
    if (tasks if executor is None else threads) is not None:
        raise TypeError("threads is allowed only without an executor, and tasks only with one")
    axes = _axes({} if vary is None else vary)
    grid = [*options(seeds=seeds), "--each", each, *map(_vary, axes)]
    given = words(scenario, settings)
    form = ["--format", "json" if each == "run" else "csv"]
    if executor is None:
        answer = call("sweep", *given, *grid, *options(threads=threads), *form, progress=progress)
    else:
        if tasks is not None and tasks not in range(1, 100_001):
            raise ValueError(f"tasks: got {tasks!r}; allowed is a whole number from 1 to 100000")
        with tempfile.TemporaryDirectory() as folder:
            shards = _write_shards(executor, given, grid, int(tasks or 64), Path(folder), progress)
            answer = call("merge", *shards, *form)
    output, columns = answer.warn().output, {key: it for axis in axes for key, it in axis.items()}
    table = _read_runs(output) if each == "run" else _read_cells(output, columns)
    for key, values in columns.items():
        # Shares and paths are shown as they were given.
        labels = {text(key, value): value for value in values if not is_list(value)}
        if key in table and labels and not any(label.isdecimal() for label in labels):
            table[key] = table[key].astype(object).map(lambda it, by=labels: by.get(it, it))
    return table


def _axes(vary):
    """For each axis, the values of each of its keys."""
    if not isinstance(vary, Mapping):
        raise TypeError(f"vary: got a {type(vary).__name__}; allowed is a dict of keys and values")
    axes = []
    for keys, values in vary.items():
        values = list(values) if is_list(values) else [values]
        if isinstance(keys, str):
            axes.append({keys: values})
        elif values and all(is_list(row) and len(row) == len(keys) for row in values):
            axes.append(dict(zip(keys, zip(*values, strict=True), strict=True)))
        else:
            raise ValueError(f"vary: got {values} for {keys}; allowed are tuples of that length")
    return axes


def _vary(axis):
    """The option of the command. There, hyphens separate the keys and the values of a cell."""
    hyphen = "%2D" if len(axis) > 1 else "-"
    texts = [[text(key, it).replace("-", hyphen) for it in row] for key, row in axis.items()]
    cells = "".join("-".join(cell) + "," for cell in zip(*texts, strict=True))
    return f"--vary={'-'.join(axis)}={cells}"


def _shard(arguments, part, parts):
    """The task of a worker."""
    return call("sweep", *arguments, "--shard", f"{part}/{parts}", "--threads", 1)


def _write_shards(executor, given, grid, tasks, folder, progress):
    """Lets an executor compute all shards, and returns their files."""
    if not isinstance(executor, Executor):
        allowed = "a concurrent.futures.Executor, such as client.get_executor() of Dask"
        raise TypeError(f"executor: got {executor!r}; allowed is {allowed}")
    # This reports errors and warnings once. Its header has the text of a program's file.
    header = json.loads(_shard([*given, *grid], _NO_SHARD, _NO_SHARD).warn().output)
    arguments = [header["sweep"]["scenario"], *grid]
    files = [folder / str(part) for part in range(1, tasks + 1)]
    pending = {executor.submit(_shard, arguments, file.name, tasks): file for file in files}
    try:
        with progress_bar(progress, tasks) as bar:
            for future in as_completed(pending):
                pending.pop(future).write_bytes(future.result().output)
                bar.update()
    finally:
        for future in pending:
            future.cancel()
    return files


def _read_cells(csv, keys):
    # The ids 0.1 and 0.10 are different texts, not the same number.
    as_text = dict.fromkeys(keys, str)
    table = pandas.read_csv(io.BytesIO(csv), dtype=as_text).fillna(dict.fromkeys(as_text, ""))
    numbers = [key for key in as_text if table[key].str.isdecimal().all()]
    return table.assign(**{key: pandas.to_numeric(table[key]) for key in numbers})


def _read_runs(lines):
    """JSON lines as a DataFrame, with the types that `describe` names. Texts are categorical."""
    described = {column["name"]: column for column in describe()["columns"]["run"]}
    types, categories = {}, {}
    for name, value in json.loads(io.BytesIO(lines).readline()).items():
        # A key that varies has numbers in all rows, or texts in all rows.
        column = described.get(name, {"type": "int64" if isinstance(value, int) else "string"})
        types[name] = column["type"].replace("dictionary of strings", "string")
        if types[name] == "string":
            categories[name] = column.get("words")
    options = pyarrow.json.ParseOptions(explicit_schema=pyarrow.schema(types))
    table = pyarrow.json.read_json(io.BytesIO(lines), parse_options=options)
    frame = table.to_pandas(strings_to_categorical=True)
    fixed = {
        name: frame[name].cat.set_categories(words) for name, words in categories.items() if words
    }
    return frame.assign(**fixed)
