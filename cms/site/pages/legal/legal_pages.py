"""Creation of the pages required by law, for a site that does not have them yet."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone
from django.utils.html import escape

from cms.core.french import french_date
from cms.site.pages.legal import accessibility, legal_texts
from cms.site.pages.models import (
    FormField,
    FormPage,
    NetworkSettings,
    PersonalDataPage,
    SiteMapPage,
    StandardPage,
)

if TYPE_CHECKING:
    from wagtail.models import Page


DRAFT_FIELDS = {"live": False, "has_unpublished_changes": True}


@transaction.atomic
def create_legal_pages(home: Page) -> list[Page]:
    """Create the missing legal pages under the home page, and return them.

    The legal texts are created as drafts, because they need facts that only the network knows (its hosting
    provider, its publication director). The site map and the contact form are published at once. A page is
    skipped if its slug is taken or the network settings already have a page for that purpose.
    """
    network = NetworkSettings.load()
    pages_by_setting = {
        "legal_page": _build_draft_page("Mentions légales", "mentions-legales", legal_texts.LEGAL_NOTICE),
        "privacy_page": PersonalDataPage(
            title="Données personnelles",
            slug="donnees-personnelles",
            introduction="Les données personnelles collectées par ce site et vos droits.",
            body=[("paragraph", legal_texts.PRIVACY_POLICY)],
            **DRAFT_FIELDS,
        ),
        "accessibility_page": _build_draft_page(
            "Accessibilité",
            "accessibilite",
            legal_texts.ACCESSIBILITY_STATEMENT.format_map(_get_accessibility_context()),
        ),
        "contact_page": FormPage(
            title="Contact",
            slug="contact",
            introduction="Écrivez au réseau : une personne de l’équipe vous répond.",
        ),
        "": SiteMapPage(title="Plan du site", slug="plan-du-site"),
    }
    existing_slugs = set(home.get_children().values_list("slug", flat=True))
    created = []
    for setting_name, page in pages_by_setting.items():
        if page.slug in existing_slugs or (setting_name and getattr(network, f"{setting_name}_id")):
            continue
        created.append(home.add_child(instance=page))
        if isinstance(page, FormPage):
            _create_contact_fields(page)
        if setting_name:
            setattr(network, setting_name, page)
    network.save()
    return created


def _build_draft_page(title: str, slug: str, text: str) -> StandardPage:
    return StandardPage(title=title, slug=slug, body=[("paragraph", text)], **DRAFT_FIELDS)


def _create_contact_fields(page: FormPage) -> None:
    fields = (("Nom", "singleline"), ("Adresse e-mail", "email"), ("Message", "multiline"))
    for position, (label, field_type) in enumerate(fields):
        FormField.objects.create(page=page, label=label, field_type=field_type, sort_order=position)


def _get_accessibility_context() -> dict[str, str | int]:
    """Return the values for the accessibility statement: checks, audit results and database counts."""
    last_audit = accessibility.LAST_AUDIT
    return {
        "today": french_date(timezone.localdate()),
        "checked": format_html_list(accessibility.AUTOMATED_CHECKS),
        "untried": format_html_list(accessibility.UNTESTED_ASPECTS),
        "measured_on": french_date(last_audit.on),
        "measured_pages": last_audit.pages,
        "lighthouse": last_audit.lighthouse,
        "validator": last_audit.validator,
        "accessibility": last_audit.accessibility,
        "errors": "aucune erreur" if not last_audit.errors else f"{last_audit.errors} erreurs au plus",
        "images": _format_count(
            accessibility.count_images_without_description(),
            "{} image de la médiathèque n’a pas de description",
            "{} images de la médiathèque n’ont pas de description",
        ),
        "videos": _format_count(
            accessibility.count_pages_with_untranscribed_videos(),
            "{} page mène à une vidéo d’un autre site sans en donner la transcription",
            "{} pages mènent à une vidéo d’un autre site sans en donner la transcription",
        ),
    }


def format_html_list(lines: Sequence[str]) -> str:
    """Format the French descriptions as an HTML list, with semicolons between items and a final period."""
    texts = [escape(line) for line in lines]
    endings = [" ;"] * (len(texts) - 1) + ["."]
    return (
        "<ul>" + "".join(f"<li>{line}{end}</li>" for line, end in zip(texts, endings, strict=True)) + "</ul>"
    )


def _format_count(count: int, singular: str, plural: str) -> str:
    """Return the French sentence for a count taken on the day of the statement."""
    if not count:
        return "rien de relevé le jour de cette déclaration."
    return f"{(singular if count == 1 else plural).format(count)} le jour de cette déclaration."
