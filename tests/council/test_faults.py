#!/usr/bin/env python3
"""Five real nodes publish, erase, vote and rotate keys while they are killed, split and restored at random,
weeks pass, and clocks jump.

The arguments, or else COUNCIL_SEEDS, select the seeds. A seed fixes the council and the order of the steps, but not the
nodes' timing, which can change a step's target. tests/sim/chaos.h lists the council's invariants.

This test exempts a node that was restored during the rotation from invariant 3, and a member whose key was rotated
during the vote from invariant 5. For invariant 6, `fedcat health` must degrade no node, except for a suspension or
the pause after a clock jump. A node is restored only when two peers have its whole log.
"""
from __future__ import annotations

import collections
import json
import os
import random
import re
import sys
from typing import Any

sys.dont_write_bytecode = True
from federation import Federation, Peer, await_charter, is_interrupted, submit_rival, wait_for  # noqa: E402
from history import Change, History, Rotation, Vote, is_approved, listings_of  # noqa: E402

NAMES = "abcde"
STEPS = {"publish": 16, "withdraw": 2, "erase": 6, "propose": 6, "vote": 24, "rotate": 2, "suspend": 1, "kill": 4,
         "restart": 6, "split": 4, "heal": 5, "backup": 2, "restore": 1, "restore_old_keys": 1, "cancel": 1, "age": 1,
         "jump": 1, "correct": 1}


