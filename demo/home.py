"""The blocks of the home page. It comes last, because it links to the other pages."""

from cms.site.pages.models import HomePage
from demo import body, showcase, texts
from demo.existing import update
from demo.writing import apply_typography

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


def make(pictures):
    audiences = [
        _audience("Patients et proches", "patients", texts.PATIENTS, PATIENT_LINKS),
        _audience("Professionnels de santé", "professionals", texts.PROFESSIONALS, PROFESSIONAL_LINKS),
    ]
    banner = {
        "title": "Vous n’êtes pas seul face à la maladie",
        "text": "Soutien psychologique, activité physique, aide sociale : des équipes vous accueillent.",
        "image": pictures["proches"],
        "links": body.links(("Trouver de l’aide", "aide"), ("Nous écrire", "contact")),
    }
    update(
        HomePage.objects.get(),
        body=[
            body.hero(texts.HEADLINE, texts.INTRODUCTION, pictures["ensemble"], show_search=True),
            ("audiences", {"audiences": audiences}),
            ("featured", {"items": [{"page": body.page(slug)} for slug in FEATURED_SLUGS]}),
            ("banner", banner),
            ("news", {}),
            ("agenda", {}),
            ("courses", {}),
            ("map", {"text": "Hôpitaux, cliniques, soignants de ville et associations de patients."}),
            showcase.logos("Nos partenaires", pictures),
        ],
    )


def _audience(title, kind, text, links):
    return {"title": title, "kind": kind, "text": apply_typography(text), "links": body.links(*links)}
