# The functions that precede every mapping.  docs/reference/mappings.md describes them.  Those that read a
# record accept values of any type, since portals do not keep to their schemas.

# libjq cannot call a function of its host.  `debug` passes it a request and `input` returns the
# result: see filter.c.
def convert($name): [$name, .] | debug | input;
def base: null | convert("base");
def below: convert("below");
def scalar: convert("scalar");
def integer: convert("integer");

# A function that the mapping does not define halts the program.
def records: halt;
def record: halt;
def fields: halt;
def next: halt;
def total: halt;

# A listing depends on its record only: no environment, files, clock or other input.
def _unavailable($name): error("\($name) is not available in a mapping");
def env: _unavailable("env");
def input: _unavailable("input");
def inputs: _unavailable("inputs");
def input_filename: _unavailable("input_filename");
def input_line_number: _unavailable("input_line_number");
def modulemeta: _unavailable("modulemeta");
def get_search_list: _unavailable("get_search_list");
def get_prog_origin: _unavailable("get_prog_origin");
def get_jq_origin: _unavailable("get_jq_origin");
def now: _unavailable("now");
def localtime: _unavailable("localtime");
def strflocaltime($format): _unavailable("strflocaltime");
def halt: _unavailable("halt");
def halt_error: _unavailable("halt_error");
def halt_error($status): _unavailable("halt_error");
def debug: .;
def stderr: .;

def when(condition; f): if condition then f else . end;

def member($name): if type == "object" and has($name) then .[$name] else empty end;
def children: if type == "array" then .[] elif type == "object" then .[keys[]] else empty end;
def first_child: [children][:1][];
def items: if type == "array" then .[] else values end;

# Not with `index`, which leaks memory in jq 1.6.
def position(condition): [keys[] as $i | select(.[$i] | condition) | $i][0];
def leading(condition): .[:position(condition | not)];

def _at($names):
  if $names == [] then .
  else if type == "array" then .[0] else . end | member($names[0]) | _at($names[1:])
  end;
def at($path): _at($path / ".");
def text($path): (at($path) | strings) // "";
def first_text(paths): [text(paths) | select(. != "")][0] // "";

def after($prefix): select(startswith($prefix)) | ltrimstr($prefix);
def join_texts($separator): map(select(. != "")) | join($separator);
def cut($bytes):
  if utf8bytelength <= $bytes then . else .[:$bytes] | until(utf8bytelength <= $bytes; .[:-1]) end;

def default($name; f):
  if has($name) then . else [first(f)] as $found | when($found != []; .[$name] = $found[0]) end;
def set_list($name; f): [f] as $list | when($list != []; .[$name] = $list);
def set_text($name; $text): when($text != ""; .[$name] = $text);
def unwrap($name): when(.[$name] | type == "object"; del(.[$name]) + .[$name]);

null as $ENV |
