"""Exceptions and warnings."""
import inspect
import warnings
from collections.abc import Mapping
from types import MappingProxyType
from typing import Any


class Error(Exception):
    """The base class of this package's exceptions."""

    _status = 0  # of the HTTP response that caused it
    _is_outage = False  # the server could not be reached, did not answer in time, or is not serving the catalogue
    _is_lag = False  # the node has older data than the client remembers
    _is_hole = False  # the node lacks the text of a current listing


class VerificationError(Error):
    """A signature, proof or digest is wrong, or signed data is malformed."""


class NotFoundError(Error):
    """The member, dataset or file does not exist, or was withdrawn."""


class AccessError(Error):
    """The data is restricted, hidden or at a private address, or a token does not permit the request."""


class DownloadError(Error):
    """A request failed, or its response is unusable."""


class PublishError(Error):
    """The editor or node refused a file. `report` is its JSON response, and `status` the HTTP status."""

    status = 0
    report: Mapping[str, Any] = MappingProxyType({})


class VerificationWarning(UserWarning):
    """The result is usable, but a check was not possible."""


def outage(error: Error) -> Error:
    """Mark an error as one after which another site may be tried."""
    error._is_outage = True
    return error


def require(condition: object, problem: str) -> None:
    if not condition:
        raise VerificationError(problem)


def require_current(condition: object, problem: str) -> None:
    """Like require(), for the only failure of verification after which another site may be tried."""
    if not condition:
        error = VerificationError(f"{problem}; try again later or use another node")
        error._is_lag = True
        raise error


def warn(message: str, category: type[Warning] = VerificationWarning) -> None:
    """Issue a warning that points at the user's code."""
    level, frame = 1, inspect.currentframe()
    while frame is not None and frame.f_globals.get("__package__") == __package__:
        level, frame = level + 1, frame.f_back
    warnings.warn(message, category, stacklevel=level)
