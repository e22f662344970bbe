"""Requests for a declaration of interests, sent as an expiring personal link that needs no account."""

from datetime import timedelta

from django.db import transaction
from django.db.models import QuerySet

from association.people.models import InterestDeclaration, Person, User
from association.people.models.interests import hash_declarant_email
from association.people.rules.declarations import get_declaration_status
from association.people.services.declarations import get_latest_declaration
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import elide
from cms.links.tokens import PersonalLink
from cms.mail.services import queue_email

DECLARATION_LINK_MAX_AGE = timedelta(days=60)


class DeclarationLink(PersonalLink):
    """The link by which a person declares their interests. `data` is the hash of the address it went to."""

    target: Person
    purpose = "people.declaration"
    url_name = "requested_declaration"
    max_age = DECLARATION_LINK_MAX_AGE

    @classmethod
    def get_queryset(cls) -> QuerySet[Person]:
        return Person.objects.filter(departed_on=None)

    def get_recipient(self) -> Person:
        return self.target

    def get_data(self) -> str:
        return hash_declarant_email(self.target.preferred_email)

    def get_declaration(self) -> InterestDeclaration | None:
        """Return the declaration that the person has made since the link was issued, or None."""
        return self.target.declarations.filter(recorded_at__gte=self.issued_at).first()


@transaction.atomic
def request_declaration(*, person: Person, user: User) -> Person:
    """E-mail a person a link to declare their interests. At most one such e-mail is sent per day.

    Raises:
        BusinessRuleError: Their declaration is valid for more than 30 days, or they have no e-mail address.
    """
    person = Person.objects.locked(person)
    latest = get_latest_declaration(person)
    if latest and get_declaration_status(latest.declared_on, latest.valid_until, today()) == "valid":
        raise BusinessRuleError(
            f"La déclaration {elide('de', person)} est à jour, jusqu’au {latest.last_day:%d/%m/%Y}."
        )
    address = person.preferred_email
    if not address:
        raise BusinessRuleError(f"{person} n’a pas d’adresse e-mail : ajoutez-en une sur sa fiche.")
    queue_email(
        kind="people.declaration_request",
        to=address,
        template="association/people/emails/declaration_request.html",
        context={"person": person, "token": DeclarationLink(person).token},
        recipient=person,
        key=f"people.declaration_request:{person.pk}:{today()}",
    )
    audit.record(person, "people.ask_interests", user=user)
    return person
