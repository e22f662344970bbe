"""The languages in which a text page may be written, and the links between the versions of a page."""

from dataclasses import dataclass

from django.db import models
from django.db.models import F, Q
from django.utils.translation import get_language_info
from wagtail.models import Page

from cms.site.pages.layout.navigation import filter_public_pages


class Language(models.TextChoices):
    FRENCH = "fr", "Français"
    EASY_READ = "falc", "Français facile à lire et à comprendre (FALC)"
    GERMAN = "de", "Allemand"
    ENGLISH = "en", "Anglais"
    ARABIC = "ar", "Arabe"
    CHINESE = "zh-hans", "Chinois"
    SPANISH = "es", "Espagnol"
    ITALIAN = "it", "Italien"
    PORTUGUESE = "pt", "Portugais"
    ROMANIAN = "ro", "Roumain"
    RUSSIAN = "ru", "Russe"
    TURKISH = "tr", "Turc"
    UKRAINIAN = "uk", "Ukrainien"


def get_language_code(language: str) -> str:
    """Return the value of the HTML lang attribute for a Language."""
    return "fr" if language == Language.EASY_READ else language


@dataclass(frozen=True)
class PageVersion:
    """A link to a version of a page. Its label is in the language of that version."""

    page: Page
    label: str
    code: str
    is_easy_read: bool


def get_other_versions(page: Page, original_id: int) -> list[PageVersion]:
    """Return the public versions of an original other than this page, the original first, in one query."""
    family = Page.objects.filter(Q(pk=original_id) | Q(standardpage__original=original_id, alias_of=None))
    pages = filter_public_pages(family.exclude(pk=page.pk)).annotate(language=F("standardpage__language"))
    versions = []
    for other in sorted(pages, key=lambda other: other.pk != original_id):
        code = get_language_code(other.language or Language.FRENCH)
        is_easy_read = other.language == Language.EASY_READ
        label = get_language_info(code)["name_local"].capitalize()
        if is_easy_read:
            label = "Version facile à lire"
        elif code == page.language_code:
            label = "Version complète"
        versions.append(PageVersion(other, label, code, is_easy_read))
    return versions
