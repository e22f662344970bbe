"""The blocks of the home page. It comes last, because it links to the other pages."""

from association.organisations.models import Partnership
from cms.site.pages.models import HomePage
from demo import body, texts
from demo.existing import update
from demo.writing import apply_typography

PATIENT_LINKS = [
    ("Par où commencer", "patients-et-proches"),
    ("Se faire aider", "se-faire-aider"),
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
FEATURED_SLUGS = ("preparer-son-rendez-vous", "proches-aidants", "apres-les-traitements")


def make():
    hero = {
        "title": apply_typography(texts.HEADLINE),
        "text": apply_typography(texts.INTRODUCTION),
        "show_search": True,
    }
    audiences = [
        _audience("Patients et proches", "patients", texts.PATIENTS, PATIENT_LINKS),
        _audience("Professionnels de santé", "professionals", texts.PROFESSIONALS, PROFESSIONAL_LINKS),
    ]
    banner = {
        "title": "Vous n’êtes pas seul face à la maladie",
        "text": "Soutien psychologique, activité physique, aide sociale : des équipes vous accueillent.",
        "links": _links([("Trouver de l’aide", "aide"), ("Nous écrire", "contact")]),
    }
    partners = Partnership.objects.select_related("organisation").order_by("pk")[:5]
    update(
        HomePage.objects.get(),
        body=[
            ("hero", hero),
            ("audiences", {"audiences": audiences}),
            ("news", {}),
            ("banner", banner),
            ("featured", {"items": [{"page": body.page(slug)} for slug in FEATURED_SLUGS]}),
            ("agenda", {}),
            ("courses", {}),
            ("map", {"text": "Hôpitaux, cliniques, soignants de ville et associations de patients."}),
            ("logos", {"logos": [{"name": str(partner.organisation)} for partner in partners]}),
        ],
    )


def _audience(title, kind, text, links):
    return {"title": title, "kind": kind, "text": apply_typography(text), "links": _links(links)}


def _links(links):
    return [{"label": apply_typography(label), "page": body.page(slug), "url": ""} for label, slug in links]
