"""The network itself: its identity, its territory, its colleges, its founding texts."""

from wagtail.models import Site

from association.membership.models import College, FoundingText, MembershipRules
from association.organisations.models import Authority, Region, TerritorySettings
from cms.site.pages.models import NetworkSettings
from demo.key_dates import AGREEMENTS, CHARTERS, FOUNDING
from demo.utils.records import update_record

NAME = "Réseau régional de cancérologie — Occitanie"

#: (slug, name, short name, board seats, description).
COLLEGES = [
    ("etablissements-autorises", "Établissements autorisés", "Autorisés", 24,
     "Établissements de santé autorisés au traitement du cancer."),
    ("autres-etablissements", "Autres établissements de santé", "Autres établissements", 6,
     "Établissements associés, soins de suite, hôpitaux de proximité."),
    ("centres-de-coordination", "Centres de coordination en cancérologie", "3C", 8,
     "Cellules qualité qui organisent les réunions de concertation de leur territoire."),
    ("liberaux", "Professionnels libéraux", "Libéraux", 8,
     "Unions régionales, syndicats et associations de professionnels, maisons de santé."),
    ("usagers", "Usagers", "Usagers", 6,
     "Associations de patients, de proches et d’usagers du système de santé."),
    ("autres-membres", "Autres membres", "Autres", 4,
     "Réseaux de santé, sociétés savantes, registres, dépistage, hospitalisation à domicile."),
]  # fmt: skip


def set_up_network():
    """Set the network's identity and territory. Return ({slug: College}, {(kind, version): FoundingText})."""
    region = Region.objects.get(name="Occitanie")
    update_record(
        NetworkSettings.load(),
        name=NAME,
        short_name="Réseau Occitanie",
        territory="Occitanie",
        siren="000000000",
        address="1 place de l’Exemple\n31000 Toulouse",
        phone="05 36 49 10 00",
        email="contact@demo.invalid",
    )
    update_record(Site.objects.get(is_default_site=True), site_name=NAME)
    update_record(
        TerritorySettings.load(), region=region, authority=Authority.objects.get(code="ars-occitanie")
    )
    return _create_colleges(), _create_founding_texts()


def _create_colleges():
    created = College.objects.bulk_create(
        [
            College(
                slug=slug, name=name, short_name=short_name, board_seats=seats, description=about, order=order
            )
            for order, (slug, name, short_name, seats, about) in enumerate(COLLEGES, start=1)
        ]
    )
    return {college.slug: college for college in created}


def _create_founding_texts():
    kinds = FoundingText.Kind
    required = [kinds.FOUNDING_AGREEMENT.value, kinds.NETWORK_CHARTER.value]
    update_record(MembershipRules.load(), required_texts=required)
    versions = [
        *((kinds.FOUNDING_AGREEMENT, *version) for version in AGREEMENTS),
        *((kinds.NETWORK_CHARTER, *version) for version in CHARTERS),
        (kinds.STATUTES, "1", FOUNDING, "Assemblée générale constitutive"),
        (kinds.INTERNAL_RULES, "1", FOUNDING, "Assemblée générale constitutive"),
    ]
    created = FoundingText.objects.bulk_create(
        [
            FoundingText(kind=kind, version=version, adopted_on=adopted_on, adopted_by=adopted_by)
            for kind, version, adopted_on, adopted_by in versions
        ]
    )
    return {(text.kind, text.version): text for text in created}
