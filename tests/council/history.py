"""The record of a random run, and the invariants that the nodes must meet against it."""
from __future__ import annotations

import collections
import dataclasses
from typing import Any

from federation import Amendment, Federation, Peer


@dataclasses.dataclass
class Change:
    """A publication, or a withdrawal if it has no title."""

    node: Peer
    listing: str
    title: str | None
    is_erasure: bool
    is_acknowledged: bool
    size: int  # the log had at most this many entries after the change
    number: int  # the node's newest amendment before the change


@dataclasses.dataclass
class Rotation:
    node: Peer
    ordinal: int  # the number of the member's earlier rotations
    is_record_lost: bool = False


@dataclasses.dataclass
class Vote:
    """A vote for a suspension, and the state just before it."""

    member: Peer
    motion: str
    held: dict[Peer, int]  # the entries of the member's log, by seat
    number: int  # the newest amendment that all seats had


class History:
    def __init__(self, federation: Federation) -> None:
        self.federation = federation
        self.charter: list[Amendment] = []  # the longest that any node has had
        self.changes: list[Change] = []
        self.rotations: list[Rotation] = []
        self.suspension_votes: list[Vote] = []
        self.voters: dict[str, set[Peer]] = collections.defaultdict(set)  # by motion
        self.first_numbers: dict[str, int] = {}  # of the motions for rotations

    def observe(self, node: Peer) -> None:
        """Invariant 1: every charter that any node ever had is a prefix of the final one."""
        shorter, self.charter = sorted([node.charter(), self.charter], key=len)
        assert shorter == self.charter[:len(shorter)], f"{node} is on another branch: {shorter}, {self.charter}"
        assert not node.conflicts(), f"motions have created rivals on {node}"

    def cut_offs(self, node: Peer, verb: str) -> list[tuple[int, int]]:
        """The amendment number and the size of each adopted "rotate" or "suspend" of a member."""
        index = list(self.federation.members).index(node.name)
        return [(number, fields["after" if verb == "rotate" else "at"]["size"])
                for number, amendment in enumerate(self.charter)
                for name, fields in amendment.changes if name == verb and fields["member"] == index]

    def revoking_cut_offs(self, node: Peer) -> list[tuple[int, int]]:
        """Only a suspension, or a rotation whose record was lost in a restore, may revoke entries."""
        lost = {one.ordinal for one in self.rotations if one.node is node and one.is_record_lost}
        rotations = [one for ordinal, one in enumerate(self.cut_offs(node, "rotate")) if ordinal in lost]
        return rotations + self.cut_offs(node, "suspend")

    def may_be_revoked(self, change: Change) -> bool:
        return any(change.number < number and change.size > size
                   for number, size in self.revoking_cut_offs(change.node))

    def check_suspension(self) -> None:
        """Invariant 5, for the run's only suspension. A rotation during the vote can shorten the seats' copies."""
        threshold = self.federation.threshold
        for vote in self.suspension_votes[threshold - 1:threshold]:
            for number, size in self.cut_offs(vote.member, "suspend"):
                if not any(vote.number < other < number for other, _ in self.cut_offs(vote.member, "rotate")):
                    holders = [seat for seat, entries in vote.held.items() if entries > size]
                    assert len(holders) < threshold, f"the cut-off {size} revokes changes that seats had: {vote}"

    def lacks_incoming_key(self, motion: Any) -> bool:
        """A seat's next key signs only at the proposal. After renumbering, the new threshold needs t other seats."""
        return bool(motion.get("council_changes") and motion["number"] != self.first_numbers.get(motion["id"]))

    def is_undecided(self, motion: Any) -> bool:
        """Invariant 2: no motion stays open with enough votes, by the node's count or by the acknowledged votes."""
        voters = [node for node in self.voters[motion["id"]] if not self.revoking_cut_offs(node)]
        if self.lacks_incoming_key(motion):
            voters = [node for node in voters if node.name != motion["member"]]
        return is_approved(motion) or (motion["state"] == "open" and len(voters) >= self.federation.threshold)

    def check_changes(self, node: Peer, catalogue: dict[str, str]) -> int:
        """Invariant 3: a member's listings are as it last left them. Return the number that a cut-off has reverted."""
        reverted = 0
        listings = {change.listing for change in self.changes if change.node is node}
        assert catalogue.keys() <= listings, catalogue
        for listing in listings:
            allowed: list[str | None] = [None]
            for change in self.changes:
                if change.listing == listing:
                    is_final = change.is_acknowledged and not self.may_be_revoked(change)
                    allowed = [change.title, *([] if is_final else allowed)]
            assert catalogue.get(listing) in allowed, f"{listing} is {catalogue.get(listing)}, not one of {allowed}"
            reverted += catalogue.get(listing) != allowed[0]
        return reverted


def is_approved(motion: Any) -> bool:
    return "signed" in motion and motion["signed"] >= motion["needed"] and motion["new_signed"] >= motion["new_needed"]


def listings_of(member: Peer, node: Peer) -> dict[str, str]:
    return {listing: title for listing, title in node.catalogue().items() if listing.startswith(f"{member}/")}
