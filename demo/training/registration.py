"""Training registrations, waiting lists, and past sessions with certificates and feedback."""

from datetime import timedelta

from django.db.models import prefetch_related_objects
from django.utils import timezone

from association.people.models import Person
from demo.size import by_size
from demo.utils.dates import without_auto_now_add
from demo.utils.randomness import seeded_random
from training.catalogue.models import CourseSession, SessionSlot
from training.charter.rules.checksum import compute_checksum
from training.registration.models import (
    AttendanceMark,
    Certificate,
    FeedbackAnswer,
    Registration,
    SlotSignature,
)
from training.registration.rules.certificate_codes import CODE_ALPHABET, LENGTH
from training.registration.rules.lifecycle import State
from training.registration.services import seats
from training.registration.services.certificates import build_certificate_content
from training.registration.services.notifications import add_agreed_price, get_session_snapshot

#: This doctor's account has an example of each kind of registration in Mon espace.
DOCTOR = "medecin@demo.invalid"
WAITING = 4
COMMENTS = ("Les mises en situation, surtout.", "Plus de temps pour les questions.", "", "")


def create_registrations(posts):
    """Create the registrations. `posts` is the result of `create_people`."""
    doctor = Person.objects.get(user__email=DOCTOR)
    ours = CourseSession.objects.not_cancelled().network_training()
    ahead = ours.filter(starts_at__gt=timezone.now()).order_by("starts_at")
    offered_rank = by_size(small=2, full=4)
    for rank, session in enumerate(ahead):
        _sign_up(session, posts, doctor if rank in (1, offered_rank) else None, offered=rank == offered_rank)
    for session in ours.filter(ends_at__lt=timezone.now()).order_by("-starts_at")[: by_size(small=2, full=3)]:
        _fill_past_session(session, posts, doctor)


def pick_people(session, posts, number, first):
    """Return a deterministic list of distinct (person, organisation), led by `first` if given.

    For a paid course, two of them come from the organisation of the representative who has an account.
    """
    chosen = seeded_random(f"registrations {session.starts_at:%Y%m%d} {session.course_id}").sample(
        posts, number
    )
    known = {first.pk} if first else set()
    participants = []
    for post in chosen:
        if post.person.pk not in known:
            known.add(post.person.pk)
            participants.append((post.person, post.affiliation.organisation))
    if session.course.price:
        participants[:2] = [(person, posts[0].affiliation.organisation) for person, _ in participants[:2]]
    prefetch_related_objects([person for person, _ in participants], "professions")
    if first:
        participants.insert(0, (first, None))
    return participants


def build_registration(session, rank, person, organisation, state, seat, notified_details):
    asked = session.starts_at - timedelta(days=40) + timedelta(hours=7 * rank)
    asked = min(asked, timezone.now() - timedelta(hours=rank + 1))
    return Registration(
        session=session,
        person=person,
        profession=person.professions.first(),
        organisation=organisation,
        state=state,
        seat=seat,
        asked_at=asked,
        queued_at=asked,
        notified_snapshot=notified_details,
        convened_at=asked if seat else None,
        answers=[],
    )


def _sign_up(session, posts, doctor, offered):
    """Turn a session's taken seats into registrations, and add a waiting list if it is full.

    Args:
        offered: Whether the first person has two days to accept a freed seat.
    """
    taken = session.external_seats_taken
    full = taken == session.capacity
    people = pick_people(session, posts, taken + (WAITING if full else 0), doctor)
    notified_details = add_agreed_price(get_session_snapshot(session), session.course.price)
    rows = [
        build_registration(session, rank, person, organisation, State.CONFIRMED, rank + 1, notified_details)
        if rank < taken
        else build_registration(session, rank, person, organisation, State.WAITING, None, notified_details)
        for rank, (person, organisation) in enumerate(people)
    ]
    if offered and rows:
        rows[0].state = State.OFFERED
        rows[0].offered_until = timezone.now() + timedelta(days=2)
        rows[0].seat = 1
    Registration.objects.bulk_create(rows)
    CourseSession.objects.filter(pk=session.pk).update(external_seats_taken=0)
    session.external_seats_taken = 0
    seats.update_count(session)


def _fill_past_session(session, posts, doctor):
    """Add the participants, one of them absent, with attendance, certificates and feedback."""
    people = pick_people(session, posts, min(by_size(small=7, full=12), session.capacity or 12), doctor)
    came = State.ATTENDED
    absent = State.ABSENT
    rows = [
        build_registration(session, rank, person, organisation, came, rank + 1, {})
        for rank, (person, organisation) in enumerate(people)
    ]
    rows[-1].state = absent
    rows = Registration.objects.bulk_create(rows)
    with without_auto_now_add(AttendanceMark, SlotSignature, Certificate):
        for slot in SessionSlot.objects.filter(session=session):
            _create_slot_signature(slot, rows)
        Certificate.objects.bulk_create(
            [_build_certificate(session, row) for row in rows if row.state == came]
        )
    FeedbackAnswer.objects.bulk_create(_build_feedback(session))
    CourseSession.objects.filter(pk=session.pk).update(external_seats_taken=0)
    seats.update_count(session)


def _create_slot_signature(slot, rows):
    marks = [
        AttendanceMark(
            registration=row,
            slot=slot,
            present=row.state == State.ATTENDED,
            method="badge" if row.state == State.ATTENDED else "list",
            marked_at=slot.starts_at,
        )
        for row in rows
    ]
    AttendanceMark.objects.bulk_create(marks)
    signature = SlotSignature(
        slot=slot, signatory="Louis Fabre", present=len(rows) - 1, signed_at=slot.ends_at
    )
    SlotSignature.objects.bulk_create([signature])


def _build_feedback(session):
    """Return self-assessments from before the session and evaluations from after it."""
    rng = seeded_random(f"opinions {session.pk}")
    objectives = session.course.objectives.splitlines()
    count = by_size(small=6, full=8)
    before = [
        FeedbackAnswer(
            session=session,
            stage="pre",
            answered_on=timezone.localdate(session.starts_at),
            objective_ratings={objective: rng.choice((1, 2, 2, 3)) for objective in objectives},
        )
        for _ in range(count)
    ]
    return before + [
        FeedbackAnswer(
            session=session,
            stage="hot",
            answered_on=timezone.localdate(session.ends_at),
            useful=rng.choice((4, 5, 5)),
            reached=rng.choice((3, 4, 5)),
            organised=rng.choice((4, 5)),
            comment=rng.choice(COMMENTS),
            objective_ratings={objective: rng.choice((3, 4, 4, 5)) for objective in objectives},
        )
        for _ in range(count)
    ]


def _build_certificate(session, row):
    content = build_certificate_content(row, row.get_attended_slots())
    code = "".join(seeded_random(f"certificate {row.pk}").choices(CODE_ALPHABET, k=LENGTH))
    return Certificate(
        registration=row,
        code=code,
        content=content,
        checksum=compute_checksum(content),
        issued_at=session.ends_at,
    )
