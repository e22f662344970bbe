"""Conversion of the blocks of an issue into sections, shared by the web page and both parts of the e-mail.

An item that cannot be shown, such as a deleted page, stays in its section with an error and is not rendered.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from django.conf import settings
from django.utils import timezone
from django.utils.text import capfirst
from wagtail.models import Page
from wagtail.rich_text import expand_db_html

from association.meetings.schedule import format_long_date, format_meeting_time
from care.sharing.links import get_directory_urls, get_news_with_urls
from cms.core.absolute_urls import absolute_url
from cms.core.french import format_list
from cms.core.typed_links import link_addresses
from cms.site.pages import agenda
from cms.site.pages.agenda.event_entries import event_to_agenda_entry
from cms.site.pages.layout.navigation import get_public_page_ids
from cms.site.pages.models import EventPage
from cms.site.pages.restrictions.public_documents import get_document_if_unrestricted
from newsletter.issues.blocks import MAX_ITEMS_PER_BLOCK
from training.catalogue import offer
from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.models import Course
from training.catalogue.rules import SessionStatus

if TYPE_CHECKING:
    from wagtail.blocks import StreamValue


#: Matches the start of a root-relative URL in HTML.
ROOT_RELATIVE_URL_PATTERN = re.compile(r'(href|src)="/(?!/)')


@dataclass(frozen=True)
class SectionItem:
    """An entry of a section, such as a page, a course or a document.

    Attributes:
        url: An absolute URL.
        overline: The line shown above the title.
        starts_at: When the event takes place.
        error: An error that keeps the item from being shown.
        warning: A warning for the editor.
    """

    title: str
    url: str = ""
    text: str = ""
    overline: str = ""
    starts_at: datetime | None = None
    image: object = None
    alt: str = ""
    error: str = ""
    warning: str = ""


@dataclass(frozen=True)
class IssueSection:
    """A block of an issue, ready to be rendered.

    Attributes:
        kind: The layout that the templates use: text, picture, items, people, figures, button or divider.
    """

    kind: str
    title: str = ""
    html: str = ""
    note: str = ""
    items: tuple = ()

    @property
    def visible_items(self) -> list[SectionItem]:
        return [item for item in self.items if not item.error]

    @property
    def invalid_items(self) -> list[SectionItem]:
        return [item for item in self.items if item.error]

    @property
    def is_empty(self) -> bool:
        return self.kind != "divider" and not self.html and not self.visible_items


def _render_rich_text(value):
    """Return rich text as HTML with absolute URLs, and with a link on each typed address."""
    if not value:
        return ""
    html = link_addresses(expand_db_html(value.source))
    return ROOT_RELATIVE_URL_PATTERN.sub(rf'\1="{settings.SITE_URL}/', html)


def _build_text_section(value, now):
    return IssueSection("text", value["title"], _render_rich_text(value["text"]), value["signature"])


def _build_picture_section(value, now):
    image = value["image"]
    items = (SectionItem(image.title, image=image, alt=image.description),) if image else ()
    return IssueSection("picture", note=value["caption"], items=items)


def _build_pages_section(value, now):
    page_ids = [pick["page"].pk for pick in value["picks"] if pick["page"]]
    pages = {page.pk: page for page in Page.objects.filter(pk__in=page_ids).specific()}
    public_ids = get_public_page_ids(pages.values())
    return IssueSection(
        "items",
        value["title"],
        items=tuple(_build_page_item(pick, pages, public_ids, now) for pick in value["picks"]),
    )


def _build_page_item(pick, pages, public_ids, now):
    page = pages.get(pick["page"].pk) if pick["page"] else None
    if page is None:
        return SectionItem(pick["title"], error="Cette page a été supprimée du site.")
    image = pick["image"] or getattr(page, "metadata_image", None)
    notice = getattr(page, "search_notice", "")
    event = event_to_agenda_entry(page) if isinstance(page, EventPage) else None
    overline = (_format_dates(event), event.place) if event else (page.specific_class._meta.verbose_name,)
    if notice:
        warning = f"La newsletter indiquera « {notice} »."
    elif event and event.starts_at < now:
        warning = "La date est passée."
    else:
        warning = ""
    title = pick["title"] or page.title
    # The picture is a link to the page, so the title can stand for a missing description.
    alt = (image.description or title) if image else ""
    error = "" if page.pk in public_ids else "Cette page n’est pas publique."
    return SectionItem(
        title=title,
        url=absolute_url(page.get_url() or ""),
        text=pick["summary"] or getattr(page, "metadata_description", ""),
        overline=" · ".join(filter(None, (notice, *map(capfirst, overline)))),
        starts_at=event.starts_at if event else None,
        image=image if pick["with_image"] else None,
        alt=alt,
        error=error,
        warning=warning,
    )


def _build_courses_section(value, now):
    picks = [pick for pick in value["courses"] if pick["course"]]
    offered = offer.get_offered_courses(
        Course.objects.filter(pk__in=[pick["course"].pk for pick in picks]), now
    )
    offer.load_sittings([course.next_session for course in offered.values() if course.next_session])
    catalogue_url = get_catalogue_url()
    items = tuple(_build_course_item(pick, offered.get(pick["course"].pk), catalogue_url) for pick in picks)
    return IssueSection("items", value["title"], items=items)


def _build_course_item(pick, offered, catalogue_url):
    course = pick["course"]
    if offered is None or not catalogue_url:
        return SectionItem(course.title, error="Cette formation n’est pas en ligne.")
    next_session = offered.next_session
    if next_session is None:
        return SectionItem(offered.title, error="Cette formation n’a pas de date à venir.")
    full_notice = "Complet, liste d’attente" if next_session.status == SessionStatus.FULL else ""
    return SectionItem(
        pick["title"] or offered.title,
        absolute_url(f"{catalogue_url}{course.slug}/"),
        pick["summary"] or course.summary,
        " · ".join(
            part for part in (capfirst(_format_dates(next_session)), next_session.towns, full_notice) if part
        ),
        next_session.starts_at,
        warning="Sa prochaine session est complète." if full_notice else "",
    )


def _build_agenda_section(value, now):
    until = now + timedelta(weeks=value["weeks"] or 0)  # A draft may leave a required field empty.
    entries = [
        entry
        for entry in agenda.get_entries(agenda.AgendaQuery(now=now))
        if entry.starts_at <= until and not entry.cancelled
    ]
    items = tuple(
        SectionItem(
            entry.title,
            absolute_url(entry.url),
            overline=" · ".join(filter(None, (capfirst(_format_dates(entry)), entry.place))),
            starts_at=entry.starts_at,
        )
        for entry in entries
    )
    return IssueSection("items", value["title"], items=items)


def _build_directories_section(value, now):
    last = timezone.localdate(now)
    first = last - timedelta(weeks=value["weeks"] or 0)
    changes = [(news, url) for news, url in get_news_with_urls(first) if news.on <= last]
    items = [
        SectionItem(str(news.entry), url, overline=news.description)
        for news, url in changes[:MAX_ITEMS_PER_BLOCK]
    ]
    if len(changes) > MAX_ITEMS_PER_BLOCK and (directory_url := get_directory_urls()["careservice"]):
        items.append(
            SectionItem(f"Voir les {len(changes)} changements", f"{directory_url}nouveautes/?depuis={first}")
        )
    return IssueSection("items", value["title"], items=tuple(items))


def _format_dates(dated):
    """Format the date and times of an agenda entry or a course session, for each of its days."""
    if getattr(dated, "all_day", False):
        first = format_long_date(dated.starts_at)
        last = format_long_date(dated.ends_at)
        return first if first == last else f"du {first} au {last}"
    return format_list([format_meeting_time(sitting) for sitting in dated.sittings or (dated,)])


def _build_figures_section(value, now):
    items = tuple(SectionItem(figure["value"], text=figure["label"]) for figure in value["figures"])
    return IssueSection("figures", note=value["source"], items=items)


def _build_documents_section(value, now):
    return IssueSection(
        "items",
        value["title"],
        items=tuple(_build_document_item(document) for document in value["documents"]),
    )


def _build_document_item(document):
    if get_document_if_unrestricted(document) is None:
        return SectionItem(
            document.title if document else "",
            error="Ce document est réservé, ou a été supprimé.",
        )
    return SectionItem(document.title, absolute_url(document.url), overline=document.file_extension.upper())


def _build_people_section(value, now):
    items = tuple(SectionItem(person["name"], text=person["role"]) for person in value["people"])
    return IssueSection("people", value["title"], items=items)


def _build_button_section(value, now):
    page = value["page"]
    label = value["label"] or "Bouton"
    if page and page.pk not in get_public_page_ids([page]):
        return IssueSection("button", items=(SectionItem(label, error="Cette page n’est pas publique."),))
    url = page.get_url() if page else value["url"]
    if not url:
        return IssueSection("button", items=(SectionItem(label, error="Ce bouton n’a pas de destination."),))
    return IssueSection("button", items=(SectionItem(label, absolute_url(url)),))


SECTION_BUILDERS: dict[str, Callable] = {
    "editorial": _build_text_section,
    "picture": _build_picture_section,
    "picks": _build_pages_section,
    "trainings": _build_courses_section,
    "agenda": _build_agenda_section,
    "directories": _build_directories_section,
    "figures": _build_figures_section,
    "documents": _build_documents_section,
    "people": _build_people_section,
    "button": _build_button_section,
    "divider": lambda value, now: IssueSection("divider"),
}


@dataclass(frozen=True)
class FeaturedIds:
    """The IDs of the pages and of the courses that an issue features."""

    pages: set[int]
    courses: set[int]


def get_featured_ids(body: StreamValue) -> FeaturedIds:
    pages = set()
    courses = set()
    for block in body:
        if block.block_type == "picks":
            pages |= {pick["page"].pk for pick in block.value["picks"] if pick["page"]}
        elif block.block_type == "trainings":
            courses |= {pick["course"].pk for pick in block.value["courses"] if pick["course"]}
    return FeaturedIds(pages, courses)


def build_issue_sections(body: StreamValue, now: datetime | None = None) -> list[IssueSection]:
    """Return the sections of an issue, with its agenda and course dates computed as of `now`."""
    now = now or timezone.now()
    return [SECTION_BUILDERS[block.block_type](block.value, now) for block in body]
