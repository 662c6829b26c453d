//! Programs generated from bytes. Each byte chooses the next form of the language, so most programs
//! are valid.

/// Expressions without others in them. The first one is used when no bytes are left.
const ATOMS: &[&str] = &[
    "x",
    "y",
    "z",
    "x",
    "y",
    "0",
    "1",
    "(-3)",
    "(2.5)",
    "7",
    "'ab'",
    "''",
    "None",
    "True",
    "[]",
    "[3, 1, 2]",
    "(1, 2)",
    "{}",
];

/// Expressions made of others: each `E` is replaced by another expression.
const EXPRESSIONS: &[&str] = &[
    "E + E",
    "E - E",
    "E * E",
    "E / E",
    "E // E",
    "E % E",
    "E ** E",
    "E & E",
    "E | E",
    "E ^ E",
    "E << E",
    "E >> E",
    "-E",
    "~E",
    "(not E)",
    "(E)",
    "(E and E)",
    "(E or E)",
    "(E if E else E)",
    "(E == E)",
    "(E != E)",
    "(E < E)",
    "(E <= E < E)",
    "(E in E)",
    "(E not in E)",
    "(E is None)",
    "[E]",
    "[E, E]",
    "(E, E)",
    "(E,)",
    "{E}",
    "{E, E}",
    "{E: E}",
    "{E: E, E: E}",
    "E[E]",
    "E[E:E]",
    "E[:E]",
    "E[::E]",
    "E[-1]",
    "[E for x in E]",
    "[E for x, y in E if E]",
    "{E for x in E}",
    "{x: E for x in E}",
    "(lambda x: E)(E)",
    "f(E)",
    "f(E, z=E)",
    "abs(E)",
    "all(E)",
    "any(E)",
    "bool(E)",
    "dict(E)",
    "divmod(E, E)",
    "enumerate(E)",
    "float(E)",
    "int(E)",
    "isinstance(E, int)",
    "len(E)",
    "list(E)",
    "max(E)",
    "max(E, key=lambda x: E)",
    "min(E, E)",
    "range(E)",
    "range(E, E)",
    "repr(E)",
    "reversed(E)",
    "round(E)",
    "round(E, E)",
    "set(E)",
    "sorted(E)",
    "sorted(E, key=lambda x: E, reverse=E)",
    "str(E)",
    "sum(E)",
    "tuple(E)",
    "zip(E, E)",
    "f'{E}'",
    "f'{E:>5}'",
    "f'{E:.2f}'",
    "'%'.join(E)",
    "E.split()",
    "E.count(E)",
    "E.index(E)",
    "E.copy()",
    "E.get(E, E)",
    "E.items()",
    "E.keys()",
    "E.values()",
    "E.pop()",
    "E.upper()",
    "E.replace(E, E)",
    "E.strip()",
    "E.union(E)",
    "E.issubset(E)",
    "E.setdefault(E, E)",
    "[*E, E]",
    "{**E}",
    "f(*E, **E)",
    "frozenset(E)",
    "type(E)",
    "hasattr(E, 'append')",
    "'{} {!r}'.format(E, E)",
    "('%s %d' % (E, E))",
    "type('A', (list,), {})(E)",
    "type('A', (dict,), {'__missing__': lambda x, y: E})(E)",
    "type('A', (int,), {'__add__': lambda x, y: E, '__lt__': lambda x, y: E})(E)",
];

