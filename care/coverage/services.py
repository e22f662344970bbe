"""Needs: told by a member, sent to the authority."""

import hashlib

from django.db import transaction

from association.records.dated import today
from care.coverage import papers
from care.models import RegionalNeed
from cms.backoffice import audit
from cms.backoffice.errors import Refusal
from cms.outbox.services import write

NOTHING = "Le registre n’a aucun besoin ouvert."


def tell_need(*, organisation, topic, title, description):
    """Record what a member needs; the same words sent twice are kept once."""
    said = {"organisation": organisation, "topic": topic, "title": title, "description": description}
    if not RegionalNeed.objects.filter(closed_on=None, **said).exists():
        RegionalNeed.objects.create(**said)


@transaction.atomic
def send_needs(*, to, word, user=None):
    """Write to the authority with the open needs; the same message leaves once a day. Raises Refusal."""
    needs = list(papers.open_needs().select_for_update(of=("self",)))
    if not needs:
        raise Refusal(NOTHING)
    said = (to.lower(), word, [(one.pk, one.title, one.description) for one in needs])
    write(
        kind="care.needs",
        to=to,
        template="care/needs",
        context={"count": len(needs), "word": word},
        attachments=[papers.document(needs), papers.spreadsheet(needs)],
        key=f"care.needs:{today()}:{hashlib.sha256(repr(said).encode()).hexdigest()[:16]}",
    )
    RegionalNeed.objects.filter(pk__in=[one.pk for one in needs]).update(sent_on=today())
    audit.record_all(needs, "care.send_needs", user=user)
