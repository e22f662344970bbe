"""What follows a change in the team of a course: its half-days, programme, seats and funding charter.

Every door saves the team, then calls `follow_team()`. The former team is read from the coming sessions
(`announced_to_speakers`), so nothing is rewritten or sent for a draft, or once the course is over.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Model, QuerySet

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from training.catalogue.models import Course, CourseTrainer, ProgrammeItem, SessionSlot, Trainer
from training.catalogue.speaker_names import SpeakerName, replace_mentions
from training.charter.services.interests import request_newcomers_declarations
from training.charter.services.versions import update_charter
from training.registration.models import Option
from training.registration.services import speaker_notices, speakers

if TYPE_CHECKING:
    from association.people.models import Person, User
    from training.catalogue.models import CourseSession

Assignment = SessionSlot.trainers.through
#: Those of a successor who has no record as a trainer, and no known function.
DEFAULT_QUALIFICATIONS = "Titres à préciser"


@transaction.atomic
def follow_team(
    *, course: Course, successor: Trainer | None = None, notify: bool = False, user: User | None = None
) -> None:
    """Bring all that names the speakers of a saved course in line with its team.

    Args:
        successor: Who takes the half-days and the rows of the programme of the speaker who leaves. A form
            names none: somebody who joins as another leaves may well give another talk.
        notify: E-mail a change of programme to the registered people, if it is published at once.
    """
    sessions = _lock_coming_sessions(course)
    course = Course.objects.get(pk=course.pk)
    known_ids = {int(key) for session in sessions for key in session.announced_to_speakers}
    team = list(dict.fromkeys(member.trainer for member in course.team.teaching()))
    former = Trainer.objects.filter(pk__in=known_ids).select_related("person")
    leavers = [trainer for trainer in former if trainer not in team]
    newcomers = [trainer for trainer in team if known_ids and trainer.pk not in known_ids]
    if leavers or newcomers:
        _name_past_trainers(course, former)
    if successor and leavers:
        assignments = Assignment.objects.filter(sessionslot__in=_get_coming_slots(course), trainer=leavers[0])
        assignments.update(trainer=successor)
    for leaver in leavers:
        _rewrite_programme(course, leaver, successor, team, user)
    unassign_former_trainers(course)
    speakers.follow_speakers(sessions, leavers=leavers, newcomers=newcomers, user=user)
    amendment = update_charter(course=course, notify=notify, user=user)
    if amendment and any(session.announced_to_speakers for session in sessions):
        request_newcomers_declarations(amendment, user)


def _lock_coming_sessions(course: Course) -> list[CourseSession]:
    return list(speaker_notices.get_coming_sessions(course).select_for_update(of=("self",), no_key=True))


def _get_coming_slots(course: Course) -> QuerySet[SessionSlot]:
    return SessionSlot.objects.filter(session__course=course, day__gte=today())


def unassign_former_trainers(course: Course) -> None:
    """Remove trainers who left a course's team from its upcoming half-days. Past half-days keep them."""
    assignments = Assignment.objects.filter(sessionslot__in=_get_coming_slots(course))
    assignments.exclude(trainer__in=course.team.teaching().values("trainer")).delete()


def _name_past_trainers(course: Course, former: Collection[Trainer]) -> None:
    """Assign the former team to the past half-days that name nobody, or they would go to the new one."""
    slots = SessionSlot.objects.filter(session__course=course, day__lt=today(), trainers=None)
    Assignment.objects.bulk_create(
        Assignment(sessionslot=slot, trainer=trainer) for slot in slots for trainer in former
    )


def _rewrite_programme(
    course: Course, leaver: Trainer, successor: Trainer | None, team: Sequence[Trainer], user: User | None
) -> None:
    """Take a name out of the speakers of the talks and the workshops, and log each text that changes."""
    rows: list[ProgrammeItem | Option] = [
        *ProgrammeItem.objects.filter(course=course),
        *Option.objects.filter(question__terms__course=course),
    ]
    others = [_parse_name(trainer) for trainer in team if trainer != successor]
    for row in rows:
        text = replace_mentions(
            row.speakers,
            _parse_name(leaver),
            titles=leaver.qualifications,
            others=others,
            successor=(_parse_name(successor), str(successor)) if successor else None,
        )
        if text != row.speakers:
            changes = {"team": [row.speakers, text]}
            row.speakers = _fit(text, row, "speakers")
            row.save(update_fields=["speakers"])
            audit.record(course, "catalogue.follow_team", user=user, changes=changes)


def _parse_name(trainer: Trainer) -> SpeakerName:
    return SpeakerName.parse(trainer.person.first_name, trainer.person.last_name)


def _fit(text: str, model: Model | type[Model], field: str) -> str:
    return text[: getattr(model._meta.get_field(field), "max_length", None)]


@transaction.atomic
def replace_speaker(
    *, course: Course, person: Person, successor: Person | None = None, user: User | None = None
) -> None:
    """Take a person out of the team of a course. A successor gets their roles and subjects.

    Raises:
        BusinessRuleError: The successor is in the team already.
    """
    for session in _lock_coming_sessions(course):
        speaker_notices.note_team(session)
    rows = CourseTrainer.objects.teaching().filter(course=course)
    own = rows.filter(trainer__person=person)
    if not own.exists():
        return
    trainer = None
    if successor is None:
        own.delete()
    elif rows.filter(trainer__person=successor).exists():
        raise BusinessRuleError(
            f"{successor} intervient déjà dans « {course} » : choisissez « Se retire du programme »."
        )
    else:
        trainer = _get_or_create_trainer(successor)
        own.update(trainer=trainer)
    audit.record(course, "catalogue.replace_speaker", user=user)
    follow_team(course=course, successor=trainer, user=user)


def _get_or_create_trainer(person: Person) -> Trainer:
    post = person.affiliations.active().order_by("-main", "pk").select_related("organisation").first()
    titles = ", ".join(filter(None, [post.function, str(post.organisation)])) if post else ""
    qualifications = _fit(titles, Trainer, "qualifications") or DEFAULT_QUALIFICATIONS
    trainer, _ = Trainer.objects.get_or_create(person=person, defaults={"qualifications": qualifications})
    return trainer