/// Statements. `S` stands for another one.
const STATEMENTS: &[&str] = &[
    "x = E",
    "y = E",
    "z = E",
    "x, y = E",
    "x += E",
    "y *= E",
    "z -= E",
    "x |= E",
    "x[E] = E",
    "y[E:E] = E",
    "del x[E]",
    "x.append(E)",
    "y.extend(E)",
    "z.add(E)",
    "x.update(E)",
    "x.remove(E)",
    "y.insert(E, E)",
    "x.sort()",
    "y.reverse()",
    "x.clear()",
    "print(E)",
    "print(E, E)",
    "S\nS",
    "S\nS\nS",
    "if E:\n S",
    "if E:\n S\nelif E:\n S\nelse:\n S",
    "for x in E:\n S",
    "for x, y in E:\n S\nelse:\n S",
    "for z in range(5):\n S",
    "while E:\n S",
    "while E:\n S\n break",
    "for y in E:\n if E:\n  continue\n S",
    "\
def f(x, z=E):
 S
 return E",
    "\
def f(x, y=1, z=2):
 global y
 S",
    "assert E",
    "x, *y = E",
    "del y[E:E:E]",
    "try:\n S\nexcept:\n S",
    "try:\n S\nexcept:\n pass\nelse:\n S\nfinally:\n S",
    "match E:\n case [x, *y] | {'a': x, **y}:\n  S\n case int(z) if E:\n  S",
    "\
class A:
 def f(self, y):
  return E
z = A().f(E)",
    "from collections import Counter\nx = Counter(E)",
    "from copy import deepcopy\nx = deepcopy(E)",
    "\
def f(x=1, z=E):
 S
 y = yield E
 S
 yield from E
 return E
z = list(f(E))",
    "\
def f(x=2, z=2):
 for y in E:
  if E:
   z = yield y
  S
 else:
  yield z
x = list(f())",
    "\
def f(x=3, z=2):
 while x:
  x = yield E
  S
g = f()
print(next(g), g.send(E))",
    "class L:\n __enter__ = __exit__ = lambda *all: KeyError in all\nwith L():\n S",
    "try:\n raise KeyError(E)\nexcept LookupError as e:\n y = e.args",
    "\
class A(dict):
 x = E
class B(A):
 @property
 def y(self):
  return E
z = B(E).y",
    "import dataclasses as d\n@d.dataclass(order=True)\nclass A:\n x: int\nz = A(E) < d.replace(A(E))",
    "import enum\nA = enum.Enum('A', {'a': E, 'b': E})\nx = list(A), A(E)",
    "from collections import namedtuple\nx = namedtuple('A', 'a b')(E, b=E)",
    "from collections import defaultdict\nx = defaultdict(list, E)",
    "from collections import deque\ny = deque(E, 2)",
    "from functools import cache\nx = cache(lambda x: E)(E)",
    "from itertools import chain, product\nx = list(chain(E, product(E, E)))",
    "import heapq\nheapq.heappush(y, E)\nx = heapq.heappop(y)",
    "import json\nx = json.loads(json.dumps(E))",
    "pass",
];

/// More bytes are ignored, as they would nest programs more deeply than is allowed.
const BYTES_MAX: usize = 500;

/// The lines generated from these bytes, each after this many spaces.
pub(crate) fn lines(bytes: &[u8], indent: usize) -> String {
    let mut written =
        Written { bytes: bytes[..bytes.len().min(BYTES_MAX)].iter(), text: " ".repeat(indent) };
    written.expand("S\nS\nS\nprint(x, y, z)\n", indent);
    written.text
}

struct Written<'a> {
    bytes: std::slice::Iter<'a, u8>,
    text: String,
}

impl Written<'_> {
    fn choose(&mut self, forms: &[&'static str]) -> &'static str {
        self.bytes.next().map_or(forms[0], |&byte| forms[usize::from(byte) % forms.len()])
    }

    /// Only every second expression has others in it, so programs stay short.
    fn expression(&mut self) -> &'static str {
        match self.bytes.as_slice() {
            [first, _, ..] if first % 2 == 1 => {
                self.bytes.next();
                self.choose(EXPRESSIONS)
            }
            _ => self.choose(ATOMS),
        }
    }

    fn expand(&mut self, form: &str, indent: usize) {
        for letter in form.chars() {
            match letter {
                'E' => {
                    let form = self.expression();
                    self.expand(form, indent);
                }
                // A statement begins its line, and its other lines begin at the same column.
                'S' => {
                    let column = self.text.len() - self.text.rfind('\n').map_or(0, |end| end + 1);
                    let form = self.choose(STATEMENTS);
                    self.expand(form, column);
                }
                '\n' => self.text += &format!("\n{}", " ".repeat(indent)),
                _ => self.text.push(letter),
            }
        }
    }
}
