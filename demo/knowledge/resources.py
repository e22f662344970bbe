"""The section « Ressources »: drug sheets, the library and two dossiers that link to them."""

from django.utils import timezone

from cms.site.pages.models import HomePage, StandardPage, Theme
from demo.cms.site.pages import blocks
from demo.cms.site.pages.text import NOT_FOR_CARE, add_page, apply_typography, build_paragraph
from demo.knowledge import drugs, library
from demo.knowledge.drugs import build_contact
from knowledge.models import DossierPage

INTRODUCTION = "Fiches médicament, documents à télécharger et dossiers par thème."
TEXT = "<p>Ces documents sont écrits par les groupes de travail du réseau et relus par des patients.</p>"


def create_resources_section(author):
    section = add_page(
        HomePage.objects.get(), author, StandardPage, "Ressources", "ressources", INTRODUCTION,
        body=[build_paragraph(TEXT)], show_in_menus=True, published_at=timezone.now(),
    )  # fmt: skip
    drugs.create_drugs(section, author)
    library.create_library(section, author)
    _add_toxicities_dossier(section, author)
    _add_oral_treatments_dossier(section, author)


def _add_toxicities_dossier(section, author):
    add_dossier(
        section, author, "Toxicités des traitements : qui appeler, que faire", "toxicites-des-traitements",
        "Reconnaître un effet, joindre un référent, obtenir un traitement.",
        [
            ("Reconnaître et surveiller", "Commencer par la fiche du médicament.",
             ["essaimab-patients", "demotinib-patients", "paramecine-patients"], []),
            ("Les premiers gestes", "À afficher dans le service.", [],
             ["Procédure de gestion d’une extravasation", "Protocole d’essai : perfusion d’Essaimab"]),
            ("Obtenir un traitement", "Le formulaire part au secrétariat, qui répond en deux jours.", [],
             ["Formulaire d’accès au traitement"]),
        ],
        audience="professionals",
        contacts_title="Annuaire des référents toxicités",
        contacts=[
            build_contact("Référent peau", place="Toulouse", phone="05 36 49 00 31",
                    hours="Du lundi au vendredi, de 9 h à 17 h"),
            build_contact("Référent cœur", place="Montpellier", phone="05 36 49 00 32"),
            build_contact("Référent digestif", place="Nîmes", email="toxicites@demo.invalid"),
        ],
    )  # fmt: skip


def _add_oral_treatments_dossier(section, author):
    add_dossier(
        section, author, "Un traitement par voie orale à la maison", "traitement-par-voie-orale",
        "Comprendre son ordonnance, noter ses prises, savoir quand appeler.",
        [
            ("Lire la fiche de son médicament", "Chaque fiche se télécharge et s’imprime.",
             ["demotinib-patients", "imaginelone-patients", "temoinostat-patients"], []),
            ("Tenir son carnet", "Une ligne par jour suffit ; apportez-le à la consultation.", [],
             ["Carnet de suivi d’un traitement par voie orale"]),
            ("Prendre soin de soi", "Deux dépliants pour les semaines difficiles.", [],
             ["Vivre avec la fatigue", "Manger pendant les traitements"]),
        ],
        audience="patients",
        contacts_title="À qui poser vos questions",
        contacts=[
            build_contact("Infirmière de coordination", phone="05 36 49 00 33",
                    hours="Tous les jours, de 8 h à 20 h"),
        ],
    )  # fmt: skip


def add_dossier(section, author, title, slug, introduction, parts, *, theme="medicaments", **fields):
    """Add a dossier page. Each part is (title, text, page slugs, document titles)."""
    sections = [_build_section(*part) for part in parts]
    sections.append(_build_section("Avertissement", NOT_FOR_CARE, [], []))
    themes = list(Theme.objects.filter(slug=theme))
    fields |= {"sections": sections, "themes": themes, "published_at": timezone.now()}
    add_page(section, author, DossierPage, title, slug, introduction, **fields)


def _build_section(title, text, page_slugs, document_titles):
    value = {
        "title": apply_typography(title),
        "text": f"<p>{apply_typography(text)}</p>",
        "pages": [blocks.get_page(slug) for slug in page_slugs],
        "documents": [blocks.get_document(name) for name in document_titles],
    }
    return ("section", value)
