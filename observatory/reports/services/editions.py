"""Services that freeze, approve, publish and verify an edition."""

from __future__ import annotations

import hashlib
import json
from datetime import date
from typing import TYPE_CHECKING

from django.core.exceptions import ObjectDoesNotExist
from django.db import transaction
from django.db.models import QuerySet

from association.governance.models import Body, Resolution
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.documents.services import add_version
from observatory.document_kinds import EDITION
from observatory.models import (
    Annex,
    Edition,
    ObservatorySettings,
)
from observatory.reports.content import EditionContent
from observatory.reports.models import compute_edition_checksum

if TYPE_CHECKING:
    from association.people.models import User


def get_content_digest(content: dict) -> str:
    """Return the SHA-256 of a report's content, ignoring its legend and the date of its computation."""
    ignored = {"read_on": "", "legend": ""}
    return hashlib.sha256(json.dumps(content | ignored, sort_keys=True).encode()).hexdigest()


def _save_with_pdf(edition: Edition, *, on: date, reason: str = "") -> None:
    pdf = EDITION.render(edition)
    edition.sha256 = compute_edition_checksum(edition.content, pdf)
    edition.published_sha256 = ""
    edition.save()
    add_version(kind=EDITION, record=edition, content=pdf, issued_on=on, reason=reason)


@transaction.atomic
def freeze_edition(
    *,
    kind: str,
    year: int,
    reason: str = "",
    accepted: bool = False,
    displayed_version: str | None = None,
    on: date | None = None,
    user: User | None = None,
) -> Edition:
    """Freeze the current texts and figures as the next edition, with its PDF and checksum.

    Args:
        reason: What this edition corrects. Required once an edition of that kind and year is published.
        accepted: Whether the user has accepted the non-blocking warnings.
        displayed_version: The get_content_digest() of the content that the user reviewed. None skips the
            check.
        on: The date that the edition bears, today by default. The demonstration backdates its editions.

    Raises:
        BusinessRuleError: A text has a blocking problem, nothing changed since the last edition, the content
            changed since it was reviewed, warnings were not accepted, or a required reason is missing.
    """
    ObservatorySettings.locked()
    draft = EditionContent(kind, year)
    problems = draft.get_problems()
    content = draft.serialize(on)
    earlier = Edition.objects.filter(kind=kind, year=year)
    last = earlier.first()
    digest = get_content_digest(content)
    lacks_reason = not reason and earlier.published().exists()
    if any(problem.is_blocking for problem in problems):
        raise BusinessRuleError("Un texte cite un chiffre qui n’existe pas : corrigez-le d’abord.")
    if last and get_content_digest(last.content) == digest:
        raise BusinessRuleError("Rien n’a changé depuis la dernière version.")
    if displayed_version not in (None, digest):
        raise BusinessRuleError("Un texte ou un chiffre vient de changer : relisez, puis recommencez.")
    if problems and not accepted:
        raise BusinessRuleError("Corrigez les points signalés, ou cochez la case pour valider quand même.")
    if lacks_reason:
        raise BusinessRuleError("Une version est déjà publiée : indiquez les corrections apportées.")
    number = last.number + 1 if last else 1
    edition = Edition(
        kind=kind,
        year=year,
        number=number,
        reason=reason,
        content=content,
        frozen_on=on or today(),
        frozen_by=user,
    )
    _save_with_pdf(edition, on=edition.frozen_on)
    audit.record(
        edition, "observatory.freeze", user=user, changes={"reason": ["", reason]} if reason else None
    )
    return edition


def get_eligible_resolutions(edition: Edition) -> QuerySet[Resolution]:
    """Return the resolutions that can be linked to an edition as its approval.

    They were adopted in open session by a general assembly or a board, after the end of the reported year.
    """
    return (
        Resolution.objects.filter(
            state=Resolution.State.ADOPTED,
            item__audience="everyone",
            item__meeting__body__kind__in=(Body.Kind.ASSEMBLY, Body.Kind.BOARD),
            item__meeting__starts_at__year__gt=edition.year,
        )
        .select_related("item__meeting__body")
        .order_by("item__meeting__starts_at", "pk")
    )


def check_is_report(edition: Edition) -> None:
    """Raise BusinessRuleError for a dashboard, which is not put to a vote."""
    if edition.kind != Edition.Kind.REPORT:
        raise BusinessRuleError("Seul le rapport d’activité est soumis à un vote.")


def check_can_publish(edition: Edition) -> None:
    """Raise BusinessRuleError if the edition, loaded `with_superseded()`, is published or replaced."""
    if edition.published_on or edition.superseded:
        raise BusinessRuleError("Cette version, ou une version plus récente, est déjà publiée.")


def check_is_published(edition: Edition) -> None:
    """Raise BusinessRuleError unless the edition is published."""
    if not edition.published_on:
        raise BusinessRuleError("Cette version n’est pas publiée.")


@transaction.atomic
def approve_edition(*, edition: Edition, resolution: Resolution | None, user: User | None = None) -> None:
    """Link an edition to the resolution that approved it. None removes the link.

    The PDF gains the date of approval, unless it is published or was sent.
    """
    edition = lock_record(edition, Edition.objects.with_superseded())
    check_is_report(edition)
    previous = edition.resolution
    edition.resolution = resolution
    edition.save(update_fields=["resolution"])
    if previous != resolution and not (edition.published_on or edition.deliveries.exists()):
        _save_with_pdf(edition, on=today(), reason="Vote d’approbation")
    audit.record(edition, "observatory.approve", changes={"resolution": [previous, resolution]}, user=user)


@transaction.atomic
def set_published(*, edition: Edition, published: bool, user: User | None = None) -> None:
    """Publish an edition that no later one has replaced, or withdraw a published one from the site."""
    check = check_can_publish if published else check_is_published
    check(lock_record(edition, Edition.objects.with_superseded()))
    edition.published_on = today() if published else None
    edition.save(update_fields=["published_on"])
    audit.record(
        edition, "observatory.publish_edition" if published else "observatory.withdraw_edition", user=user
    )


def get_integrity_error(edition: Edition) -> str:
    """Check an edition and its annexes against their checksums. Return the error in English, or ""."""
    try:
        with edition.file.open("rb") as file:
            if compute_edition_checksum(edition.content, file.read()) != edition.sha256:
                return "its content or its PDF changed"
        for annex in edition.content["annexes"]:
            with Annex.objects.get(pk=annex["key"]).file.open("rb") as file:
                if hashlib.sha256(file.read()).hexdigest() != annex["sha256"]:
                    return "an annex changed"
    except FileNotFoundError, ObjectDoesNotExist:
        return "a file is missing"
    return ""
