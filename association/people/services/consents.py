"""Services that record and read consents. Each answer is stored with its text and how it was collected."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime

from django.db import transaction
from django.utils import timezone

from association.people.models import Consent, ConsentPurpose, ConsentText, Person, PublicProfile, User
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.services import queue_email


@dataclass(frozen=True)
class ConsentStatus:
    """The consent of a person for one purpose: the current text, and their latest answer."""

    purpose: str
    label: str
    text: ConsentText | None
    answer: Consent | None

    @property
    def given(self) -> bool:
        return self.answer is not None and self.answer.given


def get_consent_text(purpose: str, on: date | None = None) -> ConsentText:
    """Return the consent text in force for a purpose on a day, today by default.

    Raises:
        BusinessRuleError: No text is in force.
    """
    text = ConsentText.objects.filter(purpose=purpose, in_force_from__lte=on or today()).first()
    if text is None:
        raise BusinessRuleError("Aucun texte n’est en vigueur pour cette finalité.")
    return text


@transaction.atomic
def record_consent(
    *,
    person: Person,
    purpose: str,
    given: bool,
    source: str,
    user: User | None = None,
    at: datetime | None = None,
) -> Consent:
    """Record an answer to the consent text in force. Repeating the latest answer returns the existing row.

    The person is notified when another account records a yes for them. A no to the public profile unpublishes
    it.

    Args:
        at: When the answer was given, as an aware datetime. Now by default.

    Raises:
        BusinessRuleError: `at` is in the future, or no text is in force.
    """
    at = at or timezone.now()
    if at > timezone.now():
        raise BusinessRuleError("La date du consentement ne peut pas être dans le futur.")
    person = Person.objects.locked(person)
    text = get_consent_text(purpose, timezone.localtime(at).date())
    previous = person.consents.filter(purpose=purpose).first()
    if previous and previous.given == given and previous.text_id == text.pk:
        return previous
    consent = Consent.objects.create(
        person=person, purpose=purpose, text=text, given=given, at=at, source=source, recorded_by=user
    )
    audit.record(person, "people.consent", user=user, data={"consent": consent.pk, "purpose": purpose})
    if purpose == ConsentPurpose.PUBLIC_PROFILE and not person.consents.filter(purpose=purpose)[0].given:
        PublicProfile.objects.filter(person=person).update(published=False)
    if given and user and user.pk != person.user_id and (contact := person.preferred_contact):
        queue_email(
            kind="people.consent_noted",
            to=contact.address,
            has_unverified_recipient=contact.is_unverified_third_party,
            template="association/people/emails/consent_noted.html",
            context={"person": person, "by": str(user), "purpose": ConsentPurpose(purpose).label},
            recipient=person,
        )
    return consent


def get_consent_statuses(person: Person) -> list[ConsentStatus]:
    """Return the person's status for each ConsentPurpose, in declaration order.

    An answer to an earlier version of a text still applies until the person answers the new one.
    """
    answers = person.consents.select_related("text").order_by("at", "pk")
    latest = {answer.purpose: answer for answer in answers}
    current = ConsentText.objects.filter(in_force_from__lte=today()).order_by("version")
    texts = {text.purpose: text for text in current}
    return [
        ConsentStatus(purpose.value, purpose.label, texts.get(purpose.value), latest.get(purpose.value))
        for purpose in ConsentPurpose
    ]


def has_consented(person: Person, purpose: str) -> bool:
    """Return whether the person's latest answer for a purpose is yes."""
    latest = person.consents.filter(purpose=purpose).first()
    return latest is not None and latest.given
