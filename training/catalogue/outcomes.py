"""What the events in the life of a person do to their talks and to their record as a trainer."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from django.db.models import Max, Model, Q, QuerySet

from association.involvements.events import Change, Outcome, Undoing
from association.involvements.outcomes import Keep, check_successor
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list
from training.catalogue import services, team
from training.catalogue.models import CourseSession, CourseTrainer, ProgrammeItem, Trainer
from training.charter.models import FundingCharter, FundingLine, ProgrammeInterest
from training.registration.models import Option, Registration
from training.registration.rules.lifecycle import State
from training.registration.services.attendance_sheet_link import get_session_trainers
from training.registration.services.reinstating import reinstate
from training.registration.services.speaker_notices import get_coming_sessions, is_announced

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

CHANGE_COURSES = "catalogue.change_course"
PUT_BACK = "Remettez la personne parmi les intervenants, avec « Modifier »."


def _get_talks(row: CourseSession, change: Change) -> list[CourseSession]:
    """Return the sessions of the row's course in which the person was to speak from the day of a change."""
    sessions = get_coming_sessions(row.course).filter(ends_at__date__gte=change.on)
    return [session for session in sessions if change.record in get_session_trainers(session)]


def _is_first_talk(row: CourseSession, change: Change) -> bool:
    """Return whether a session stands for its course. The team is the course's, so it is decided once."""
    return _get_talks(row, change)[:1] == [row]


class KeepTalk(Keep):
    label = "Intervient quand même"
    permission = CHANGE_COURSES

    def is_possible(self, row: CourseSession, change: Change) -> bool:
        return _is_first_talk(row, change)

    def get_details(self, row: CourseSession, change: Change) -> list[str]:
        return ["Le réseau ne lui écrit plus : prévenez-la vous-même de tout changement."]


class WithdrawTalk(Outcome[CourseSession]):
    """It comes before the person's registrations, so that a successor gets the speaker's free seat."""

    code = "end"
    label = "Se retire du programme"
    permission = CHANGE_COURSES
    stage = 55
    unwatched = (
        "announced_to_speakers",
        "announced_to_invitees",
        "registered_seats",
        "notified_snapshot",
        "needs_notification",
    )

    def is_possible(self, row: CourseSession, change: Change) -> bool:
        return _is_first_talk(row, change)

    def get_details(self, row: CourseSession, change: Change) -> list[str]:
        talks = _get_talks(row, change)
        details = (
            [f"Sessions concernées : {format_list([talk.when for talk in talks])}."] if talks[1:] else []
        )
        charter = FundingCharter.objects.in_force().filter(course=row.course_id).first()
        if charter:
            details.append("Son nom quitte aussitôt la page et le programme.")
        if charter and not charter.is_self_declared:
            details.append("Un avenant au dossier de financement sera à faire signer.")
        return details

    def get_successor(self, change: Change) -> Any:
        return None

    def get_watched_rows(self, row: CourseSession, change: Change) -> list[QuerySet]:
        course = row.course_id
        return [
            Trainer.objects.filter(person=change.successor.pk if change.successor else 0),
            CourseTrainer.objects.filter(course=course),
            CourseSession.objects.filter(course=course),
            team.Assignment.objects.filter(sessionslot__session__course=course),
            ProgrammeItem.objects.filter(course=course),
            Option.objects.filter(question__terms__course=course),
            FundingCharter.objects.filter(course=course),
            FundingLine.objects.filter(charter__course=course),
            ProgrammeInterest.objects.filter(charter__course=course),
        ]

    def apply(self, row: CourseSession, change: Change, user: User | None) -> dict[str, Any]:
        signed_version = _get_signed_version(row)
        seats = Registration.objects.filter(session__course=row.course_id)
        held = set(seats.holding().values_list("pk", flat=True))
        team.replace_speaker(
            course=row.course, person=change.record, successor=self.get_successor(change), user=user
        )
        moved = seats.holding().filter(~Q(pk__in=held)).exists()
        freed = seats.filter(pk__in=held, seat=None)
        return {
            "signed_version": signed_version,
            "has_given_seat": moved,
            "freed": list(freed.values_list("pk", flat=True)),
        }

    def check_undo(self, undoing: Undoing) -> None:
        if undoing.row and _get_signed_version(undoing.row) != undoing.result["signed_version"]:
            raise BusinessRuleError(f"Un avenant au dossier de financement a été établi. {PUT_BACK}")
        if undoing.result["has_given_seat"]:
            raise BusinessRuleError(f"Sa place a été proposée ou donnée à quelqu’un d’autre. {PUT_BACK}")

    def undo(self, undoing: Undoing) -> None:
        undoing.restore_rows()
        for registration in Registration.objects.filter(pk__in=undoing.result["freed"]):
            reinstate(registration=registration, state=State.CONFIRMED, user=undoing.user)


def _get_signed_version(row: CourseSession) -> int | None:
    signed = FundingCharter.objects.filter(course=row.course_id).exclude(signed_at=None)
    version: int | None = signed.aggregate(last=Max("version"))["last"]
    return version


class PassTalk(WithdrawTalk):
    code = "pass"
    label = "Passe à un autre intervenant"
    needs_successor = True

    def get_details(self, row: CourseSession, change: Change) -> list[str]:
        details = super().get_details(row, change)
        details.append("Vérifiez ensuite les titres du remplaçant, sur sa fiche d’intervenant.")
        if is_announced(row):
            details.append("Le remplaçant y paraît, et sa déclaration de liens d’intérêts lui est demandée.")
        return details

    def get_told(self, row: CourseSession, change: Change) -> Iterable[Model | str | None]:
        return [change.successor] if is_announced(row) else []

    def get_successor(self, change: Change) -> Any:
        check_successor(change)
        return change.successor


class RetireTrainer(Outcome[Trainer]):
    """Past programmes still name the trainer."""

    code = "end"
    label = "N’est plus proposé comme intervenant"

    def apply(self, row: Trainer, change: Change, user: User | None) -> None:
        services.retire_trainer(trainer=row, user=user)


class CheckQualifications(Keep):
    """Qualifications are free text, which usually names the function and the employer."""

    def get_details(self, row: Trainer, change: Change) -> list[str]:
        return [f"Ses titres restent « {row.qualifications} » : corrigez-les au besoin sur cette fiche."]


class KeepProvider(Keep):
    """A declaration of activity and a Qualiopi certificate belong to one legal entity."""

    label = "Reste inchangé"

    def get_details(self, row: Any, change: Change) -> list[str]:
        return [
            f"Ses formations paraissent toujours sous le nom « {row.name} » : corrigez sa fiche au besoin."
        ]
