"""Groups the seats of an election into posts, and decides who votes in it.

A post is a set of interchangeable seats: the treasurer's seat, or the five seats of a college. One ballot may
fill several posts, and each candidate stands for one of them.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from django.db.models import TextChoices

from association.governance.bodies.models.bodies import Seat
from association.governance.bodies.models.statutes import RuleSet
from association.governance.votes.models import Candidate, Resolution
from association.membership.models import College
from cms.core.errors import BusinessRuleError


class ElectorateChoice(TextChoices):
    """The answers to « Qui vote ? » when an election is prepared."""

    STATUTES = "statutes", "Selon les statuts"
    BODY = "body", "Tous les membres de l’instance"
    COLLEGE = "college", "Seulement le collège auquel les sièges sont réservés"


@dataclass(frozen=True)
class ElectedPost:
    """Interchangeable seats of one election, in their order, and the name that voters read."""

    name: str
    seats: tuple[Seat, ...]


def are_offices(seats: Iterable[Seat]) -> bool:
    """Return whether these seats are all officer seats: each has an office or is on the executive board."""
    return all(seat.is_officer_seat for seat in seats)


def get_voting_college(seats: Sequence[Seat], voters: str, rule_set: RuleSet) -> College | None:
    """Return the only college that votes for these seats, or None if the whole body votes.

    Under the statutes, a college elects its own seats, but the whole body elects its officers unless the rule
    set says otherwise.

    Raises:
        BusinessRuleError: A college is to vote and the seats do not belong to exactly one, or the statutes
            give the
            seats different voters.
    """
    colleges = {seat.college for seat in seats}
    if voters == ElectorateChoice.BODY:
        return None
    if voters == ElectorateChoice.STATUTES and colleges == {None}:
        return None
    if voters == ElectorateChoice.STATUTES and not rule_set.college_elects_officers:
        if are_offices(seats):
            return None
        if any(seat.is_officer_seat for seat in seats):
            raise BusinessRuleError(
                "Selon les statuts, toute l’instance élit les membres du bureau, et chaque collège ses "
                "autres sièges. Préparez deux élections, ou choisissez qui vote."
            )
    if len(colleges) > 1 or colleges == {None}:
        raise BusinessRuleError(
            "Ces sièges ne sont pas tous réservés au même collège. Faites voter tous les membres de "
            "l’instance, ou préparez une élection par collège."
        )
    return colleges.pop()


def get_post_title(seat: Seat) -> str:
    """Return the name of an officer's post, without any seat number, or "" for an ordinary seat."""
    if not seat.is_officer_seat:
        return ""
    label = seat.label.rstrip("0123456789 ")
    if label in ("", "Siège"):
        return seat.get_office_display() or "Membre du bureau"
    return seat.add_office(label)


def get_post_key(seat: Seat) -> tuple[str, str, int | None]:
    """Return what the seats of one post have in common."""
    return get_post_title(seat), seat.office, seat.college_id


def name_college_post(college: College | None) -> str:
    return f"Collège « {college} »" if college else "Sièges sans collège"


def group_seats(seats: Iterable[Seat]) -> list[ElectedPost]:
    """Group seats by who may hold them and, for officers, by office and unnumbered label."""
    groups: dict[tuple[str, str, int | None], list[Seat]] = {}
    for seat in sorted(seats, key=lambda seat: (seat.order, seat.pk)):
        groups.setdefault(get_post_key(seat), []).append(seat)
    titles = Counter(title for title, _, _ in groups)
    posts = []
    for (title, _, _), group in groups.items():
        college = group[0].college
        if not title:
            name = name_college_post(college)
        elif college and titles[title] > 1:
            name = f"{title} du collège « {college} »"
        else:
            name = title
        posts.append(ElectedPost(name, tuple(group)))
    return posts


def get_posts(resolution: Resolution) -> list[ElectedPost]:
    """Return the posts of an election. It has only one if a candidate stands for no seat in particular."""
    seats = list(resolution.seats.select_related("body", "college").order_by("order", "pk"))
    posts = group_seats(seats)
    if len(posts) > 1 and resolution.candidates.filter(withdrawn=False, seat=None).exists():
        return [ElectedPost("", tuple(seats))]
    return posts


def group_by_post(
    resolution: Resolution, candidates: Sequence[Candidate]
) -> dict[ElectedPost, list[Candidate]]:
    """Return every post of an election with those of the candidates who stand for it, in the same order."""
    return assign_to_posts(get_posts(resolution), candidates)


def assign_to_posts(
    posts: Sequence[ElectedPost], candidates: Sequence[Candidate]
) -> dict[ElectedPost, list[Candidate]]:
    """Do as `group_by_post()` with no query, for a caller that has all the posts of the election."""
    if len(posts) == 1:
        return {posts[0]: list(candidates)}
    candidates_by_post = {}
    for post in posts:
        seat_ids = {seat.pk for seat in post.seats}
        candidates_by_post[post] = [candidate for candidate in candidates if candidate.seat_id in seat_ids]
    return candidates_by_post


def count_open_seats(resolution: Resolution) -> dict[ElectedPost, int]:
    """Return, for every post of an election, the number of seats to which nobody is elected yet."""
    elected = group_by_post(resolution, list(resolution.candidates.filter(elected=True)))
    return {post: max(len(post.seats) - len(candidates), 0) for post, candidates in elected.items()}


def fit_open_seats(resolution: Resolution, candidates: Sequence[Candidate]) -> list[Candidate]:
    """Return the candidates who would get a seat if the open seats of each post were given in this order."""
    open_seats = count_open_seats(resolution)
    groups = group_by_post(resolution, candidates)
    fitting = {candidate for post, group in groups.items() for candidate in group[: open_seats[post]]}
    return [candidate for candidate in candidates if candidate in fitting]
