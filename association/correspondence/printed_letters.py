"""The trace that a letter leaves on the records that it was printed for."""

from __future__ import annotations

from collections.abc import Collection
from hashlib import sha256
from html import escape

from django.db import transaction

from association.correspondence import access
from association.correspondence.models import Correspondence
from association.correspondence.services import get_author_name
from association.people.models import User
from cms.core import audit
from cms.core.dated import today


@transaction.atomic
def record_printed_letter(
    *,
    subject: str,
    text: str,
    person_ids: Collection[int],
    organisation_ids: Collection[int] = (),
    user: User,
) -> Correspondence:
    """Store a letter once for all its recipients. Printing it again on the same day adds nothing.

    It is read by its author, and by those who may change the records that were written to.

    Args:
        text: Plain text, whose paragraphs are parted by an empty line.
    """
    identity = [user.pk, today(), subject, text, sorted(person_ids), sorted(organisation_ids)]
    paragraphs = [escape(paragraph).replace("\n", "<br>") for paragraph in text.split("\n\n")]
    records = access.ORGANISATIONS if organisation_ids else access.PEOPLE
    letter, created = Correspondence.objects.get_or_create(
        key=sha256(repr(identity).encode()).hexdigest(),
        defaults={
            "kind": Correspondence.Kind.PRINTED,
            "subject": subject,
            "body": "".join(f"<p>{paragraph}</p>" for paragraph in paragraphs),
            "author": user,
            "author_name": get_author_name(user),
            "read_permission": records.change,
            "author_keeps_access": True,
        },
    )
    if created:
        letter.people.add(*person_ids)
        letter.organisations.add(*organisation_ids)
        data = {"records": len(organisation_ids or person_ids)}
        audit.record(letter, "correspondence.print", user=user, data=data)
    return letter
