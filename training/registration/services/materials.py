"""Sharing the slides and the recording of a session, with those who had a seat or with everybody."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import TYPE_CHECKING, NamedTuple

from django.db import transaction

from cms.core import audit
from cms.core.errors import BusinessRuleError
from training.catalogue.models import SessionMaterial
from training.registration.services import seats
from training.registration.services.attendance import get_expected_registrations
from training.registration.services.notifications import send_registration_email

if TYPE_CHECKING:
    from django.core.files import File

    from association.people.models import User
    from training.catalogue.models import Course, CourseSession


class MaterialDetails(NamedTuple):
    """What staff choose about a file."""

    title: str
    is_public: bool


def check_took_place(session: CourseSession) -> None:
    """Raise BusinessRuleError if the session has not started, or is cancelled."""
    if session.cancelled_on or not session.has_started():
        raise BusinessRuleError(
            "Cette session n’a pas eu lieu. Les supports et le replay se partagent dès qu’elle a commencé."
        )


@transaction.atomic
def share_materials(
    *,
    session: CourseSession,
    replay_url: str,
    is_replay_public: bool = False,
    uploads: Iterable[tuple[MaterialDetails, File]] = (),
    changes: Mapping[int, MaterialDetails] | None = None,
    removed: Collection[int] = (),
    notify: bool = True,
    user: User | None = None,
) -> None:
    """Set the replay link, or withdraw it with an empty one, and add, change or remove files.

    The e-mail leads to the participant's own page, so a correction or a withdrawal needs no second one.

    Args:
        uploads: Files that cms.backoffice.uploaded_documents has validated. One that has the title and the
            size of a stored file is that file sent twice, and is left out.
        changes: The new details of stored files, by ID.
        removed: The IDs of the files to delete.
        notify: Whether to e-mail those who had a seat, absent or not, about new files or a first replay.

    Raises:
        BusinessRuleError: The session has not started, or is cancelled.
    """
    session = seats.lock_session(session.pk)
    check_took_place(session)
    is_replay_new = bool(replay_url) and not session.replay_url
    if (replay_url, is_replay_public) != (session.replay_url, session.is_replay_public):
        session.replay_url = replay_url
        session.is_replay_public = is_replay_public
        session.save(update_fields=["replay_url", "is_replay_public"])
        audit.record(session, "registration.share_replay", user=user)
    removed_count, _ = session.materials.filter(pk__in=removed).delete()
    changed = _change_files(session, changes or {})
    added = _add_files(session, uploads)
    if removed_count or changed or added:
        audit.record(session, "registration.share_materials", user=user)
    if notify and (added or is_replay_new):
        key_suffix = added[-1].pk if added else "once"
        for registration in get_expected_registrations(session):
            send_registration_email(
                registration, "replay", key_suffix, has_files=bool(added), has_replay=is_replay_new
            )


def _change_files(session: CourseSession, changes: Mapping[int, MaterialDetails]) -> list[SessionMaterial]:
    changed = []
    for material in session.materials.filter(pk__in=changes):
        details = changes[material.pk]
        if details != (material.title, material.is_public):
            material.title = details.title
            material.is_public = details.is_public
            material.save(update_fields=["title", "is_public"])
            changed.append(material)
    return changed


def _add_files(
    session: CourseSession, uploads: Iterable[tuple[MaterialDetails, File]]
) -> list[SessionMaterial]:
    stored = set(session.materials.values_list("title", "size"))
    return [
        SessionMaterial.objects.create(session=session, file=file, size=file.size, **details._asdict())
        for details, file in uploads
        if (details.title, file.size) not in stored
    ]


@transaction.atomic
def keep_page(*, course: Course, keeps_page: bool, user: User | None = None) -> None:
    """Choose whether a course that took place keeps its page once its charter is closed or has expired."""
    if course.keeps_page != keeps_page:
        course.keeps_page = keeps_page
        course.save(update_fields=["keeps_page"])
        audit.record(course, "registration.keep_page" if keeps_page else "registration.drop_page", user=user)
