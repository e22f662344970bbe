"""The menu, footer and helpline, and sample blocks on a few pages."""

from decimal import Decimal

from cms.site.pages.models import FormPage, MenuAndFooterSettings, NetworkSettings, StandardPage
from demo.cms.site.pages import blocks
from demo.cms.site.pages.pathway_pages import FORMS
from demo.cms.site.pages.text import build_paragraph
from demo.utils.records import update_record

#: Menu entries: (title, page slug, submenu). An entry without a page only opens its submenu.
MENU = [
    ("Patients et proches", "patients-et-proches", [
        ("Vous venez d’apprendre que vous avez un cancer", "apres-l-annonce"),
        ("Préparer son rendez-vous", "preparer-son-rendez-vous"),
        ("Votre cancer", "cancers"),
        ("Où être soigné", "etablissements"),
        ("Trouver de l’aide près de chez soi", "aide"),
        ("Proches : tenir dans la durée", "proches-aidants"),
        ("Après les traitements", "apres-les-traitements"),
        ("Comprendre son médicament", "medicaments"),
        ("Questions fréquentes", "questions-frequentes"),
    ]),
    ("Professionnels", None, [
        ("Ressources par cancer", "cancers"),
        ("Trouver une RCP", "rcp"),
        ("Parcours de soins", "parcours-de-soins"),
        ("Référentiels", "referentiels"),
        ("Fiches médicament", "medicaments"),
        ("Bibliothèque", "bibliotheque"),
        ("Dossiers et ressources", "ressources"),
        ("Boîte à outils des 3C", "boite-a-outils-3c"),
        ("Groupes de travail", "groupes"),
        ("Formations", "formations"),
        ("Le congrès", "congres"),
        ("Qui paie les formations", "financement-formations"),
    ]),
    ("Le réseau", "le-reseau", [
        ("Qui sommes-nous ?", "qui-sommes-nous"),
        ("Missions", "missions"),
        ("Gouvernance", "gouvernance"),
        ("Qui dirige le réseau", "instances"),
        ("Qui nous finance", "qui-nous-finance"),
        ("Projets et études", "projets"),
        ("Chiffres et rapports", "observatoire"),
        ("Histoire", "histoire"),
        ("L’équipe", "equipe"),
        ("Presse", "presse"),
    ]),
    ("Adhérents", "adherents", []),
    ("Actualités", "actualites", []),
    ("Agenda", "agenda", []),
]  # fmt: skip
FOOTER_LINKS = [
    ("Qui sommes-nous ?", "qui-sommes-nous"),
    ("Les actualités", "actualites"),
    ("L’agenda", "agenda"),
    ("Questions fréquentes", "questions-frequentes"),
    ("Liens utiles", "liens-utiles"),
    ("Newsletters", "lettres"),
    ("Plan du site", "plan-du-site"),
]
ONCOMIP = "Oncomip, présentation publique du réseau, 2016"
#: Name, address, telephone, latitude and longitude of the town.
ANTENNAS = [
    ("Antenne de Toulouse", "1 place de l’Exemple\n31000 Toulouse", "0536491000",
     Decimal("43.6045"), Decimal("1.4440")),
    ("Antenne de Montpellier", "2 rue de l’Exemple\n34000 Montpellier", "0536491002",
     Decimal("43.6108"), Decimal("3.8767")),
]  # fmt: skip
QUESTIONS = [
    (
        "Le réseau prend-il des rendez-vous ?",
        "Non. Il ne soigne pas : adressez-vous à l’établissement ou au médecin qui vous suit.",
    ),
    (
        "Puis-je lui demander un deuxième avis ?",
        "Le réseau ne donne pas d’avis médical. Votre médecin peut présenter votre dossier à une réunion de "
        "concertation d’un autre établissement.",
    ),
    (
        "À qui signaler une erreur dans l’annuaire ?",
        "À l’équipe, par téléphone ou par courrier électronique : elle corrige la fiche le jour même.",
    ),
]


def fill_layout():
    network = StandardPage.objects.get(slug="le-reseau")
    for page in network.get_children():  # They appear in its submenu.
        page.show_in_menus = True
        page.save(update_fields=["show_in_menus"])
    _set_navigation()
    _add_sample_blocks(FormPage.objects.get(slug="contact"), StandardPage.objects.get(slug="missions"))
    governance = StandardPage.objects.get(slug="gouvernance")
    governance.body = [
        *_get_existing_blocks(governance),
        blocks.build_related_pages("instances", "financement-formations"),
    ]
    governance.body.append(
        build_paragraph('<p><a href="/instances/textes-fondateurs/">Les textes fondateurs</a></p>')
    )
    governance.save()


def _build_menu_entry(label, slug, links):
    page = blocks.get_page(slug) if slug else None
    return ("entry", {"label": label, "page": page, "links": blocks.build_links(*links)})


def _set_navigation():
    update_record(
        NetworkSettings.load(),
        helpline_label="Une question ?",
        helpline_number="05 36 49 10 01",
        helpline_note="Du lundi au vendredi, de 9 h à 17 h",
        header_button_label="Dossier communicant",
        header_button_url="https://dcc.demo.invalid/",
    )
    update_record(
        MenuAndFooterSettings.load(),
        menu=[_build_menu_entry(label, slug, links) for label, slug, links in MENU],
        footer=[("column", {"title": "Le réseau", "links": blocks.build_links(*FOOTER_LINKS)})],
        social=[
            ("account", {"kind": "linkedin", "url": "https://linkedin.demo.invalid/"}),
            ("account", {"kind": "mastodon", "url": "https://mastodon.demo.invalid/"}),
            ("account", {"kind": "peertube", "url": "https://peertube.demo.invalid/"}),
        ],
    )


def _add_sample_blocks(contact, missions):
    contact.body = [
        *_get_existing_blocks(contact),
        blocks.build_accordion(*QUESTIONS),
        blocks.build_places("Où nous trouver", *ANTENNAS),
    ]
    contact.save()
    missions.body = [
        *_get_existing_blocks(missions),
        build_paragraph(
            "<h2>Se concerter, de plus en plus</h2><p>La décision se prend à plusieurs, et se garde.</p>"
        ),
        blocks.build_figures(
            ("49 120", "fiches de concertation en 2015"),
            ("103", "réunions informatisées"),
            ("91 %", "des réunions dans le dossier partagé"),
            source=ONCOMIP,
        ),
        blocks.build_chart(
            "Fiches de réunion de concertation enregistrées en Midi-Pyrénées",
            "bars",
            ("Année", "Fiches enregistrées"),
            *FORMS,
            source=ONCOMIP,
        ),
        blocks.build_related_pages("contact", "actualites"),
    ]
    missions.save()


def _get_existing_blocks(page):
    return [(block.block_type, block.value) for block in page.body]
