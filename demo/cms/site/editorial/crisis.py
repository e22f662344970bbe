"""The archived crisis of spring 2020. Dates and titles follow public slides; the texts are fictitious.

Real facts: the page opened on 17 March 2020, the guide dates from 26 March, and the directory was published
on 15 April and updated on 7 December 2020 (public presentation of the Occitanie network, 2021).
"""

from dataclasses import dataclass
from datetime import date

from cms.site.editorial.models import Crisis, CrisisItem, CrisisPage
from cms.site.pages.models import HomePage, Theme
from demo.cms.site.pages.text import apply_typography
from demo.utils.dates import local_datetime

NETWORK = "Le réseau"
AGENCY = "Agence régionale de santé"
INSTITUTE = "Institut national du cancer"
USERS = "Associations de patients"
CARE = "parcours-de-soins"
MEETINGS = "rcp"
SUPPORT = "soins-de-support"
DRUGS = "medicaments"
EVERYONE = "everyone"
PATIENTS = "patients"
PROFESSIONALS = "professionals"

INTRODUCTION = (
    "Au printemps 2020, cette page rassemblait ce qu’il fallait savoir sur la prise en charge du cancer "
    "pendant la crise sanitaire. Démonstration : ne pas utiliser pour soigner. "
    "Les dates et les titres suivent une présentation publique du réseau d’Occitanie de 2021."
)


@dataclass(frozen=True)
class Item:
    published_on: date
    title: str
    source: str
    theme: str
    audience: str
    text: str
    updated_on: date | None = None


ITEMS = [
    Item(date(2020, 3, 17), "Une page pour rassembler les consignes", NETWORK, CARE, EVERYONE,
         "<p>Le réseau réunit ici les consignes reçues, au jour le jour. Une question sans réponse ? "
         "Écrivez-nous : elle servira à tous.</p>"),
    Item(date(2020, 3, 19), "Mon rendez-vous est-il maintenu ?", NETWORK, CARE, PATIENTS,
         "<p>Appelez votre service avant de vous déplacer. Certains rendez-vous se font au téléphone ou en "
         "vidéo. N’arrêtez pas un traitement de vous-même.</p>"),
    Item(date(2020, 3, 22), "Une lettre d’information consacrée à la crise", NETWORK, CARE, PROFESSIONALS,
         "<p>Elle part chaque semaine aux professionnels de la région. Le premier numéro fait le point sur "
         "les circuits de prise en charge.</p>"),
    Item(date(2020, 3, 26), "Guide d’organisation d’une réunion de concertation à distance", INSTITUTE,
         MEETINGS, PROFESSIONALS,
         "<p>Qui réunir, comment partager les images, ce que la fiche doit dire de la réunion tenue à "
         "distance.</p><ul><li>Le quorum reste le même.</li><li>La décision est tracée dans le dossier "
         "communicant.</li></ul>",
         date(2020, 4, 10)),
    Item(date(2020, 3, 30), "Laissez-passer des proches aidants", AGENCY, CARE, PATIENTS,
         "<p>Un proche peut accompagner une personne qui ne peut se déplacer seule. Le service lui remet une "
         "attestation.</p>"),
    Item(date(2020, 4, 3), "Soutien psychologique par téléphone", USERS, SUPPORT, PATIENTS,
         "<p>Des bénévoles formés répondent du lundi au samedi. L’appel est anonyme.</p>", date(2020, 5, 4)),
    Item(date(2020, 4, 9), "Approvisionnement des traitements à prendre chez soi", NETWORK, DRUGS,
         PROFESSIONALS,
         "<p>La pharmacie de l’hôpital et celle de ville s’accordent sur la remise du traitement. La fiche "
         "de liaison est dans le dossier communicant.</p>"),
    Item(date(2020, 4, 15), "Annuaire des hospitalisations à domicile de la région", NETWORK, CARE,
         PROFESSIONALS,
         "<p>Les structures qui peuvent administrer les traitements à domicile, par département.</p>",
         date(2020, 12, 7)),
    Item(date(2020, 4, 24), "Reprendre les consultations de dépistage", AGENCY, "prevention-depistage",
         EVERYONE,
         "<p>Les examens reportés sont reprogrammés par ordre de priorité. Chaque centre rappelle les "
         "personnes concernées.</p>"),
    Item(date(2020, 5, 6), "Activité physique adaptée à distance", USERS, SUPPORT, PATIENTS,
         "<p>Trois séances en vidéo par semaine, sans matériel, ouvertes aux proches.</p>"),
    Item(date(2020, 5, 18), "Ce que disent les correspondants sentinelles", NETWORK, MEETINGS, PROFESSIONALS,
         "<p>Synthèse de la quinzaine : moins de réunions, des dossiers à rattraper, des liens plus étroits "
         "entre la ville et l’hôpital.</p>",
         date(2020, 6, 15)),
    Item(date(2020, 6, 22), "Ce que nous gardons de ces trois mois", NETWORK, CARE, EVERYONE,
         "<p>La réunion à distance, le rendez-vous téléphonique et la lettre courte restent. Un retour "
         "d’expérience sera présenté aux adhérents.</p>"),
]  # fmt: skip


def create_archived_crisis(author):
    """Create the crisis page, its items and the ended crisis."""
    begun = local_datetime(date(2020, 3, 17))
    ended = local_datetime(date(2021, 6, 30))
    page = CrisisPage(
        title=apply_typography("Crise sanitaire : cancer et coronavirus"),
        slug="crise-sanitaire-2020",
        introduction=apply_typography(INTRODUCTION),
        search_description=apply_typography(
            "Printemps 2020 : les consignes sur la prise en charge du cancer."
        ),
        contacts=[
            (
                "contact",
                {
                    "label": apply_typography("Une question sur votre traitement"),
                    "phone": "05 36 49 00 20",
                    "email": "crise@demo.invalid",
                    "hours": apply_typography("Fermé depuis juin 2021"),
                },
            )
        ],
        owner=author,
        first_published_at=begun,
        last_published_at=local_datetime(date(2020, 12, 7)),
    )
    HomePage.objects.get().add_child(instance=page)
    themes = {theme.slug: theme for theme in Theme.objects.all()}
    CrisisItem.objects.bulk_create(
        CrisisItem(
            page=page,
            sort_order=rank,
            title=apply_typography(item.title),
            source=item.source,
            theme=themes.get(item.theme),
            audience=item.audience,
            published_on=item.published_on,
            updated_on=item.updated_on,
            text=apply_typography(item.text),
        )
        for rank, item in enumerate(ITEMS)
    )
    Crisis.objects.create(
        title=apply_typography("Crise sanitaire : les soins continuent"),
        message=apply_typography(
            "Appelez votre service avant de vous déplacer. Ne suspendez pas un traitement seul."
        ),
        page=page,
        state=Crisis.State.OVER,
        begun_at=begun,
        begun_by=author,
        ended_at=ended,
        ended_by=author,
    )
