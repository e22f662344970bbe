"""Consents, declarations of interests and public profiles of the fictitious people."""

from datetime import UTC, date, datetime, timedelta

from django.db.models import prefetch_related_objects

from association.groups.models import GroupRole
from association.people.models import (
    Consent,
    ConsentPurpose,
    ConsentText,
    InterestDeclaration,
    InterestLink,
    PublicProfile,
)
from association.people.models.interests import hash_declarant_email
from association.people.rules.declarations import get_declaration_expiry
from association.records.names import slug_for
from demo.size import by_size
from demo.utils.randomness import seeded_random

#: All these companies are fictitious.
COMPANIES = ["Laboratoire Exemple", "Dispositifs Démo", "Imagerie d’Essai"]
LINKS = [
    (InterestLink.Nature.SPEAKING, "Intervention à une journée régionale"),
    (InterestLink.Nature.HOSPITALITY, "Invitation à un congrès"),
    (InterestLink.Nature.TRIAL, "Investigateur d’une étude"),
    (InterestLink.Nature.CONSULTING, "Avis sur un dossier d’information"),
]
BANDS = [
    InterestLink.AmountBand.NONE,
    InterestLink.AmountBand.UNDER_1000,
    InterestLink.AmountBand.UNDER_5000,
]
#: Per purpose: the percentage of people who answered, and the percentage of those who agreed.
ANSWERS = {
    ConsentPurpose.NEWSLETTERS: (70, 85),
    ConsentPurpose.SURVEYS: (40, 60),
    ConsentPurpose.IMAGE: (25, 70),
}
DECLARED = 60
WITH_LINKS = 30
PUBLISHED = 5
LEADS_PUBLISHED = 60


def create_declarations_and_consents(posts):
    """Create declarations, consents and public profiles for the people of `posts`."""
    _create_declarations(posts)
    leads = set(GroupRole.objects.active().filter(role=GroupRole.Role.LEAD).values_list("person", flat=True))
    published = [
        post.person
        for rank, post in enumerate(posts)
        if _draw_random_percent("profile", rank) < (LEADS_PUBLISHED if post.person.pk in leads else PUBLISHED)
    ]
    published = by_size(small=published[::3], full=published)
    _create_consents(posts, published)
    PublicProfile.objects.bulk_create(
        PublicProfile(
            person=person,
            slug=f"{slug_for(str(person))}-{person.pk}",
            published=True,
            show_title=True,
            show_professions=True,
            show_specialties=True,
            show_affiliations=True,
            show_groups=True,
        )
        for person in published
    )


def _create_declarations(posts):
    declarations = []
    links = []
    prefetch_related_objects([post.person for post in posts], "emails")
    for rank, post in enumerate(posts):
        rng = seeded_random(f"interests {rank}")
        if rng.randrange(100) >= DECLARED:
            continue
        on = date(2025, 3, 1) + timedelta(days=rng.randint(0, 480))
        declaration = InterestDeclaration(
            person=post.person,
            nothing_to_declare=rng.randrange(100) >= WITH_LINKS,
            declared_on=on,
            valid_until=get_declaration_expiry(on),
            source=InterestDeclaration.Source.PAPER,
            declarant_email_hash=hash_declarant_email(post.person.preferred_email),
        )
        declarations.append(declaration)
        if not declaration.nothing_to_declare:
            links += [_build_interest_link(declaration, rng) for _ in range(rng.randint(1, 2))]
    InterestDeclaration.objects.bulk_create(declarations)
    InterestLink.objects.bulk_create(links)


def _build_interest_link(declaration, rng):
    nature, subject = rng.choice(LINKS)
    return InterestLink(
        declaration=declaration,
        company=rng.choice(COMPANIES),
        nature=nature,
        subject=subject,
        start_on=date(2023, 1, 1) + timedelta(days=rng.randint(0, 700)),
        amount_band=rng.choice(BANDS),
    )


def _create_consents(posts, published):
    texts = {text.purpose: text for text in ConsentText.objects.order_by("version")}
    rows = []
    for rank, post in enumerate(posts):
        for purpose, (answered, yes) in ANSWERS.items():
            if _draw_random_percent(purpose, rank) < answered:
                given = _draw_random_percent(f"{purpose} given", rank) < yes
                rows.append(_build_consent(post.person, texts[purpose], given, rank))
    text = texts[ConsentPurpose.PUBLIC_PROFILE]
    rows += [_build_consent(person, text, True, rank) for rank, person in enumerate(published)]
    Consent.objects.bulk_create(rows)


def _build_consent(person, text, given, rank):
    at = datetime(2026, 2, 2, 9, tzinfo=UTC) + timedelta(hours=_draw_random_percent("hour", rank) * 30)
    return Consent(
        person=person,
        purpose=text.purpose,
        text=text,
        given=given,
        at=at,
        source=Consent.Source.PAPER,
    )


def _draw_random_percent(name, rank):
    """Return a number from 0 to 99 that depends only on the name and the rank."""
    return seeded_random(f"{name} {rank}").randrange(100)
