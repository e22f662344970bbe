"""Two pending applications and a half-signed campaign.

Only fictitious organisations are shown unfavourably: all real establishments have signed.
"""

from datetime import date, timedelta

from association.membership.joining.services.signing import get_required_texts, get_signing_recipients
from association.membership.models import (
    Application,
    FoundingText,
    Membership,
    Signature,
    SignatureCampaign,
    SigningLink,
)
from association.organisations.models import OrganisationType
from demo.association.organisations.organisations import is_invented
from demo.association.people.identities import pick_full_name
from demo.key_dates import NEW_CHARTER
from demo.utils.dates import local_datetime
from demo.utils.randomness import seeded_random

OPENED_ON = date(2026, 10, 5)
DEADLINE = date(2026, 12, 18)
CHANGES = (
    "L’article 4 précise la participation à l’évaluation commune, et l’article 7 la place des patients "
    "partenaires dans les groupes de travail."
)
#: (name, type, postal address, college, state, application date, message, answer).
APPLICATIONS = [
    (
        "Maison de santé du Pays d’Olmes",
        "maison-sante",
        ("12 rue de l’Exemple", "09300", "Lavelanet"),
        "liberaux",
        Application.State.RECEIVED,
        date(2026, 11, 12),
        "Quatre médecins et trois infirmières suivent à domicile des personnes sous chimiothérapie orale.",
        "",
    ),
    (
        "Association Les Rubans du Gévaudan",
        "association-patients",
        ("3 place de l’Exemple", "48000", "Mende"),
        "usagers",
        Application.State.CORRECTION,
        date(2026, 11, 3),
        "",
        "Quel est votre numéro SIRET ? Et qui suppléera votre présidente ?",
    ),
]


def create_applications_and_campaign(colleges, secretary):
    """Create the campaign, the applications and the procedure, handled by the `secretary` account."""
    _create_campaign()
    _create_applications(colleges, secretary)


def _create_applications(colleges, secretary):
    types = {entry.code: entry for entry in OrganisationType.objects.all()}
    created = []
    for name, kind, (street, postcode, city), college, state, day, message, answer in APPLICATIONS:
        rng = seeded_random(name)
        contact = pick_full_name(rng).split(" ", 1)
        holder = pick_full_name(rng).split(" ", 1)
        asked = bool(answer)
        created.append(
            Application(
                name=name, type=types[kind], street=street, postcode=postcode, city=city,
                college=colleges[college], state=state, message=message, answer=answer,
                contact_first_name=contact[0], contact_last_name=contact[1], contact_function="Secrétariat",
                contact_email=f"secretariat@{postcode}-exemple.invalid", contact_phone="05 36 49 15 15",
                holder_first_name=holder[0], holder_last_name=holder[1], holder_function="Présidence",
                holder_email=f"presidence@{postcode}-exemple.invalid",
                confirmed_at=local_datetime(day, 11, 0), decided_by=secretary if asked else None,
                decided_at=local_datetime(day + timedelta(days=2), 10, 0) if asked else None,
            )
        )  # fmt: skip
    Application.objects.bulk_create(created)
    for application, row in zip(created, APPLICATIONS, strict=True):
        application.texts.set(get_required_texts(row[5]))
        Application.objects.filter(pk=application.pk).update(created_at=local_datetime(row[5], 10, 0))


def _create_campaign():
    """Create the campaign for the new charter, signed by all real members and half of the fictitious ones."""
    version, adopted_on, adopted_by = NEW_CHARTER
    opened_at = local_datetime(OPENED_ON, 10, 0)
    [text] = FoundingText.objects.bulk_create(
        [FoundingText(kind="network_charter", version=version, adopted_on=adopted_on, adopted_by=adopted_by)]
    )
    [campaign] = SignatureCampaign.objects.bulk_create(
        [
            SignatureCampaign(
                text=text,
                due_on=DEADLINE,
                message=CHANGES,
                opened_at=opened_at,
            )
        ]
    )
    SignatureCampaign.objects.filter(pk=campaign.pk).update(created_at=opened_at - timedelta(days=3))
    links = []
    signatures = []
    members = Membership.objects.active().select_related("organisation").with_college()
    members = members.order_by("college_order", "organisation__search_text", "pk")
    recipients = get_signing_recipients(membership.organisation for membership in members)
    for rank, membership in enumerate(members):
        invented = is_invented(membership.organisation)
        rng = seeded_random(f"charte {membership}")
        link = SigningLink(membership=membership, campaign=campaign, asked_on=OPENED_ON)
        links.append(link)
        if recipient := recipients.get(membership.organisation_id):
            link.person = recipient.record
            link.email = recipient.address
            link.sent_at = opened_at
        if not invented or rank % 2:
            signatures.append(
                Signature(
                    membership=membership,
                    text=text,
                    signed_on=OPENED_ON + timedelta(days=rng.randint(1, 40)),
                    signatory=pick_full_name(rng) if invented else "La direction",
                    capacity="présidence" if invented else "représentation légale",
                )
            )
            link.answered_at = local_datetime(signatures[-1].signed_on, 10, 0)
    SigningLink.objects.bulk_create(links)
    Signature.objects.bulk_create(signatures)
