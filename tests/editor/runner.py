"""Run a script's test_* functions in the order of their definitions.

    with Site() as site:
        run_tests(site=site, user=site.sign_in("amina"))

Each function receives the arguments that its parameters name.  TEST_FUNCTION is a regular expression that selects
functions by name.

A setup is a context manager function that yields a dictionary of further arguments, or nothing.  It also receives the
arguments that it names.  Consecutive tests with the same setup share one instance, unless it is `fresh`.
"""
import contextlib
import inspect
import itertools
import os
import re
import sys
from collections.abc import Callable
from typing import Any

Test = Callable[..., Any]
Setup = Callable[..., contextlib.AbstractContextManager[Any]]

_setups: dict[Test, tuple[Setup, bool]] = {}
_prerequisites: dict[Test, tuple[Test, ...]] = {}
_producers: dict[Test, dict[str, Test]] = {}


def no_setup() -> contextlib.AbstractContextManager[None]:
    return contextlib.nullcontext()


def using(setup: Setup, *, fresh: bool = False) -> Callable[[Test], Test]:
    """Give a test another setup than that of run_tests()."""
    def register(test: Test) -> Test:
        _setups[test] = setup, fresh
        return test
    return register


def needs(*earlier: Test, **producers: Test) -> Callable[[Test], Test]:
    """Selecting the test also runs these earlier tests.  With NAME=TEST, the result of TEST is the argument NAME."""
    def register(test: Test) -> Test:
        _prerequisites[test], _producers[test] = (*earlier, *producers.values()), producers
        return test
    return register


def _call(function: Callable[..., Any], arguments: dict[str, Any]) -> Any:
    return function(**{name: arguments[name] for name in inspect.signature(function).parameters if name in arguments})


def _select(tests: list[Test], in_order: bool) -> list[Test]:
    pattern = os.environ.get("TEST_FUNCTION", "")
    selected = {test for test in tests if re.search(pattern, test.__name__)}
    if not selected:
        sys.exit(f'no test function matches "{pattern}"; choose from: {" ".join(test.__name__ for test in tests)}')
    for index, test in reversed(list(enumerate(tests))):
        if test in selected:
            selected.update(tests[:index] if in_order else _prerequisites.get(test, ()))
    return [test for test in tests if test in selected]


def run_tests(setup: Setup = no_setup, *, fresh: bool = False, in_order: bool = False, **arguments: Any) -> None:
    """With `in_order`, the tests are the steps of one scenario: selecting a test also runs all earlier ones."""
    tests = [value for name, value in vars(sys.modules["__main__"]).items()
             if name.startswith("test_") and inspect.isfunction(value) and value.__module__ == "__main__"]
    results: dict[Test, Any] = {}

    def instance_of(test: Test) -> tuple[Setup, Test | None]:
        function, is_fresh = _setups.get(test, (setup, fresh))
        return function, test if is_fresh else None

    for (function, _), group in itertools.groupby(_select(tests, in_order), instance_of):
        with _call(function, arguments) as more:
            for test in group:
                print(test.__name__, flush=True)
                produced = {name: results[producer] for name, producer in _producers.get(test, {}).items()}
                results[test] = _call(test, {**arguments, **(more or {}), **produced})
