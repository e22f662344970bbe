"""A secret ballot of a whole assembly from its telephones, beside a bare view that is posted the same forms.

    make bench-vote
    BENCH_VOTERS=2000 BENCH_ROUNDS=1 make bench-vote

BENCH_VOTERS (200), who are not signed in, read the voting page of their personal link and send its form
through gunicorn as in production (gunicorn.conf.py), 16 at once, while the console asks what is new.
Then one in ten sends the same form again, as a telephone that had no answer; the ballot is closed, and its
result compared with the votes accepted, choice by choice. In the same round the same clients post the same
forms to a view that does nothing, behind the same server and middleware. Medians of BENCH_ROUNDS (5), a new
ballot each:

    lost, double         votes accepted and not counted, votes counted and not accepted, of all the rounds
    votes_per_s, p95_ms  the votes alone, until they are recorded; not the pages around them
    ratio_to_bare_post   votes a second over bare posts a second (goal: 0.2 at least)
"""

import statistics
import threading
import time
from collections import Counter
from contextlib import contextmanager

from association.governance.meetings.services.voting_links import VotingLink
from association.governance.votes.services import ballots, counting, resolutions
from benchmarks import measuring, serving, voters
from benchmarks.measuring import SMOKE
from benchmarks.serving import map_concurrently, send_request

VOTERS = measuring.get_size("BENCH_VOTERS", 200, smoke=12)
RESUBMIT_INTERVAL = 10
#: The polling interval in seconds, as in the console.html template.
POLL_SECONDS = 0.2 if SMOKE else 4
ROUNDS = measuring.get_size("BENCH_ROUNDS", 5, smoke=1)
BARE = "/vue-nue/"
CHOICES = ("for", "against", "for", "blanc")


def measure():
    meeting = voters.assembly(VOTERS)
    people = meeting.participants.select_related("person")
    phones = [
        voters.Browser(VotingLink(voter, voter.person).path, choix=CHOICES[rank % len(CHOICES)])
        for rank, voter in enumerate(people)
    ]
    console = voters.signed_in(voters.secretary())
    measuring.vacuum()
    with serving.gunicorn("benchmarks.bare_post:application") as port:
        return measure_ballots(port, meeting, phones, console)


def measure_ballots(port, meeting, phones, console):
    with polled(port, meeting, console) as polls:
        rounds, medians = measuring.rounds(ROUNDS, lambda: one_round(port, meeting, phones))
    print(f"  the console meanwhile: {len(polls)} times, {statistics.median(polls):.0f} ms")
    return medians | {
        "voters": VOTERS,
        "lost": sum(result["lost"] for result in rounds),
        "double": sum(result["double"] for result in rounds),
        "ratio_to_bare_post": round(medians["votes_per_s"] / medians["bare_posts_per_s"], 2),
    }


def one_round(port, meeting, phones):
    """A ballot, from its opening to its result."""

    def vote(phone):
        """(whether it was taken, milliseconds)."""
        start = time.perf_counter()
        taken = phone.sends(port, phone.path).headers["Location"] == phone.path
        return taken, (time.perf_counter() - start) * 1000

    text = resolutions.prepare_resolution(item=meeting.current_item, text="Le budget est adopté.")
    ballot = ballots.open_ballot(resolution=text, secret=True, by_phone=True)
    map_concurrently(lambda phone: phone.opens(port), phones)
    _, bare = map_concurrently(lambda phone: phone.sends(port, BARE), phones)
    answers, spent = map_concurrently(vote, phones)
    map_concurrently(vote, phones[::RESUBMIT_INTERVAL])
    sent = zip(phones, answers, strict=True)
    accepted = Counter(phone.answers["choix"] for phone, (taken, _) in sent if taken)
    ballots.close_phone_voting(ballot=ballot)
    boxes = counting.close_without_manual_count(ballot=ballot).result_sheet["urns"]
    counted = sum((Counter(box["votes"] | {"blanc": box["blank"]}) for box in boxes), Counter())
    return {
        "counted": sum(box["ballots"] for box in boxes),
        "lost": (accepted - counted).total(),
        "double": (counted - accepted).total(),
        "votes_per_s": round(len(phones) / spent, 1),
        "p95_ms": round(statistics.quantiles((took for _, took in answers), n=20)[-1], 1),
        "bare_posts_per_s": round(len(phones) / bare, 1),
    }


@contextmanager
def polled(port, meeting, console):
    """Poll the console in a thread during the block, and yield the list of response times in milliseconds."""
    stop = threading.Event()
    durations = []
    live = f"/admin/seances/{meeting.pk}/direct/"
    cookies = {"Cookie": console}

    def poll():
        seen = ""
        while not stop.wait(POLL_SECONDS):
            start = time.perf_counter()
            answer, _ = send_request(port, "GET", f"{live}?vu={seen}", cookies)
            durations.append((time.perf_counter() - start) * 1000)
            seen = answer.headers.get("Meeting-Version", seen)

    poller = threading.Thread(target=poll)
    poller.start()
    try:
        yield durations
    finally:
        stop.set()
        poller.join()
