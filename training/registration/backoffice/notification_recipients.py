"""Who is e-mailed after an action on a session or a course, and who must be telephoned instead."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import forms
from django.db.models import QuerySet
from django.utils import timezone

from cms.core.french import format_list
from cms.mail.counts import describe_planned_emails
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services.attendance_sheet_link import get_session_trainers
from training.registration.services.inviting import get_invitations, get_invitees
from training.registration.services.notifications import needs_phone_call
from training.registration.services.speaker_notices import is_announced

if TYPE_CHECKING:
    from training.catalogue.models import Course, CourseSession
    from training.registration.querysets import RegistrationQuerySet

PROGRAMME_ADVICE = (
    "L’e-mail ne part que si le titre, les objectifs, les intervenants ou les financements changent. Il est "
    "recommandé pour un nouveau financeur."
)


def describe_notified_registrants(registrations: QuerySet[Registration]) -> str:
    """Return a French sentence stating how many registered or waiting people will be e-mailed."""
    upcoming = registrations.filter(state__in=State.upcoming(), person__isnull=False).select_related("person")
    people = [registration.participant for registration in upcoming.prefetch_related("person__emails")]
    number = sum(1 for person in people if person.preferred_email is not None)
    if number == 0:
        return "Aucune personne à prévenir par e-mail."
    return f"{describe_planned_emails(number)} aux personnes inscrites ou en attente."


def describe_notified_speakers(session: CourseSession) -> list[str]:
    """Return the French sentences that say which speakers are e-mailed, and which ones staff must tell."""
    speakers = sorted(get_session_trainers(session), key=str)
    speakers = [person for person in speakers if not person.has_departed()]
    if session.has_ended():
        return []
    is_sent = is_announced(session)
    emailed = [person.formal_name for person in speakers if is_sent and person.preferred_email]
    others = [person.formal_name for person in speakers if not (is_sent and person.preferred_email)]
    sentences = []
    if emailed:
        sentences.append(f"Intervenants prévenus par e-mail : {format_list(emailed)}.")
    if others:
        sentences.append(f"Intervenants à prévenir vous-même : {format_list(others)}.")
    return sentences


def describe_notified_invitees(session: CourseSession) -> list[str]:
    """Return the French sentence that says how many of those who were only invited are told, if any."""
    if not session.announced_to_invitees or session.has_ended():
        return []
    count = len(get_invitees(session, get_invitations(session)))
    return [f"Personnes invitées et non inscrites, prévenues par e-mail : {count}."] if count else []


def add_notify_field(form: forms.BaseForm, course: Course, advice: str = PROGRAMME_ADVICE) -> forms.BaseForm:
    """Add the unticked box « Prévenir les inscrits » to a form, if the course has upcoming registrations."""
    registrations = Registration.objects.filter(
        state__in=State.upcoming(),
        session__course=course,
        session__starts_at__gt=timezone.now(),
    )
    if registrations.exists():
        form.fields["notify"] = forms.BooleanField(
            label="Prévenir les inscrits",
            required=False,
            help_text=f"{describe_notified_registrants(registrations)} {advice}",
        )
    return form


def get_registrations_to_call(registrations: RegistrationQuerySet) -> list[Registration]:
    """Return the registrations that await a notification and whose person has no e-mail address."""
    unnotified = (
        registrations.needing_notification()
        .select_related("person", "session__course")
        .prefetch_related("person__emails")
    )
    return [row for row in unnotified.order_by("session__starts_at", "pk") if needs_phone_call(row.person)]
