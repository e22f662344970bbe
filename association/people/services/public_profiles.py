"""Public profiles: which ones are visible, and what their owners choose to show."""

from __future__ import annotations

from itertools import chain, count

from django.db import transaction
from django.db.models import OuterRef, QuerySet, Subquery
from django.utils import timezone

from association.people.models import Consent, ConsentPurpose, Person, PublicProfile, User
from association.people.services import account_names
from association.people.services.consents import has_consented, record_consent
from association.records.names import slug_for
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import elide
from cms.mail.services import queue_email

VISIBILITY_FIELDS = (
    "show_title",
    "show_professions",
    "show_specialties",
    "show_affiliations",
    "show_groups",
    "show_phone",
    "show_presentation",
)


@transaction.atomic
def set_public_profile(
    *, person: Person, published: bool, user: User, presentation: str = "", **shown: bool
) -> PublicProfile:
    """Create or update a person's public profile.

    Publishing records their consent, and unpublishing records its withdrawal.

    Args:
        shown: Values for VISIBILITY_FIELDS. A missing one is set to False.
    """
    person = Person.objects.locked(person)
    profile = PublicProfile.objects.filter(person=person).first() or PublicProfile(
        person=person, slug=_make_unique_slug(person)
    )
    for name in VISIBILITY_FIELDS:
        setattr(profile, name, bool(shown.get(name)))
    profile.presentation = presentation.strip()
    profile.published = published
    profile.save()
    if published or has_consented(person, ConsentPurpose.PUBLIC_PROFILE):
        record_consent(
            person=person,
            purpose=ConsentPurpose.PUBLIC_PROFILE,
            given=published,
            source=Consent.Source.SPACE,
            user=user,
            at=timezone.now(),
        )
    audit.record(person, "people.publish_profile", user=user, data={"published": published})
    return profile


def check_awaits_confirmation(person: Person) -> None:
    """Raise BusinessRuleError unless the person is still there and staff must confirm their identity."""
    person.check_not_departed()
    if not person.needs_staff_confirmation:
        raise BusinessRuleError(f"L’identité {elide('de', person)} est déjà confirmée.")


@transaction.atomic
def confirm_identity(*, person: Person, seen: str | None = None, user: User | None = None) -> Person:
    """Record that staff verified what a person declared about themselves, so that the site may publish it.

    A person who asked for a public profile is notified that it is now online.

    Args:
        seen: The `updated_at` of the version that staff reviewed, in ISO format.

    Raises:
        BusinessRuleError: Nothing awaits confirmation, or the record has changed since `seen`.
    """
    person = Person.objects.locked(person)
    check_awaits_confirmation(person)
    if seen and seen != person.updated_at.isoformat():
        raise BusinessRuleError(
            "Cette personne vient de modifier ses informations : vérifiez-les, puis confirmez."
        )
    person.to_confirm = ""
    person.save(update_fields=["to_confirm", "updated_at"])
    audit.record(person, "people.recognise", user=user)
    if person.user:
        account_names.sync_account_name(user=person.user)
    if person.preferred_email and get_published_profiles().filter(person=person).exists():
        queue_email(
            kind="people.profile_online",
            to=person.preferred_email,
            template="association/people/emails/profile_online.html",
            context={"person": person},
            recipient=person,
        )
    return person


def get_published_profiles() -> QuerySet[PublicProfile]:
    """Return the profiles visible to the public.

    They are published, their consent is not withdrawn, and the person is confirmed and has not departed.
    """
    consents = Consent.objects.filter(person=OuterRef("person"), purpose=ConsentPurpose.PUBLIC_PROFILE)
    latest_consent = Subquery(consents.order_by("-at", "-pk").values("given")[:1])
    profiles = PublicProfile.objects.filter(published=True, person__to_confirm="", person__departed_on=None)
    return profiles.annotate(agreed=latest_consent).filter(agreed=True)


def get_published_profile(slug: str) -> PublicProfile | None:
    return get_published_profiles().select_related("person").filter(slug=slug).first()


def _make_unique_slug(person: Person) -> str:
    base = slug_for(str(person))[:150]
    taken = set(PublicProfile.objects.filter(slug__startswith=base).values_list("slug", flat=True))
    numbered_slugs = (f"{base}-{number}" for number in count(2))
    return next(slug for slug in chain([base], numbered_slugs) if slug not in taken)
