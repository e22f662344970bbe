"""Twelve news items: half are based on cited public facts, half are fictitious."""

from dataclasses import dataclass
from datetime import date

from django.utils.text import slugify

from cms.site.pages.models import NewsCategory, NewsPage
from demo.cms.site.pages.text import apply_typography, build_paragraph, build_source
from demo.utils.dates import local_datetime

ONCOMIP = "Oncomip, présentation publique du réseau, 2016 (données 2015)."
OCCITANIE = "Présentation publique du réseau d’Occitanie sur la crise sanitaire, 2021."


@dataclass(frozen=True)
class Item:
    """A news item. `credit` is the source of its facts; without one, the item is fictitious."""

    published_on: date
    title: str
    summary: str
    text: str
    credit: str = ""
    picture: str = "ensemble"
    category: str = "vie-du-reseau"


ITEMS = [
    Item(
        date(2025, 1, 21),
        "Sept ans de réseau : une région, six collèges",
        "Le réseau est né le 1er janvier 2018. Ses membres sont aujourd’hui répartis en six collèges.",
        """<p>Établissements autorisés, autres établissements de santé, centres de coordination en
        cancérologie, libéraux, usagers, autres membres : le réseau fédère ses membres en six collèges. Il
        s’appuie sur une assemblée générale, un conseil d’administration de 56 personnes et un bureau de
        20.</p>""",
        OCCITANIE,
        picture="ensemble",
    ),
    Item(
        date(2025, 3, 4),
        "Dix ans de réunions de concertation : de 6 559 à 49 120 fiches par an",
        "Entre 2006 et 2015, le nombre de fiches de réunion de concertation enregistrées en Midi-Pyrénées a "
        "été multiplié par plus de sept.",
        """<p>En 2006, 6 559 fiches de réunion de concertation pluridisciplinaire avaient été enregistrées
        dans le dossier communicant de cancérologie. En 2015, il y en a eu 49 120.</p>
        <ul><li>2006 : 6 559</li><li>2009 : 23 777</li><li>2012 : 35 004</li><li>2015 : 49 120</li></ul>
        <p>En 2015, 103 réunions étaient informatisées, soit 91 % d’entre elles, et tous les établissements
        utilisaient le dossier.</p>""",
        ONCOMIP,
        category="recherche-et-innovation",
        picture="concertation",
    ),
    Item(
        date(2025, 5, 15),
        "Assemblée générale : rendez-vous le 20 juin à Carcassonne",
        "Ordre du jour, pouvoirs, temps de parole des associations de patients : ce qu’il faut "
        "savoir avant de venir.",
        """<p>L’assemblée générale ordinaire se tient à Carcassonne le 20 juin 2025. Chaque membre reçoit sa
        convocation quinze jours avant au moins. Un temps de parole est réservé aux associations de
        patients.</p>""",
        picture="assemblee",
    ),
    Item(
        date(2025, 7, 8),
        "Fiches d’information sur les anticancéreux : où en était-on en 2015 ?",
        "186 fiches en ligne, dont 84 pour les patients et 102 pour les professionnels : un fonds à "
        "faire vivre.",
        """<p>En 2015, le site d’Oncomip proposait 186 fiches d’information sur les traitements
        anticancéreux : 84 pour les patients, 102 pour les professionnels. 67 d’entre elles étaient nouvelles
        dans l’année.</p>""",
        ONCOMIP,
        category="referentiels-et-outils",
        picture="pharmacie",
    ),
    Item(
        date(2025, 9, 30),
        "Octobre rose : le programme des membres, département par département",
        "Marches, expositions, portes ouvertes : les rendez-vous annoncés par les membres du réseau.",
        """<p>Les membres du réseau proposent une trentaine de rendez-vous dans les treize départements. Le
        programme est affiché dans les maisons de santé et les points d’information.</p>""",
        category="prevention-et-depistage",
        picture="marche",
    ),
    Item(
        date(2025, 11, 18),
        "Ce que la crise sanitaire a changé dans les réunions de concertation",
        "Après le premier confinement : 8 % de réunions en moins, et 23 % de dossiers en moins le "
        "mois suivant.",
        """<p>Le réseau a comparé l’activité de 2020 à celle de 2019, à partir des fiches extraites du
        dossier communicant de cancérologie :</p>
        <ul><li>8 % de réunions en moins ;</li><li>23 % de dossiers en moins le mois qui a suivi le
        confinement ;</li>
        <li>25 % de médecins en moins autour de la table.</li></ul>
        <p>Un système d’alerte est né de ce retour d’expérience.</p>""",
        OCCITANIE,
        category="recherche-et-innovation",
        picture="visio",
    ),
    Item(
        date(2026, 1, 13),
        "Correspondants sentinelles : comment ça marche",
        "Tous les quinze jours, un correspondant dans chaque structure fait remonter les "
        "difficultés du terrain.",
        """<p>Un correspondant sentinelle est identifié dans les établissements autorisés, les comités
        départementaux de la Ligue et les structures d’hospitalisation à domicile. Il fait remonter les
        difficultés rencontrées dans la prise en charge des patients. Le réseau le contacte tous les quinze
        jours, et publie une synthèse.</p>
        <p>Jamais de nom de patient : on décrit une difficulté, pas une personne.</p>""",
        OCCITANIE,
        category="referentiels-et-outils",
        picture="permanence",
    ),
    Item(
        date(2026, 3, 17),
        "Le conseil d’administration admet de nouveaux membres",
        "Réuni le 13 mars, le conseil s’est prononcé sur les candidatures reçues depuis décembre.",
        """<p>Une admission prend effet quand le nouveau membre a signé les deux textes du réseau : la
        convention constitutive et la charte. Les nouveaux membres apparaissent sur la carte dès ce
        moment.</p>""",
        picture="assemblee",
    ),
    Item(
        date(2026, 4, 28),
        "Cinq ans de fréquentation du site : le vrai calcul",
        "De 2 543 visiteurs par mois en 2010 à 12 438 en 2015 : la série, et ce qu’elle dit.",
        """<p>Le nombre mensuel de visiteurs du site d’Oncomip est passé de 2 543 en 2010 à 12 438 en 2015 :
        une hausse de 389 % sur la série. La même année, le site comptait 1 174 documents, téléchargés
        389 622 fois.</p>""",
        ONCOMIP,
        picture="lecture",
    ),
    Item(
        date(2026, 6, 9),
        "Journée régionale des soins de support : inscriptions ouvertes",
        "Douleur, nutrition, activité physique, soutien des proches : une journée pour échanger, à "
        "Montpellier.",
        """<p>La journée s’adresse à tous les professionnels et aux associations de patients. Elle est
        financée par le réseau seul, sans apport de l’industrie.</p>""",
        category="formations-et-rencontres",
        picture="formation",
    ),
    Item(
        date(2026, 9, 15),
        "Un groupe de travail sur l’oncogériatrie cherche des volontaires",
        "Gériatres, oncologues, pharmaciens, infirmiers, représentants de patients : dites-nous "
        "votre intérêt.",
        """<p>Le groupe se réunit quatre fois par an, en visioconférence. Chacun déclare ses liens d’intérêts
        avant de participer.</p>""",
        picture="aines",
    ),
    Item(
        date(2026, 11, 3),
        "Un annuaire des adhérents à jour, sur une carte",
        "Tous les membres du réseau, par collège et par département : la carte suit les décisions "
        "au jour le jour.",
        """<p>Chaque fiche montre l’adresse, le collège et les contacts du membre. Une erreur ? Écrivez au
        réseau : elle est corrigée le jour même.</p>""",
        picture="parcours",
    ),
]


def publish_news(index, pictures, author, items):
    """Publish news items under the index page, each on its own date."""
    for item in items:
        sources = [build_source(item.credit)] if item.credit else []
        publish_news_item(index, pictures[item.picture], author, item, [build_paragraph(item.text), *sources])


def publish_news_item(index, image, author, item, body):
    """Publish one news item with the given body."""
    published = local_datetime(item.published_on)
    page = NewsPage(
        title=apply_typography(item.title),
        slug=slugify(item.title),
        published_on=item.published_on,
        category=NewsCategory.objects.filter(slug=item.category).first(),
        summary=apply_typography(item.summary),
        search_description=apply_typography(item.summary)[:160],
        image=image,
        body=body,
        owner=author,
        first_published_at=published,
        last_published_at=published,
    )
    index.add_child(instance=page)
