"""The document library: sixteen fictitious PDFs, one of which has been replaced."""

from dataclasses import dataclass
from datetime import date

from django.core.files.base import ContentFile
from django.utils.text import slugify

from cms.site.pages.models import Theme
from demo.cms.site.pages.text import add_page, apply_typography
from demo.knowledge.drugs import create_document, render_demo_pdf
from knowledge.library.services import replace_file
from knowledge.models import LibraryPage, Resource

WARNING = "Démonstration : ne pas utiliser pour soigner. Ce document est inventé."
INTRODUCTION = "Guides, dépliants, formulaires et procédures à télécharger."
NETWORK = "Réseau Occitanie"
AGENCY = "Observatoire de la santé du Midi"
SCHOOL = "Université du Midi"


@dataclass(frozen=True)
class DemoDocument:
    title: str
    kind: str
    audience: str
    themes: tuple
    published_on: date
    description: str
    items: tuple
    publisher: str = NETWORK
    co_publishers: str = ""
    licence: str = "Licence Ouverte 2.0"


LIBRARY_DOCUMENTS = [
    DemoDocument("Guide d’organisation d’une réunion de concertation à distance", "guide", "professionals",
        ("rcp",), date(2026, 3, 26), "Préparer, animer et tracer une réunion en visioconférence.",
        ("Prévenir les participants une semaine avant.", "Vérifier qui entend et qui voit.",
        "Relire chaque conclusion à voix haute."), co_publishers=f"{AGENCY}, {SCHOOL}"),
    DemoDocument("Fiche de recueil pour une réunion de concertation", "form", "professionals", ("rcp",),
        date(2025, 9, 2), "Une page par dossier, à remplir avant la réunion.",
        ("Question posée.", "Histoire en cinq lignes.", "Souhaits de la personne.")),
    DemoDocument("Formulaire d’accès au traitement", "form", "professionals",
        ("medicaments",), date(2026, 2, 10),
        "Demander un avis avant un traitement d’exception.",
        ("Service demandeur.", "Médicament demandé.", "Avis de la réunion de concertation.")),
    DemoDocument("Carnet de suivi d’un traitement par voie orale", "tool", "patients", ("medicaments",),
        date(2026, 1, 19), "Noter ses prises, ses effets et ses questions.",
        ("Une ligne par jour.", "Une page pour les questions.", "Les numéros à appeler.")),
    DemoDocument("Vivre avec la fatigue", "leaflet", "patients", ("soins-de-support",), date(2025, 11, 4),
        "Des gestes simples pour ménager ses forces.",
        ("Choisir ce qui compte.", "Bouger un peu chaque jour.", "En parler."), publisher=SCHOOL),
    DemoDocument("Manger pendant les traitements", "leaflet", "patients",
        ("soins-de-support",), date(2025, 5, 12),
        "Idées de repas quand l’appétit manque.",
        ("Peu, souvent, bon.", "Des boissons fraîches.", "Une diététicienne peut aider."),
        co_publishers=SCHOOL),
    DemoDocument("Mes droits et mes démarches", "leaflet", "patients",
        ("parcours-de-soins",), date(2024, 10, 1),
        "Qui appeler pour le travail, le transport, l’aide à la maison.",
        ("Le service social de l’hôpital.", "Le médecin traitant.", "Les associations.")),
    DemoDocument("Annonce d’un cancer : repères pour l’équipe", "guide", "professionals",
        ("parcours-de-soins",),
        date(2024, 6, 17), "Un lieu, un temps, une personne qui reste.",
        ("Préparer l’entretien.", "Laisser le silence.", "Remettre un écrit.")),
    DemoDocument("Procédure de gestion d’une extravasation", "procedure", "professionals", ("medicaments",),
        date(2026, 5, 4), "Les premiers gestes, le matériel, la traçabilité.",
        ("Arrêter.", "Appeler.", "Noter l’heure.")),
    DemoDocument("Protocole d’essai : perfusion d’Essaimab", "protocol", "professionals",
        ("senologie", "medicaments"), date(2026, 6, 22), "Déroulé de l’administration.",
        ("Vérifier l’identité.", "Surveiller trente minutes.", "Remettre la fiche patient.")),
    DemoDocument("Protocole d’essai : première prise de Démotinib", "protocol", "professionals",
        ("thorax", "medicaments"), date(2026, 4, 13), "Ce que l’on explique avant la première boîte.",
        ("Montrer la boîte.", "Faire répéter.", "Donner le numéro.")),
    DemoDocument("Repérer la fragilité d’une personne âgée", "tool", "professionals", ("oncogeriatrie",),
        date(2025, 3, 24), "Huit questions à poser avant de décider.",
        ("Questions 1 à 4 : quotidien.", "Questions 5 à 8 : santé.", "Au-delà de quatre : un avis."),
        co_publishers=AGENCY),
    DemoDocument("Dépistage : questions que l’on nous pose", "leaflet", "everyone", ("prevention-depistage",),
        date(2025, 10, 1), "Qui, quand, où, et ce que le résultat veut dire.",
        ("Pourquoi un courrier ?", "Et si je n’ai rien reçu ?", "Qui lit le résultat ?")),
    DemoDocument("Rapport d’activité 2024", "report", "everyone", ("vie-du-reseau",), date(2025, 6, 20),
        "Les actions, les chiffres et les comptes de l’année.",
        ("Réunions tenues.", "Documents publiés.", "Comptes approuvés.")),
    DemoDocument("Rapport d’activité 2025", "report", "everyone", ("vie-du-reseau",), date(2026, 6, 19),
        "Les actions, les chiffres et les comptes de l’année.",
        ("Réunions tenues.", "Documents publiés.", "Comptes approuvés.")),
    DemoDocument("Après les traitements : préparer la suite", "guide", "patients", ("apres-cancer",),
        date(2026, 9, 14), "Consultations, activité, travail : un calendrier à remplir avec l’équipe.",
        ("Trois mois.", "Six mois.", "Un an."), licence="CC BY-SA 4.0"),
]  # fmt: skip
#: This document was corrected after publication, and its first file is kept.
REPLACED = "Formulaire d’accès au traitement"


def create_library(parent, author):
    """Create the library page and its documents."""
    add_page(parent, author, LibraryPage, "Bibliothèque", "bibliotheque", INTRODUCTION)
    themes = Theme.objects.in_bulk(field_name="slug")
    for spec in LIBRARY_DOCUMENTS:
        file = create_document(spec.title, slugify(spec.title)[:60], _render_pdf(spec), author)
        if spec.title == REPLACED:
            corrected = ContentFile(_render_pdf(spec, "Version corrigée : le service demandeur d’abord."))
            file = replace_file(
                document=file,
                content=corrected,
                filename=file.filename,
                user=author,
                note="Ordre des rubriques corrigé",
            )
        resource = Resource.objects.create(
            document=file,
            kind=spec.kind,
            audience=spec.audience,
            publisher=spec.publisher,
            co_publishers=spec.co_publishers,
            licence=spec.licence,
            published_on=spec.published_on,
            description=apply_typography(spec.description),
        )
        resource.themes.set([themes[slug] for slug in spec.themes if slug in themes])


def _render_pdf(spec, correction=""):
    return render_demo_pdf(
        spec.title,
        Resource.Kind(spec.kind).label,
        WARNING,
        ("En bref", f"{spec.description}\n{correction}", ()),
        ("Les points à retenir", "", spec.items),
    )
