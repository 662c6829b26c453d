"""Runs snippets in Python: a JSON list of programs in, a list of outputs out. Each is
{"Ok": what it prints} or {"Err": the name of its exception}."""
import contextlib
import io
import json
import sys
import types
import warnings

warnings.simplefilter('ignore')


def output(program):
    out = io.StringIO()
    module = sys.modules['program'] = types.ModuleType('program')
    try:
        with contextlib.redirect_stdout(out):
            exec(compile(program, 'snippet', 'exec'), vars(module))
    except Exception as error:
        return {'Err': type(error).__name__}
    return {'Ok': out.getvalue()}


json.dump([output(program) for program in json.load(sys.stdin.buffer)], sys.stdout)
