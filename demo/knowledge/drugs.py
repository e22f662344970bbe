"""Fictitious drugs with two drug sheets each, and helpers to create PDF documents."""

from dataclasses import dataclass
from datetime import date

from django.core.files.base import ContentFile
from django.utils.text import slugify
from wagtail.documents import get_document_model

from cms.documents import pdf
from cms.patches.wagtail_internals import set_file_metadata
from cms.site.pages.models import Theme
from demo.cms.site.pages.text import add_page, apply_typography, build_medical_warning
from demo.knowledge.drug_texts import get_sheet_sections, get_sheet_summary
from demo.size import is_full_size
from demo.utils.dates import local_datetime
from knowledge.models import Drug, DrugIndexPage, DrugSheetPage

INTRODUCTION = "Pour chaque médicament, une fiche pour les patients et une fiche pour les professionnels."
VALIDATOR = "Groupe des pharmaciens"
#: The small demonstration leaves these out. No other page links to them.
FULL_SIZE_DRUGS = ("Modélixumab", "Prototaxine", "Simulafénib", "Virtuéline crème")
TODAY = date(2026, 11, 24)


@dataclass(frozen=True)
class DemoDrug:
    """A fictitious drug. `effects` holds keys of demo.knowledge.drug_texts.EFFECTS."""

    name: str
    brands: str
    cis: str
    kind: str
    route: str
    themes: tuple
    rhythm: str
    effects: tuple
    issued_on: date
    review_due: date


DEMO_DRUGS = [
    DemoDrug("Démotinib", "Démocta", "60990001", "Inhibiteur de kinase", "oral", ("thorax",),
              "un comprimé chaque matin", ("rash", "diarrhoea"), date(2023, 2, 6), date(2027, 2, 6)),
    DemoDrug("Essaimab", "Essavia, Essavia SC", "60990002 60990003", "Anticorps", "intravenous",
              ("senologie", "digestif"), "une perfusion toutes les trois semaines", ("fever", "fatigue"),
              date(2023, 9, 18), date(2026, 9, 18)),
    DemoDrug("Fictiplatine", "", "60990004", "Cytotoxique", "intravenous", ("orl-cmf", "urologie"),
              "une perfusion par cycle de vingt et un jours", ("nausea", "numbness"), date(2024, 1, 15),
              date(2027, 1, 15)),
    DemoDrug("Imaginélone", "Imagix", "60990005", "Hormonothérapie", "oral", ("urologie",),
              "deux gélules au dîner", ("flushes", "fatigue"), date(2024, 3, 11), date(2027, 3, 11)),
    DemoDrug("Modélixumab", "Modélia", "60990006", "Anticorps", "subcutaneous", ("hematologie",),
              "une injection par semaine pendant huit semaines", ("injection", "fever"), date(2024, 10, 7),
              date(2027, 10, 7)),
    DemoDrug("Paramécine", "Paramix", "60990007", "Cytotoxique", "oral", ("digestif",),
              "trois comprimés matin et soir, deux semaines sur trois", ("handfoot", "diarrhoea"),
              date(2025, 2, 3), date(2028, 2, 3)),
    DemoDrug("Prototaxine", "", "60990008", "Cytotoxique", "intravenous", ("gynecologie",),
              "une perfusion par semaine", ("numbness", "nausea"), date(2025, 6, 23), date(2028, 6, 23)),
    DemoDrug("Simulafénib", "Simulia", "60990009", "Inhibiteur de kinase", "oral", ("thyroide",),
              "deux comprimés par jour, à douze heures d’intervalle", ("pressure", "handfoot"),
              date(2026, 1, 12), date(2029, 1, 12)),
    DemoDrug("Témoinostat", "Témoin", "60990010", "Inhibiteur d’enzyme", "oral", ("neurologie",),
              "une gélule cinq jours de suite, puis vingt-trois jours de repos", ("nausea", "fatigue"),
              date(2026, 4, 20), date(2029, 4, 20)),
    DemoDrug("Virtuéline crème", "Virtuéline", "60990011", "Immunomodulateur", "cutaneous",
              ("dermatologie",), "une application le soir, cinq jours par semaine", ("redness", "fatigue"),
              date(2026, 9, 7), date(2029, 9, 7)),
]  # fmt: skip


def create_drugs(parent, author):
    """Create the drugs, their index page, and their drug sheets."""
    index = add_page(parent, author, DrugIndexPage, "Fiches médicament", "medicaments", INTRODUCTION)
    themes = Theme.objects.in_bulk(field_name="slug")
    for spec in DEMO_DRUGS:
        if spec.name in FULL_SIZE_DRUGS and not is_full_size():
            continue
        drug = Drug(
            name=spec.name,
            brand_names=spec.brands,
            cis_codes=spec.cis,
            drug_class=spec.kind,
            route=spec.route,
        )
        drug.save()
        drug.localisations.set([themes[slug] for slug in spec.themes if slug in themes])
        for variant in ("patients", "professionals"):
            _create_drug_sheet(index, drug, spec, variant, author)


def _create_drug_sheet(index, drug, spec, variant, author):
    public = "patients" if variant == "patients" else "professionnels"
    published = local_datetime(spec.issued_on)
    page = DrugSheetPage(
        title=apply_typography(f"{spec.name} : fiche {public}"),
        slug=slugify(f"{spec.name} {public}"),
        drug=drug,
        variant=variant,
        audience=variant,
        version="1" if spec.issued_on.year == TODAY.year else "2",
        validated_on=spec.issued_on,
        validator=apply_typography(VALIDATOR),
        issued_on=spec.issued_on,
        review_due=spec.review_due,
        summary=apply_typography(get_sheet_summary(spec, variant)),
        search_description=apply_typography(get_sheet_summary(spec, variant))[:160],
        sections=[
            build_medical_warning(),
            *((kind, apply_typography(html)) for kind, html in get_sheet_sections(spec, variant)),
        ],
        owner=author,
        first_published_at=published,
        last_published_at=published,
    )
    page.contacts = [
        build_contact("Pharmacie de garde du réseau", place="Toulouse", phone="05 36 49 00 21",
                hours="Du lundi au vendredi, de 9 h à 18 h"),
        build_contact("Infirmière de coordination", email="coordination@demo.invalid"),
    ]  # fmt: skip
    index.add_child(instance=page)


def build_contact(label, **values):
    """Return a contact block."""
    empty = {"place": "", "phone": "", "email": "", "hours": ""}
    return ("contact", empty | {"label": label} | values)


def render_demo_pdf(title, reference, warning, *sections):
    """Render a PDF from (heading, text, list items) sections."""
    return pdf.compile(
        "demo/documents/resource.typ",
        {
            "title": apply_typography(title),
            "reference": reference,
            "warning": apply_typography(warning),
            "sections": [
                {
                    "heading": apply_typography(heading),
                    "text": apply_typography(text),
                    "items": [apply_typography(item) for item in items],
                }
                for heading, text, items in sections
            ],
        },
    )


def create_document(title, name, content, author):
    """Create a Wagtail document with its file size and hash, as an upload would."""
    created = get_document_model()(
        title=apply_typography(title), file=ContentFile(content, name=f"{name}.pdf"), uploaded_by_user=author
    )
    set_file_metadata(created)
    created.save()
    created.file.close()
    return created
