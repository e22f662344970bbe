"""The services that give the sites and the partnerships of an absorbed organisation to its successor."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.organisations.models import Organisation, Partnership
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


def check_can_absorb(organisation: Organisation, into: Organisation, on: date) -> None:
    """Raise BusinessRuleError unless `into` is another organisation, open that day and fit for the sites."""
    if into.pk == organisation.pk:
        raise BusinessRuleError("Une organisation ne peut pas fusionner avec elle-même.")
    if into.closed_on and into.closed_on <= on:
        raise BusinessRuleError(f"« {into} » est fermée depuis le {into.closed_on:%d/%m/%Y}.")
    if into.kind != Organisation.Kind.LEGAL_ENTITY and organisation.sites.exists():
        raise BusinessRuleError(
            f"« {into} » ne peut pas reprendre de sites : choisissez une entité juridique."
        )


@transaction.atomic
def attach_site(*, site: Organisation, into: Organisation, user: User | None) -> None:
    """Make a site depend on another legal entity."""
    site = lock_record(site)
    audit.record(site, "wagtail.edit", user=user, changes={"parent": [str(site.parent), str(into)]})
    site.parent = into
    site.save(update_fields=["parent", "updated_at"])


@transaction.atomic
def end_partnership(
    *, partnership: Partnership, on: date, into: Organisation | None = None, user: User | None
) -> None:
    """End a partnership on a date, or delete one that had not begun. With `into`, it goes on there."""
    if into:
        successor = Partnership.objects.create(
            organisation=into,
            kind=partnership.kind,
            subject=partnership.subject,
            start_on=max(on, partnership.start_on),
            end_on=partnership.end_on,
        )
        audit.record(successor, "wagtail.create", user=user)
    audit.record(partnership, "wagtail.edit", user=user, changes={"end_on": [partnership.end_on, on]})
    if partnership.start_on < on:
        partnership.end_on = on
        partnership.save(update_fields=["end_on"])
    else:
        partnership.delete()
