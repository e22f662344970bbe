"""The blocks of the home page. It comes last, because it links to the other pages."""

from cms.site.pages.models import HomePage
from demo.cms.site.pages import blocks, landing_pages, network_texts
from demo.cms.site.pages.text import apply_typography
from demo.utils.records import update_record

PATIENT_LINKS = [
    ("Par où commencer", "patients-et-proches"),
    ("Comprendre son médicament", "medicaments"),
    ("Trouver de l’aide près de chez soi", "aide"),
    ("Trouver un établissement autorisé", "etablissements"),
]
PROFESSIONAL_LINKS = [
    ("Le parcours de soins, étape par étape", "parcours-de-soins"),
    ("Quelle RCP pour ce dossier ?", "rcp"),
    ("Les référentiels", "referentiels"),
    ("Outils et documents à télécharger", "bibliotheque"),
]
FEATURED_SLUGS = ("congres", "un-an-de-permanence-telephonique-qui-appelle-et-pourquoi", "qui-sommes-nous")


def fill_home_page(pictures):
    audiences = [
        _build_audience("Patients et proches", "patients", network_texts.PATIENTS, PATIENT_LINKS),
        _build_audience(
            "Professionnels de santé", "professionals", network_texts.PROFESSIONALS, PROFESSIONAL_LINKS
        ),
    ]
    banner = {
        "title": "Vous n’êtes pas seul face à la maladie",
        "text": "Soutien psychologique, activité physique, aide sociale : des équipes vous accueillent.",
        "image": pictures["proches"],
        "links": blocks.build_links(("Trouver de l’aide", "aide"), ("Nous écrire", "contact")),
    }
    update_record(
        HomePage.objects.get(),
        body=[
            blocks.build_hero(
                network_texts.HEADLINE, network_texts.INTRODUCTION, pictures["ensemble"], show_search=True
            ),
            ("audiences", {"audiences": audiences}),
            ("featured", {"items": [{"page": blocks.get_page(slug)} for slug in FEATURED_SLUGS]}),
            ("banner", banner),
            ("news", {}),
            ("agenda", {}),
            ("courses", {}),
            ("map", {"text": "Hôpitaux, cliniques, soignants de ville et associations de patients."}),
            ("newsletter", {}),
            landing_pages.build_logos("Nos partenaires", pictures),
        ],
    )


def _build_audience(title, kind, text, links):
    return {"title": title, "kind": kind, "text": apply_typography(text), "links": blocks.build_links(*links)}
