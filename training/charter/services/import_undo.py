"""Undoing a course import: deleting the charters that it opened and that nobody has edited."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import TYPE_CHECKING

from django.db import transaction

from cms.core import audit
from training.charter.models import FundingCharter
from training.charter.rules.lifecycle import CharterState
from training.charter.services.content import build_content_to_sign

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import Course


#: These content keys describe the version itself, so they are ignored when two versions are compared.
VERSION_KEYS = ("version", "because")


@transaction.atomic
def delete_unused_versions(
    *, courses: Iterable[Course], since: datetime, user: User | None = None
) -> list[FundingCharter]:
    """Delete and return the unused drafts opened since a time, for courses being restored or deleted.

    A draft is unused if it is a blank first version, or an amendment identical to the published charter. An
    amendment that replaced a signed but unpublished charter is kept, because the course would have no version
    left to continue from.
    """
    opened = FundingCharter.objects.filter(course__in=courses, state=CharterState.DRAFT, opened_at__gte=since)
    blank = opened.filter(
        version=1, budget=None, nothing_received=False, commitments={}, lines=None, interests=None
    )
    unused = list(blank.select_related("course"))
    amendments = opened.filter(version__gt=1).select_related("course__provider")
    online = {
        charter.course_id: charter
        for charter in FundingCharter.objects.filter(
            course__in=amendments.values("course"), state=CharterState.PUBLISHED
        )
    }
    unused += [
        amendment
        for amendment in amendments
        if amendment.course_id in online and _has_same_content(amendment, online[amendment.course_id])
    ]
    audit.record_all(unused, "charter.abandon", user=user)
    FundingCharter.objects.filter(pk__in=[charter.pk for charter in unused]).delete()
    return unused


def _has_same_content(amendment: FundingCharter, signed: FundingCharter) -> bool:
    content = build_content_to_sign(amendment)
    return all(
        signed.signed_content[name] == value for name, value in content.items() if name not in VERSION_KEYS
    )
