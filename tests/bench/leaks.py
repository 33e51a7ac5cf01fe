"""The soak's rule for leaks.

The first third of a run is the warm-up, in which caches fill and the first entries reach the end of their retention.
The rule compares the medians of the other two thirds, so a short peak does not count.  For example, a process with
40 MB in the second third may have 46 MB in the last.

Disk use cannot be constant: logs keep the hashes that their proofs need, and the charter keeps its amendments.  It may
therefore grow with the number of appended entries, but more slowly than if they were all kept.
"""
import statistics
from typing import NamedTuple

Sample = dict[tuple[str, str], float]  # one member's figures, by owner and resource
APPENDED = "logs", "appended entries"


class Allowance(NamedTuple):
    fraction: float = 0
    constant: float = 0
    per_entry: float = 0


ALLOWANCES = {"descriptors": Allowance(constant=2), "threads": Allowance(constant=1),
              "private MB": Allowance(fraction=0.1, constant=2), "disk MB": Allowance(fraction=0.05, per_entry=0.0005),
              "stored entries": Allowance(per_entry=0.25)}


def find(samples: list[Sample]) -> list[str]:
    """Describe each figure that has grown too much in a series of at least three samples."""
    third = len(samples) // 3
    before, after = ({key: statistics.median(one[key] for one in part) for key in samples[0]}
                     for part in (samples[-2 * third:-third], samples[-third:]))
    appended = after.pop(APPENDED) - before.pop(APPENDED)
    found = [] if appended > 0 else ["no entries were appended"]
    for key, figure in after.items():
        allowance = ALLOWANCES[key[1]]
        limit = before[key] * (1 + allowance.fraction) + allowance.constant + allowance.per_entry * appended
        if figure > limit:
            found.append(f"{', '.join(key)} grew from {before[key]:.1f} to {figure:.1f} (limit {limit:.1f})")
    return found