class Run:
    def __init__(self, federation: Federation, seed: int) -> None:
        self.federation, self.network, self.history = federation, federation.network, History(federation)
        self.random = random.Random(seed)
        self.nodes = federation.nodes(NAMES)
        self.counts: collections.Counter[str] = collections.Counter()
        self.new_node_keys: set[Peer] = set()  # an empty node knows only the keys in the charter

    def running(self) -> list[Peer]:
        return [node for node in self.nodes if node.node]

    def observe(self) -> None:
        for node in self.running():
            self.history.observe(node)

    def note(self, step: str, details: object) -> None:
        self.counts[step] += 1
        print(f"  at amendment {len(self.history.charter) - 1}: {step} {details}", flush=True)

    def sign(self, step: str, node: Peer, *arguments: Any) -> Any:
        """Run a command that signs. Return its output, None if the node refuses, or {} if the outcome is unknown."""
        is_connected = sum(self.network.can_reach(node.name, other.name) for other in self.nodes) > 3
        result = node.fedcat(*arguments, f"--timeout={10 if is_connected else 1}", "--json", status=None)
        if is_interrupted(result):
            self.note("interrupted", f"{step} on {node}")
            return {}
        assert result.returncode in (0, 3, 4), result
        if result.returncode != 0:
            self.note("refused", f"{step} on {node}: {' '.join((result.stdout + result.stderr).split())[:200]}")
            return None
        self.note(step, f"on {node}: {' '.join(map(str, arguments))}")
        return json.loads(result.stdout)

    def change(self, step: str, node: Peer, identifier: str, title: str | None, *arguments: Any) -> None:
        number, size = len(node.charter()) - 1, node.log(node)["entries"]
        if (output := self.sign(step, node, *arguments)) is not None:
            size = max(size + 1, node.log(node)["entries"])
            self.history.changes.append(
                Change(node, f"{node}/{identifier}", title, step == "erase", bool(output), size, number))

    def publish(self, node: Peer) -> None:
        identifier, title = f"listing-{self.random.randrange(3)}", f"Version {next(self.federation.serial)}"
        self.change("publish", node, identifier, title, "publish", node.listing_file(identifier, title))

    def withdraw(self, node: Peer, *options: str) -> None:
        if listings := sorted(listings_of(node, node)):
            identifier = self.random.choice(listings).partition("/")[2]
            self.change("erase" if options else "withdraw", node, identifier, None, "withdraw", identifier, *options)

    def erase(self, node: Peer) -> None:
        self.withdraw(node, "--erase")

    def running_seats(self) -> list[Peer]:
        return [node for node in self.federation.seats if node.node]

    def move(self, step: str, *changes: str) -> Any:
        seat = self.random.choice(self.running_seats())
        if motion := self.sign(step, seat, "charter", "propose", "--online", *changes):
            self.history.voters[motion["id"]].add(seat)
        return motion

    def propose(self, node: Peer) -> None:
        self.move("propose", "--rename", f"{node}=Title {next(self.federation.serial)}")

    def suspend(self, node: Peer) -> None:
        """In two thirds of the runs, a disconnected seat casts the last vote. In half of those, it then stays away."""
        story = self.random.choice(["plain", "late", "absent"])
        if story != "plain":
            self.reunite()
        vote = self.look(node, "")
        if motion := self.move("suspend", "--suspend", node.name):
            vote.motion = motion["id"]
            self.history.suspension_votes.append(vote)
        if not motion or story == "plain":
            self.erase(node)
            return
        seats = [seat for seat in self.federation.seats if seat not in self.history.voters[motion["id"]]]
        late, *others = sorted(self.random.sample(seats, len(seats)), key=lambda seat: seat is node)
        for seat in others[:self.federation.threshold - 2]:
            self.cast(seat, motion["id"])
        wait_for(self.has_converged, "the votes for the suspension to spread")
        self.network.split([late.name], set(NAMES) - {late.name})
        self.publish(node)
        wait_for(lambda: all(self.has_log(seat, node) for seat in self.federation.seats if seat is not late),
                 "the change to reach the seats")
        self.cast(late, motion["id"])
        if story == "absent":
            self.age(late)
            self.publish(node)
        self.heal()

    def look(self, member: Peer, motion: str) -> Vote:
        logs = {seat: seat.log(member) for seat in self.federation.seats}
        return Vote(member, motion, {seat: log["entries"] for seat, log in logs.items() if is_complete(log)},
                    min(len(seat.charter()) for seat in logs) - 1)

    def cast(self, seat: Peer, motion: str) -> None:
        votes = [self.look(one.member, motion) for one in self.history.suspension_votes[:1] if one.motion == motion]
        if (output := self.sign("vote", seat, "charter", "vote", motion)) is not None:
            self.history.suspension_votes += votes
        if output:
            self.history.voters[motion].add(seat)

    def vote(self, _: Peer) -> None:
        seat = self.random.choice(self.running_seats())
        choices = [one["id"] for one in motions(seat)
                   if one["state"] == "open" and seat not in self.history.voters[one["id"]]]
        if choices:
            self.cast(seat, self.random.choice(choices))

    def rotate(self, node: Peer) -> Any:
        if (node.dir / "member.key.next").exists():
            return None
        ordinal = len(self.history.cut_offs(node, "rotate"))
        if motion := self.sign("rotate", node, "key", "rotate", "--online"):
            self.history.rotations.append(Rotation(node, ordinal))
            self.history.first_numbers[motion["id"]] = motion["number"]
            self.history.voters[motion["id"]].update({node} & {*self.federation.seats})
            self.random.choice([self.publish, self.erase])(node)
        return motion

    def support(self, motion: Any) -> None:
        for seat in self.running_seats():
            if motion and seat not in self.history.voters[motion["id"]]:
                self.cast(seat, motion["id"])

    def cancel(self, node: Peer) -> None:
        """The seats vote for a rotation after its member has cancelled it, which they may not know yet."""
        motion = self.rotate(node)
        if (node.dir / "member.key.next").exists():
            self.sign("cancel", node, "key", "rotate", "--cancel")
        self.support(motion)

    def restore_old_keys(self, node: Peer) -> None:
        """Restore a backup from before a rotation of the member key, or of the node key."""
        self.reunite()
        self.backup(node)
        if self.random.randrange(2) == 0:
            self.support(self.rotate(node))
        elif node in self.active():
            node.fedcat("key", "rotate", "--node")
            self.new_node_keys.add(node)
            wait_for(lambda: "publisher" in node.fedcat("nodes", "--json").stdout, f"the announcement of {node}")
            self.correct()  # the switch waits ten minutes for a peer whose clock is wrong
            wait_for(lambda: "withdrawn" in node.fedcat("nodes", "--json").stdout, f"the new node key of {node}")
            self.note("new node key", node)
        wait_for(self.has_converged, "the rotation to spread")
        self.restore(node)

    def set_clocks(self, nodes: list[Peer]) -> None:
        running = [node for node in nodes if node.node]
        for node in running:
            node.halt()
        for node in nodes:
            node.set_clock()
        for node in running:
            node.boot()

    def age(self, _: Peer) -> None:
        """All open motions expire. Nodes that are stopped or disconnected are absent for the whole time."""
        self.federation.age += self.random.choice([20, 45])
        self.set_clocks(self.nodes)
        self.note("age", f"to day {self.federation.age}")

    def jump(self, node: Peer) -> None:
        node.clock_error = self.random.choice([-365, -1, 1, 365])
        self.set_clocks([node])
        self.note("jump", f"{node} by {node.clock_error} days")
        self.publish(node)

    def correct(self, _: Peer | None = None) -> None:
        for node in self.nodes:
            if node.clock_error:
                node.clock_error = 0
                self.set_clocks([node])
                self.note("correct", node)

    def reunite(self) -> None:
        self.heal()
        self.restart()
        wait_for(self.has_converged, "the logs to be replicated")

    def kill(self, node: Peer) -> None:
        if len(self.running()) == 3:
            self.restart(node)
        node.halt(kill=True)
        self.history.observe(node)
        self.note("kill", node)

    def restart(self, _: Peer | None = None) -> None:
        for node in self.nodes:
            if not node.node:
                node.boot()
                self.note("restart", node)

    def split(self, _: Peer) -> None:
        names, size = self.random.sample(NAMES, 5), self.random.choice([1, 2])
        self.network.split(names[:size], names[size:])
        self.note("split", names[:size])

    def heal(self, _: Peer | None = None) -> None:
        if self.network.groups:
            self.network.heal()
            self.note("heal", "the network")

    def backup(self, node: Peer) -> None:
        node.fedcat("backup", node.work / "backup")
        self.note("backup", node)

    def is_replicated(self, node: Peer) -> bool:
        """A restored node asks three of its four peers, so it is sure to recover only entries that two of them have."""
        def position(holder: Peer) -> Any:
            log = holder.log(node)
            return len(holder.charter()), log["entries"], log["target"]
        own = position(node)
        return sum(position(peer) == own for peer in self.running() if peer is not node) >= 2

    def halt_if_replicated(self, node: Peer) -> bool:
        """Kill the node for a restore. If that could lose entries, connect all nodes and let them catch up instead."""
        self.observe()
        is_recovering = any(one.is_recovering() for one in self.active()) or not node.status().get("member")
        node.halt(kill=True)
        self.history.observe(node)
        if not is_recovering and self.is_replicated(node):
            return True
        self.reunite()
        return False

    def restore(self, node: Peer) -> None:
        wait_for(lambda: self.halt_if_replicated(node), "a restore")
        for rotation in self.history.rotations:
            rotation.is_record_lost |= rotation.node is node and not self.is_finished(rotation)
        for vote in self.history.suspension_votes:
            vote.held.pop(node, None)
        node.restore()
        self.note("restore", node)

    def is_finished(self, rotation: Rotation) -> bool:
        """Whether a peer has a checkpoint of the new key, after which the record is no longer needed."""
        adopted = self.history.cut_offs(rotation.node, "rotate")[rotation.ordinal:][:1]
        return any(len(peer.charter()) > number and peer.log(rotation.node)["entries"] > size
                   for number, size in adopted for peer in self.running())

    def active(self) -> list[Peer]:
        """The members that can sign once they are connected."""
        return [node for node in self.nodes if not self.is_suspended(node)]

    def is_suspended(self, node: Peer) -> bool:
        return bool(self.history.cut_offs(node, "suspend"))

    def has_log(self, node: Peer, member: Peer) -> bool:
        log = node.log(member)
        return is_complete(log) and bool(log["target"] == member.log(member)["target"])

    def has_converged(self) -> bool:
        self.observe()
        return (all(node.charter() == self.history.charter for node in self.nodes)
                and all(self.has_log(node, member) for node in self.nodes for member in self.nodes)
                and all(node.is_confirmed() for node in self.active()))

    def can_finish(self, seats: list[Peer]) -> bool:
        """Whether t of these seats can sign, and count for the new threshold of each approved motion."""
        able = {*seats} & {*self.active()}
        leaving = [self.federation.members[one["member"]] for node in seats for one in motions(node)
                   if is_approved(one) and self.history.lacks_incoming_key(one)]
        return len(able) - any(node in able for node in leaving) >= self.federation.threshold

    def has_undecided_motion(self) -> bool:
        return (any(self.history.is_undecided(one) for node in self.nodes for one in motions(node))
                and self.can_finish(self.federation.seats))

    def play(self) -> None:
        self.federation.hurry()
        for node in self.federation.start(NAMES):
            node.await_confirmation()
            self.history.observe(node)
            self.publish(node)
            self.backup(node)
        steps = [step for step, count in STEPS.items() for _ in range(count)]
        self.random.shuffle(steps)
        for step in steps:
            self.observe()
            getattr(self, step)(self.random.choice(self.running()))

    def check_progress(self) -> None:
        """Any t seats that may sign finish the approved motions alone. Then all nodes are connected."""
        self.correct()
        self.restart()
        able = [node for node in self.federation.seats if node in self.active() and not node.is_recovering()]
        if len(able) >= self.federation.threshold:
            seats = self.random.sample(able, self.federation.threshold)
            self.network.split([node.name for node in seats])
            self.note("quorum", seats)

            def is_done() -> bool:
                self.observe()
                is_waiting = any(is_approved(one) for node in seats for one in motions(node))
                return not is_waiting or not self.can_finish(seats)
            wait_for(is_done, f"{seats} to decide alone")
        self.heal()

        def is_settled() -> bool:
            number = len(self.history.charter)
            return (self.has_converged() and not self.has_undecided_motion()
                    and self.has_converged() and len(self.history.charter) == number)
        wait_for(is_settled, "all nodes to agree and to decide the approved motions")

    def complaints(self, node: Peer) -> list[str]:
        """The findings that degrade a node, apart from those that the manual describes as lasting."""
        lasting = ["has suspended deletion by age"]  # for a day of running time
        if self.is_suspended(node):
            lasting.append(f"{node} is suspended")
        return [f"{node}: {one['text']}" for one in node.checks()
                if one["state"] in ("degraded", "unhealthy") and not re.search("|".join(lasting), one["text"])]

    def check_health(self) -> None:
        """Invariant 6: once all clocks are right and all nodes have met, no node stays degraded."""
        for node in self.nodes:
            self.backup(node)  # the last one may be weeks old
        reported: set[str] = set()

        def is_healthy() -> bool:
            complaints = {text for node in self.nodes for text in self.complaints(node)}
            for text in sorted(complaints - reported):
                print(f"  waiting for {text}", flush=True)
            reported.update(complaints)
            return not complaints
        wait_for(is_healthy, "all nodes to be healthy")

    def check_catalogue(self) -> None:
        """Invariant 4: all nodes are alike, including an empty one whose only peer stores a rival."""
        peer = self.random.choice([node for node in self.active()
                                   if node.name != "a" and node not in self.new_node_keys])
        submit_rival(peer, self.federation.rival(self.history.charter, 1), 1)
        mirror = self.federation.start_mirror(peer)
        await_charter(self.history.charter, mirror, *self.nodes)
        for member in self.nodes:
            for node in (mirror, *self.nodes):
                wait_for(lambda: self.has_log(node, member), f"{member}'s log on {node}")
            holders = [mirror, *self.nodes]
            catalogues = [listings_of(member, node) for node in holders]
            assert all(one == catalogues[0] for one in catalogues), (holders, catalogues)
            cause = "a suspension" if self.is_suspended(member) else "a lost rotation record"
            for catalogue in catalogues[:1]:
                self.counts[f"listings reverted by {cause}"] += self.history.check_changes(member, catalogue)
        for node in self.nodes:
            node.fedcat("audit")


def is_complete(log: Any) -> bool:
    return bool(log["entries"] == log["target"])


def motions(node: Peer) -> list[Any]:
    return list(node.json("charter", "list")["motions"])


def main() -> None:
    for seed in map(int, sys.argv[1:] or os.environ.get("COUNCIL_SEEDS", "1").split()):
        council = NAMES[:3 + seed % 3]
        print(f"seed {seed}, council {council}", flush=True)
        with Federation(NAMES, council=council) as federation:
            run = Run(federation, seed)
            run.play()
            run.check_progress()
            run.history.check_suspension()
            run.check_health()
            run.check_catalogue()
        print(f"seed {seed} passed with {len(run.history.charter) - 2} decisions: {dict(run.counts)}", flush=True)


if __name__ == "__main__":
    main()
