"""Services for resolutions (texts and elections), their candidates, and the follow-up of decisions."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.governance.bodies.services.mandates import validate_seat_college, validate_seat_holder
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.email_batches import send_emails
from association.governance.meetings.services.meeting_emails import get_meeting_recipients
from association.governance.meetings.services.meeting_state import (
    check_action_allowed,
    lock_meeting,
    log_meeting_action,
)
from association.governance.meetings.services.opening_and_closing import save_item_notes
from association.governance.models import (
    AgendaItem,
    Ballot,
    Candidate,
    ItemKind,
    Mandate,
    Meeting,
    Resolution,
    Seat,
)
from association.governance.votes.posts import (
    ElectorateChoice,
    are_offices,
    get_post_key,
    get_posts,
    get_voting_college,
    group_by_post,
    group_seats,
)
from association.governance.votes.rules.seat_allocation import ElectionMethod
from association.governance.votes.services.written_votes import is_written_voting_open
from association.membership.models import Representative
from association.people.models import Person, User
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import elide, format_list
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.organisations.models import Organisation


Kind = Resolution.Kind
State = Resolution.State


def check_unvoted(resolution: Resolution) -> None:
    """Raise BusinessRuleError if a resolution was put to the vote, or if its meeting is over."""
    check_action_allowed(resolution.item.meeting, MeetingAction.PREPARE_VOTE)
    was_voted = any(ballot.state != Ballot.State.VOID for ballot in resolution.ballots.all())
    if resolution.state != State.PREPARED or was_voted:
        raise BusinessRuleError("Ce texte a déjà été mis aux voix : il n’est plus modifiable.")


def check_takes_candidates(resolution: Resolution) -> None:
    """Raise BusinessRuleError unless a resolution is an election whose candidates can change."""
    check_action_allowed(resolution.item.meeting, MeetingAction.PREPARE_VOTE)
    if resolution.state != State.PREPARED or not resolution.is_election:
        raise BusinessRuleError("Cette élection est terminée.")
    if any(ballot.running for ballot in resolution.ballots.all()):
        raise BusinessRuleError("Un vote est en cours : les candidatures ne sont pas modifiables.")


def check_has_candidates(resolution: Resolution) -> None:
    """Raise BusinessRuleError unless an election has a candidate who can withdraw."""
    check_takes_candidates(resolution)
    if all(candidate.withdrawn for candidate in resolution.candidates.all()):
        raise BusinessRuleError("Personne n’est candidat.")


def check_to_carry_out(resolution: Resolution) -> None:
    """Raise BusinessRuleError unless a decision was passed and is not carried out yet."""
    if resolution.state not in (State.ADOPTED, State.PROCLAIMED):
        raise BusinessRuleError("Seule une décision adoptée peut faire l’objet d’un suivi.")
    if resolution.done_on:
        raise BusinessRuleError("Cette décision est déjà exécutée.")


def check_carried_out(resolution: Resolution) -> None:
    """Raise BusinessRuleError unless a decision is marked as carried out."""
    if resolution.done_on is None:
        raise BusinessRuleError("Cette décision n’est pas marquée comme exécutée.")


def get_unannounced_vote_error(item: AgendaItem) -> str | None:
    """Return the French reason why an item not announced as a decision cannot be voted on, or None."""
    if item.kind == ItemKind.PATIENTS:
        return "Aucun vote n’est possible pendant le temps de parole des associations de patients."
    if item.meeting.is_second_call:
        return "Sur seconde convocation, seules les décisions annoncées dans la première peuvent être votées."
    return None


@transaction.atomic
def allow_vote(*, item: AgendaItem, because: str, user: User | None = None) -> AgendaItem:
    """Allow a vote, during the meeting, on an item that was not announced as a decision.

    The change and its reason are added to the item's discussion summary in the minutes.

    Raises:
        BusinessRuleError: The reason is blank, the item already allows a vote, or
            get_unannounced_vote_error() returns an error.
    """
    meeting = lock_meeting(item.meeting, MeetingAction.RUN)
    current = meeting.items.get(pk=item.pk)
    if message := get_unannounced_vote_error(current):
        raise BusinessRuleError(message)
    if current.kind in ItemKind.deciding():
        raise BusinessRuleError("Ce point est déjà soumis au vote.")
    if not because.strip():
        raise BusinessRuleError("Indiquez le motif de la mise aux voix : il figurera au procès-verbal.")
    announced_kind = current.get_kind_display()
    current.kind = ItemKind.DECISION
    current.save(update_fields=["kind"])
    message = f"Annoncé comme « {announced_kind} », ce point est mis aux voix : {because.strip()}"
    save_item_notes(item=current, notes=f"{current.notes}\n\n{message}", user=user)
    log_meeting_action(meeting, "governance.allow_vote", user, data={"item": current.pk})
    return current


@transaction.atomic
def prepare_resolution(*, item: AgendaItem, text: str, user: User | None = None) -> Resolution:
    """Create a text to be put to the vote under an agenda item.

    Raises:
        BusinessRuleError: The item is not announced as a decision (only announced matters are voted on), the
            text is blank, or the meeting is over.
    """
    meeting = lock_meeting(item.meeting, MeetingAction.PREPARE_VOTE)
    if item.kind != ItemKind.DECISION:
        raise BusinessRuleError(f"« {item} » n’annonce pas de décision : aucun vote n’est possible.")
    resolution = _create_resolution(item, text=_clean_text(text))
    _log(resolution, "governance.prepare_resolution", user, meeting)
    return resolution


@transaction.atomic
def prepare_resolutions(*, item: AgendaItem, texts: Iterable[str], user: User | None = None) -> None:
    """Prepare several texts under an item, except those that it already has (after a double click)."""
    lock_meeting(item.meeting, MeetingAction.PREPARE_VOTE)
    for text in texts:
        if not item.resolutions.filter(text=text, state=State.PREPARED).exists():
            prepare_resolution(item=item, text=text, user=user)


@transaction.atomic
def prepare_election(
    *,
    item: AgendaItem,
    seats: Iterable[Seat],
    voters: str = ElectorateChoice.STATUTES,
    text: str = "",
    user: User | None = None,
) -> Resolution:
    """Prepare the election of some seats of one body under an agenda item.

    Args:
        seats: They may belong to several colleges. The college of a seat decides who may stand for it.
        voters: A Voters value, which decides who votes.

    Raises:
        BusinessRuleError: The item announces no election, the seats cannot share a ballot, or the meeting is
            over.
    """
    meeting = lock_meeting(item.meeting, MeetingAction.PREPARE_VOTE)
    if item.kind != ItemKind.ELECTION:
        raise BusinessRuleError(f"« {item} » n’annonce pas d’élection.")
    seats = list(seats)
    if len({seat.body_id for seat in seats}) != 1:
        raise BusinessRuleError("Choisissez des sièges d’une même instance.")
    if len({seat.for_general_practitioner for seat in seats}) != 1:
        raise BusinessRuleError(
            "Un siège réservé à un médecin généraliste doit faire l’objet d’une élection séparée."
        )
    if meeting.rule_set.election_method in ElectionMethod.proportional() and len(group_seats(seats)) > 1:
        raise BusinessRuleError(
            "La proportionnelle répartit des sièges identiques. Préparez une élection par collège ou par "
            "fonction."
        )
    college = get_voting_college(seats, voters, meeting.rule_set)
    election = _create_resolution(
        item, text=text.strip() or _describe_election(seats), kind=Kind.ELECTION, college=college
    )
    election.seats.set(seats)
    _log(election, "governance.prepare_election", user, meeting)
    return election


@transaction.atomic
def change_election(
    *, resolution: Resolution, seats: Iterable[Seat], voters: str = "", user: User | None = None
) -> Resolution:
    """Change the seats of an election. The candidates for a post that it no longer fills are withdrawn.

    Args:
        seats: At least one, chosen as for `prepare_election()`.
        voters: An ElectorateChoice, or "" to keep the same voters.

    Raises:
        BusinessRuleError: The election has been put to the vote, or these voters cannot elect these seats.
    """
    election = _lock(resolution, check_unvoted)
    meeting = election.item.meeting
    seats = list(seats)
    former_seats = list(election.seats.all())
    former_posts = group_by_post(election, list(election.candidates.filter(withdrawn=False)))
    posts = {get_post_key(post.seats[0]): post for post in group_seats(seats)}
    for former_post, candidates in former_posts.items():
        post = posts.get(get_post_key(former_post.seats[0]))
        rows = election.candidates.filter(pk__in=[candidate.pk for candidate in candidates])
        if post is None:
            rows.update(withdrawn=True)
        elif len(posts) > 1:
            rows.update(seat=post.seats[0], post_name=post.name)
        else:
            rows.update(seat=None, post_name="")
    if voters:
        election.college = get_voting_college(seats, voters, meeting.rule_set)
    former_text = election.text
    if set(seats) != set(former_seats):
        election.text = _describe_election(seats)
    election.save(update_fields=["college", "text", "updated_at"])
    election.seats.set(seats)
    _log(election, "governance.prepare_election", user, meeting, text=[former_text, election.text])
    return election


@transaction.atomic
def reword(*, resolution: Resolution, text: str, user: User | None = None) -> Resolution:
    """Change the text of a resolution.

    If members have had the text, this is an amendment: its first wording is kept for the minutes. Those whose
    vote by correspondence it cancels are e-mailed, if they can still vote again.

    Raises:
        BusinessRuleError: The text is blank or unchanged, or the resolution has been put to the vote.
    """
    current = _lock(resolution, check_unvoted)
    text = _clean_text(text)
    if current.text == text:
        raise BusinessRuleError("Rien ne change.")
    meeting = current.item.meeting
    announced_at = meeting.opened_at or meeting.convened_at
    if (announced_at and current.created_at <= announced_at) or current.written_votes.exists():
        current.initial_text = current.initial_text or current.text
        current.amended_at = timezone.now()
    if is_written_voting_open(meeting):
        voters = (
            meeting.participants.voting().with_names().filter(written_votes__in=current.written_votes.valid())
        )
        recipients = get_meeting_recipients(meeting, voters)
        occasion = str(timezone.now().timestamp())
        send_emails(meeting, "text_changed", recipients, occasion=occasion, item_title=current.item.title)
    before = current.text
    current.text = text
    current.save(update_fields=["text", "initial_text", "amended_at", "updated_at"])
    _log(current, "governance.reword_resolution", user, meeting, text=[before, text])
    return current


@transaction.atomic
def withdraw(*, resolution: Resolution, user: User | None = None) -> Resolution:
    """Withdraw a resolution, so that it is not voted on.

    Raises:
        BusinessRuleError: It has already been put to the vote.
    """
    current = _lock(resolution, check_unvoted)
    current.state = State.WITHDRAWN
    current.save(update_fields=["state", "updated_at"])
    _log(current, "governance.withdraw_resolution", user, current.item.meeting)
    return current


@transaction.atomic
def add_candidate(
    *,
    resolution: Resolution,
    person: Person,
    organisation: Organisation | None = None,
    deputy: Person | None = None,
    seat: Seat | None = None,
    list_name: str = "",
    user: User | None = None,
) -> Candidate:
    """Add a candidate to an election.

    Args:
        organisation: The organisation that the candidate represents. For a seat of a college, it defaults to
            the only member of that college for which they sit or act.
        deputy: The person who would replace the candidate when absent.
        seat: A seat of the post that they stand for. Required when the election fills several posts.
        list_name: The list to which they are appended.

    Raises:
        BusinessRuleError: The candidate is not eligible (for example, from another college than the seat's)
            or already stands, a candidacy or a list that was voted on would change, or a ballot is in
            progress.
    """
    election = _lock(resolution, check_takes_candidates)
    posts = get_posts(election)
    post = next((post for post in posts if len(posts) == 1 or seat in post.seats), None)
    if post is None:
        raise BusinessRuleError("Indiquez à quel poste cette personne se présente.")
    organisation = organisation or _find_organisation(person, post.seats[0], election.item.meeting.day)
    validate_seat_college(post.seats[0], organisation, election.item.meeting.day)
    for nominee in filter(None, (person, deputy)):
        validate_seat_holder(post.seats[0], nominee, organisation)
    if deputy is not None and deputy == person:
        raise BusinessRuleError("Le suppléant doit être une autre personne que le candidat.")
    former = election.candidates.filter(person=person).first()
    if former and not former.withdrawn and former.seat_id and former.seat not in post.seats:
        raise BusinessRuleError(
            f"{person} se présente déjà pour « {former.post_name} » : une personne ne se présente qu’à une "
            "fonction par scrutin. Retirez l’une des deux candidatures."
        )
    if former and not former.withdrawn:
        raise BusinessRuleError(f"La candidature {elide('de', person)} est déjà enregistrée.")
    if former and not election.ballots.exists():
        former.delete()  # A person who stands again goes to the end of the list.
    values = {
        "organisation": organisation,
        "deputy": deputy,
        "list_name": list_name.strip(),
        "withdrawn": False,
        "seat": post.seats[0] if len(posts) > 1 else None,
        "post_name": post.name if len(posts) > 1 else "",
    }
    if was_voted := election.ballots.exclude(state=Ballot.State.VOID).exists():
        _check_after_a_round(election, former, organisation, deputy, list_name.strip())
    if not (was_voted and former):
        values |= {"entered_name": str(person), "entered_organisation": str(organisation or "")}
    candidate, _ = Candidate.objects.update_or_create(resolution=election, person=person, defaults=values)
    _log(election, "governance.stand", user, election.item.meeting, person, candidate=[None, str(person)])
    return candidate


def _find_organisation(person: Person, seat: Seat, day: date) -> Organisation | None:
    """Return the member of a seat's college that a person sits for or represents, if there is only one."""
    rows: list[Mandate | Representative] = [
        *person.mandates.active(day).exclude(organisation=None),
        *Representative.objects.active(day).filter(person=person),
    ]
    eligible = {
        row.organisation
        for row in rows
        if seat.college_id and not get_refusal(validate_seat_college, seat, row.organisation, day)
    }
    return eligible.pop() if len(eligible) == 1 else None


@transaction.atomic
def withdraw_candidate(*, candidate: Candidate, notify: bool = True, user: User | None = None) -> Resolution:
    """Withdraw a candidate, or a winner who declines the seat, and return the election.

    The candidate is notified by e-mail if the notice of the meeting has been sent, unless `notify` is false.

    Raises:
        BusinessRuleError: The election is proclaimed, or a ballot is in progress.
    """
    election = _lock(candidate.resolution, check_has_candidates)
    current = election.candidates.get(pk=candidate.pk)
    current.withdrawn = True
    current.elected = False
    current.save(update_fields=["withdrawn", "elected"])
    meeting = election.item.meeting
    _log(election, "governance.stand_down", user, meeting, current.person, candidate=[str(current), None])
    if (
        notify
        and current.person.preferred_email
        and election.item.meeting.participants.exclude(invited_at=None).exists()
    ):
        queue_email(
            kind="governance.candidate_withdrawn",
            to=current.person.preferred_email,
            template="association/governance/votes/emails/candidate_withdrawn.html",
            context={"person": current.person, "resolution": election},
            recipient=current.person,
        )
    return election


def check_not_voted_on(resolution: Resolution) -> None:
    """Raise BusinessRuleError unless the candidacies of an election can still be changed at will."""
    check_takes_candidates(resolution)
    if resolution.ballots.exclude(state=Ballot.State.VOID).exists():
        raise BusinessRuleError(
            "Un tour a eu lieu : les candidatures se modifient depuis la console de la séance."
        )


@transaction.atomic
def change_candidacy(
    *,
    candidate: Candidate,
    organisation: Organisation | None,
    deputy: Person | None,
    user: User | None = None,
) -> None:
    """Change the organisation or the deputy of a candidate, who keeps their rank. Nobody is e-mailed.

    Raises:
        BusinessRuleError: A round was held, or the new organisation is not in the college of the seat.
    """
    election = _lock(candidate.resolution, check_not_voted_on)
    current = election.candidates.get(pk=candidate.pk)
    if organisation != current.organisation:
        validate_seat_college(get_wanted_seat(current), organisation, election.item.meeting.day)
        current.organisation = organisation
        current.entered_organisation = str(organisation or "")
    current.deputy = deputy
    current.save(update_fields=["organisation", "entered_organisation", "deputy"])
    _log(election, "governance.change_candidacy", user, election.item.meeting, current.person)


def get_wanted_seat(candidate: Candidate) -> Seat:
    """Return a seat of the post for which somebody stands."""
    return candidate.seat or candidate.resolution.seats.all()[0]


@transaction.atomic
def decline_candidacy(*, resolution: Resolution, person: Person, user: User | None = None) -> None:
    """Record that an outgoing member who is not a candidate does not stand again.

    Raises:
        BusinessRuleError: The election is proclaimed, or a ballot is in progress.
    """
    election = _lock(resolution, check_takes_candidates)
    election.candidates.create(person=person, entered_name=str(person), withdrawn=True)
    _log(
        election, "governance.stand_down", user, election.item.meeting, person, candidate=[str(person), None]
    )


@transaction.atomic
def assign_follow_up(
    *, resolution: Resolution, owner: Person | None, due_on: date | None, user: User | None = None
) -> Resolution:
    """Set who implements a decision, and by when.

    Raises:
        BusinessRuleError: The resolution is neither adopted nor proclaimed, or is carried out.
    """
    decision = _lock(resolution, check_to_carry_out)
    changes: dict[str, list] = {
        "owner": [str(decision.owner or ""), str(owner or "")],
        "due_on": [decision.due_on, due_on],
    }
    decision.owner = owner
    decision.due_on = due_on
    decision.save(update_fields=["owner", "due_on", "updated_at"])
    _log(decision, "governance.follow_decision", user, decision.item.meeting, **changes)
    return decision


@transaction.atomic
def mark_implemented(*, resolution: Resolution, done: bool = True, user: User | None = None) -> Resolution:
    """Mark an adopted decision as implemented today, or clear that date if `done` is false."""
    decision = _lock(resolution, check_to_carry_out if done else check_carried_out)
    before = decision.done_on
    decision.done_on = today() if done else None
    decision.save(update_fields=["done_on", "updated_at"])
    _log(decision, "governance.carry_out", user, decision.item.meeting, done_on=[before, decision.done_on])
    return decision


def copy_unvoted_resolutions(item: AgendaItem, target_item: AgendaItem) -> None:
    """Copy the texts and elections not yet voted on to the matching item of a second-call meeting."""
    voted = Ballot.objects.exclude(state=Ballot.State.VOID).values("resolution")
    for resolution in item.resolutions.filter(state=State.PREPARED).exclude(pk__in=voted):
        copy = _create_resolution(
            target_item, text=resolution.text, kind=resolution.kind, college=resolution.college
        )
        copy.seats.set(resolution.seats.all())
        Candidate.objects.bulk_create(
            Candidate(
                resolution=copy,
                person=candidate.person,
                organisation=candidate.organisation,
                deputy=candidate.deputy,
                list_name=candidate.list_name,
                entered_name=candidate.entered_name,
                entered_organisation=candidate.entered_organisation,
                seat_id=candidate.seat_id,
                post_name=candidate.post_name,
            )
            for candidate in resolution.candidates.filter(withdrawn=False)
        )


def _check_after_a_round(
    election: Resolution,
    former: Candidate | None,
    organisation: Organisation | None,
    deputy: Person | None,
    list_name: str,
) -> None:
    """Raise BusinessRuleError if a candidacy changes a list or a candidacy that was already voted on.

    Args:
        former: The same person's earlier candidacy in this election.
    """
    others = election.candidates.filter(list_name=list_name).exclude(pk__in=[former.pk] if former else [])
    if (not former or former.withdrawn) and list_name and others.exists():
        raise BusinessRuleError(
            "Un tour a eu lieu : cette liste ne peut plus être complétée. Présentez-en une autre."
        )
    if former and (former.organisation, former.deputy, former.list_name) != (organisation, deputy, list_name):
        raise BusinessRuleError(
            f"Un tour a eu lieu : {former.person} garde la même organisation, le même suppléant et la "
            "même liste."
        )


def _describe_election(seats: list[Seat]) -> str:
    """Write the default text of an election: it names the offices, or else counts the seats."""
    body = seats[0].body
    if are_offices(seats):
        names = [post.name[0].lower() + post.name[1:] for post in group_seats(seats)]
        return f"Élection : {format_list(names)} ({body})"
    number = "un siège" if len(seats) == 1 else f"{len(seats)} sièges"
    college, *others = {seat.college for seat in seats}
    suffix = f", collège « {college} »" if college and not others else ""
    return f"Élection : {number} à pourvoir, {body}{suffix}"


def _create_resolution(item: AgendaItem, **values: object) -> Resolution:
    return Resolution.objects.create(item=item, order=item.resolutions.count() + 1, **values)


def _clean_text(text: str) -> str:
    if not text.strip():
        raise BusinessRuleError("Saisissez le texte mis aux voix.")
    return text.strip().replace("\r\n", "\n")


def _lock(resolution: Resolution, guard: Callable[[Resolution], None]) -> Resolution:
    """Lock the meeting of a resolution, then return the resolution, reloaded and checked by `guard`."""
    lock_meeting(resolution.item.meeting)
    current = Resolution.objects.select_related("item__meeting", "college").get(pk=resolution.pk)
    guard(current)
    return current


def _log(
    resolution: Resolution,
    action: str,
    user: User | None,
    meeting: Meeting,
    person: Person | None = None,
    /,
    **changes: list,
) -> None:
    """Add an audit log entry to the resolution, and one to the meeting so that its console refreshes.

    Args:
        person: The person whom the changes name. Their erasure then finds the entry by their ID.
    """
    data = {"meeting": meeting.pk}
    if person:
        data["person"] = person.pk
    audit.record(resolution, action, user=user, data=data, changes=changes or None)
    log_meeting_action(meeting, action, user, data={"resolution": resolution.pk})
