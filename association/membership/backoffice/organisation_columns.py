"""The columns that memberships give to the list of organisations.

They read the prefetched `listed_memberships` and `listed_terms`, as they were on the day of the list.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal
from functools import cache
from typing import TYPE_CHECKING, Any

from django.db.models import F, Q, QuerySet

from association.finance.customer_accounts import Account
from association.membership.backoffice.requirements import get_missing_requirements
from association.membership.models import Membership
from association.membership.representatives.models import Representative
from association.membership.rules.lifecycle import Status
from cms.core.french import format_list, round_to_cents

if TYPE_CHECKING:
    from association.people.models import User
    from cms.backoffice.viewsets import Accessor

VIEW_DUES = "membership.view_due"
VIEW_MEMBERSHIPS = "membership.view_membership"
VIEW_REPRESENTATIVES = "membership.view_representative"
#: These labels leave room for the other columns.
SHORT_STATUS_LABELS = {Status.ADMITTED: "À signer", Status.REFUSED: "Refus", Status.RESIGNED: "Démission"}


def select_memberships(on: date | None) -> QuerySet[Membership]:
    """Return the memberships that are known on a day, with `status_on`. That of a row is its first one."""
    memberships = Membership.objects.with_status(on).filter(Q(status_on__isnull=False))
    return memberships.order_by(F("ended_on").desc(nulls_first=True), "-pk")


def get_membership(organisation: Any) -> Any:
    return next(iter(organisation.listed_memberships), None)


def read_membership(attribute: str) -> Callable[[Any], object]:
    return lambda organisation: getattr(get_membership(organisation), attribute, None)


def get_status_label(organisation: Any) -> str:
    return Status(organisation.membership_status).label if organisation.membership_status else ""


def get_short_status_label(organisation: Any) -> str:
    return SHORT_STATUS_LABELS.get(organisation.membership_status) or get_status_label(organisation)


def format_missing_requirements(organisation: Any) -> str:
    membership = get_membership(organisation)
    requirements = get_missing_requirements(membership) if membership else []
    return format_list(requirements) if requirements else ""


def read_representatives(kind: Representative.Kind, attribute: str) -> Callable[[Any], str]:
    """Return the accessor of a column that gives an attribute of the holder, or of each deputy."""

    def get_cell(organisation: Any) -> str:
        if organisation.membership_status not in Status.open():
            return ""
        people = [term.person for term in organisation.listed_terms if term.kind == kind]
        return ", ".join(filter(None, (getattr(person, attribute) for person in people)))

    return get_cell


def get_unpaid_amount(organisation: Any) -> Decimal | None:
    return round_to_cents(organisation.amount_owed) or None


get_holder_name = read_representatives(Representative.Kind.HOLDER, "formal_name")
get_holder_email = read_representatives(Representative.Kind.HOLDER, "preferred_email")
MEMBERSHIP_EXPORT: list[Any] = [
    ("Adhésion", get_status_label),
    ("Collège", read_membership("college_name")),
    ("Membre depuis le", read_membership("active_from")),
    ("Jusqu’au", read_membership("last_day")),
    ("Éléments manquants", format_missing_requirements, VIEW_MEMBERSHIPS),
    ("Entrée par le réseau", read_membership("territorial_network")),
    ("Représentant", get_holder_name, VIEW_REPRESENTATIVES),
    ("E-mail du représentant", get_holder_email, VIEW_REPRESENTATIVES),
    (
        "Téléphone du représentant",
        read_representatives(Representative.Kind.HOLDER, "phone"),
        "people.change_person",
    ),
    ("Suppléants", read_representatives(Representative.Kind.DEPUTY, "formal_name"), VIEW_REPRESENTATIVES),
    (
        "E-mails des suppléants",
        read_representatives(Representative.Kind.DEPUTY, "preferred_email"),
        VIEW_REPRESENTATIVES,
    ),
    ("Reste dû", get_unpaid_amount, VIEW_DUES),
]


def get_lazy_columns(user: User, on: date | None) -> list[tuple[str, Accessor]]:
    """Return the columns that make one query for the whole list, and only if they are shown or exported."""

    @cache
    def get_member_keys() -> set[int]:
        return set(Membership.objects.active(on).values_list("organisation", flat=True))

    def has_member_entity(organisation: Any) -> bool | None:
        return organisation.parent_id in get_member_keys() if organisation.parent_id else None

    columns: list[tuple[str, Accessor]] = [("Entité juridique adhérente", has_member_entity)]
    if user.has_perm(VIEW_DUES):
        get_credits = cache(Account.for_membership_staff(user).get_credits)
        columns.append(("Trop-perçu", lambda organisation: get_credits().get(organisation.pk)))
    return columns
