"""Designation of the people named in an application as representatives, creating them if they are new."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.utils import timezone

from association.membership.representatives.models import Representative
from association.membership.representatives.services import representatives
from association.people.models import Person, PersonEmail, User
from association.people.rules.names import make_person_name_key
from association.people.services.affiliations import begin_affiliation
from association.people.services.new_people import create_person
from cms.mail.services import queue_email
from cms.privacy.mentions import REDACTED_PLACEHOLDER

if TYPE_CHECKING:
    from association.membership.models import Application
    from association.organisations.models import Organisation


EMAIL_SOURCE = PersonEmail.FROM_APPLICATION
REPRESENTATIVE_KINDS = (Representative.Kind.HOLDER, Representative.Kind.DEPUTY)


def find_matching_people(first_name: str, last_name: str, email: str) -> QuerySet[Person]:
    """Return the people who share the name or the e-mail address of someone named in an application."""
    if not last_name:
        return Person.objects.none()
    same_name = Person.objects.filter(name_key=make_person_name_key(last_name, first_name))
    return same_name | Person.objects.with_email(email)


def designate_from_application(
    application: Application,
    organisation: Organisation,
    *,
    holder: Person | None = None,
    deputy: Person | None = None,
    user: User | None = None,
) -> None:
    """Designate the holder, and the deputy if the application names one, as representatives from today.

    Call this inside the transaction that accepts the application. A person who already represents the
    organisation is left unchanged, and one whose details were erased is left out. An applicant can name
    anybody, so an existing person is notified by e-mail and no affiliation is added to their record.

    Args:
        holder: An existing person, or None to create one with the e-mail address and job title entered.
        deputy: The same, for the deputy.

    Raises:
        BusinessRuleError: The organisation already has another holder.
    """
    today = timezone.localdate()
    for kind, existing in zip(REPRESENTATIVE_KINDS, (holder, deputy), strict=True):
        first_name = getattr(application, f"{kind}_first_name")
        last_name = getattr(application, f"{kind}_last_name")
        function = getattr(application, f"{kind}_function")
        email = getattr(application, f"{kind}_email")
        if last_name in ("", REDACTED_PLACEHOLDER):
            continue
        person = existing or create_person(
            last_name=last_name,
            first_name=first_name,
            email=email,
            source=EMAIL_SOURCE,
            to_confirm=Person.ToConfirm.IDENTITY,
            user=user,
        )
        if existing is None:
            begin_affiliation(
                person=person,
                organisation=organisation,
                function=function,
                start_on=today,
                source=EMAIL_SOURCE,
                user=user,
            )
        if not organisation.representatives.active().filter(person=person).exists():
            representatives.designate(
                organisation=organisation,
                person=person,
                kind=kind,
                start_on=today,
                decision=f"Candidature en ligne n° {application.pk}",
                user=user,
            )
            if existing and existing.preferred_email:
                queue_email(
                    kind="membership.representatives_changed",
                    to=existing.preferred_email,
                    template="association/membership/joining/emails/named_by_applicant.html",
                    context={"person": existing, "organisation": organisation, "kind": kind},
                    recipient=existing,
                )
