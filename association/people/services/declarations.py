"""Services that record declarations of interests, log access to them and send expiry reminders."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from typing import TYPE_CHECKING, Any, TypedDict

from django.db import transaction
from django.db.models import OuterRef, Q, QuerySet, Subquery

from association.people.models import DeclarationAccess, InterestDeclaration, InterestLink, Person, User
from association.people.models.interests import hash_declarant_email
from association.people.rules.declarations import EXPIRY_NOTICE_PERIOD, get_declaration_expiry
from association.people.services.email_verification import get_all_verified_addresses
from cms.core import audit
from cms.core.dated import check_not_future, today
from cms.core.errors import BusinessRuleError
from cms.mail.services import queue_email
from cms.reminders import get_due_reminder

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

LINK_FIELDS = ("company", "nature", "subject", "start_on", "end_on", "amount_band")
REMINDER_OFFSETS = {"before": -EXPIRY_NOTICE_PERIOD, "on": timedelta(0)}


@transaction.atomic
def declare_interests(
    *,
    person: Person,
    nothing_to_declare: bool,
    links: Iterable[Mapping[str, Any]] = (),
    source: str,
    on: date | None = None,
    user: User | None = None,
    declarant_email_hash: str | None = None,
) -> InterestDeclaration:
    """Record a declaration of interests, valid for one year.

    The person is notified if another account records it for them.

    Args:
        links: One dict per link, with the keys in LINK_FIELDS.
        on: The date of the declaration, today by default.
        declarant_email_hash: The declarant's address, hashed with hash_declarant_email(). It defaults to the
            address of their account, or else their preferred address.

    Raises:
        BusinessRuleError: Both or neither of `nothing_to_declare` and `links` are given, the date is in the
            future, or a link ends before it starts.
    """
    on = on or today()
    person = Person.objects.locked(person)
    links = list(links)
    if nothing_to_declare and links:
        raise BusinessRuleError(
            "Vous ne pouvez pas à la fois déclarer des liens et n’en déclarer aucun : supprimez les liens, "
            "ou décochez la case."
        )
    if not nothing_to_declare and not links:
        raise BusinessRuleError("Ajoutez au moins un lien, ou déclarez n’en avoir aucun.")
    check_not_future(on, "La date de la déclaration")
    if any(link.get("end_on") and link["end_on"] < link["start_on"] for link in links):
        raise BusinessRuleError("La date de fin d’un lien doit être postérieure à sa date de début.")
    declarant_email = person.user.email if person.user else person.preferred_email
    declaration = InterestDeclaration.objects.create(
        person=person,
        nothing_to_declare=nothing_to_declare,
        declared_on=on,
        valid_until=get_declaration_expiry(on),
        source=source,
        recorded_by=user,
        declarant_email_hash=hash_declarant_email(declarant_email)
        if declarant_email_hash is None
        else declarant_email_hash,
    )
    InterestLink.objects.bulk_create(_build_interest_link(declaration, link) for link in links)
    audit.record(person, "people.declare_interests", user=user, data={"declaration": declaration.pk})
    if user and user.pk != person.user_id and (contact := person.preferred_contact):
        queue_email(
            kind="people.declared_for_you",
            to=contact.address,
            has_unverified_recipient=contact.is_unverified_third_party,
            template="association/people/emails/declared_for_you.html",
            context={"person": person, "by": str(user), "declared_on": on},
            recipient=person,
        )
    return declaration


def _build_interest_link(declaration: InterestDeclaration, values: Mapping[str, Any]) -> InterestLink:
    empty = {name: None if name.endswith("_on") else "" for name in LINK_FIELDS}
    given = {name: value for name, value in values.items() if name in LINK_FIELDS and value}
    return InterestLink(declaration=declaration, **empty | given)


@transaction.atomic
def log_declaration_access(
    *, declaration: InterestDeclaration, reader: User, reason: str
) -> DeclarationAccess:
    """Record who read a declaration and why. The declarant can see this entry.

    Raises:
        BusinessRuleError: The reason is blank.
    """
    if not reason.strip():
        raise BusinessRuleError("Indiquez le motif de la consultation.")
    access = DeclarationAccess.objects.create(declaration=declaration, reader=reader, reason=reason.strip())
    audit.record(
        declaration.person, "people.read_interests", user=reader, data={"declaration": declaration.pk}
    )
    return access


def get_latest_declaration(person: Person, on: date | None = None) -> InterestDeclaration | None:
    """Return the latest declaration made on or before a day (today by default), even if it has expired."""
    return person.declarations.filter(declared_on__lte=on or today()).first()


def get_own_declarations(user: User) -> QuerySet[InterestDeclaration]:
    """Return the declarations of the account's Person whose content the account may read."""
    return InterestDeclaration.objects.filter(person__user=user).readable_by_declarant(
        get_all_verified_addresses(user), user.pk
    )


class LatestDeclaration(TypedDict):
    declaration_pk: int | None
    declared_on: date | None
    declared_until: date | None


def annotate_latest_declaration(
    people: QuerySet[Person], on: date | None = None
) -> QuerySet[WithAnnotations[Person, LatestDeclaration]]:
    """Annotate people with their latest declaration of interests by a day, today by default."""
    declarations = InterestDeclaration.objects.filter(person=OuterRef("pk"), declared_on__lte=on or today())
    latest_first = declarations.order_by("-declared_on", "-pk")
    return people.annotate(
        declaration_pk=Subquery(latest_first.values("pk")[:1]),
        declared_on=Subquery(latest_first.values("declared_on")[:1]),
        declared_until=Subquery(latest_first.values("valid_until")[:1]),
    )


def filter_by_declaration_status(people: QuerySet[Person], status: str) -> QuerySet[Person]:
    """Filter people by the current status of their declaration.

    Args:
        people: A queryset from annotate_latest_declaration().
        status: "valid", "expiring", "expired" or "missing".
    """
    on = today()
    soon = on + EXPIRY_NOTICE_PERIOD
    conditions = {
        "valid": Q(declared_until__gt=soon),
        "expiring": Q(declared_until__gt=on, declared_until__lte=soon),
        "expired": Q(declared_until__lte=on),
        "missing": Q(declared_until=None),
    }
    return people.filter(conditions[status])


def send_declaration_reminders(on: date | None = None) -> None:
    """Remind people 30 days before their latest declaration expires, and on the day it does."""
    on = on or today()
    expiring = InterestDeclaration.objects.filter(valid_until__range=(on, on + EXPIRY_NOTICE_PERIOD))
    for declaration in expiring.select_related("person").prefetch_related("person__emails"):
        person = declaration.person
        if person.preferred_email and declaration == get_latest_declaration(person, on):
            reminder = get_due_reminder(REMINDER_OFFSETS, declaration.valid_until, on)
            queue_email(
                kind="people.declaration_reminder",
                to=person.preferred_email,
                template="association/people/emails/declaration_reminder.html",
                context={"declaration": declaration, "person": person, "today": on},
                recipient=person,
                key=f"people.declaration:{declaration.pk}:{reminder}",
            )
