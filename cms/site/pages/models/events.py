"""The agenda page, and the pages of events organised by the network or by others."""

import re
from datetime import date
from typing import Any, ClassVar, Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q
from django.http import HttpRequest
from django.utils import timezone
from django.utils.formats import date_format
from wagtail.admin.panels import FieldRowPanel, MultiFieldPanel
from wagtail.models import PageManager
from wagtail.query import PageQuerySet

from cms.core.cleaners import MAX_URL_LENGTH
from cms.site.pages.agenda import AgendaQuery, get_entries
from cms.site.pages.agenda.event_entries import event_to_agenda_entry
from cms.site.pages.agenda.listing import AgendaFilters, group_entries_by_month
from cms.site.pages.fields import BodyField
from cms.site.pages.indexing import search_kinds
from cms.site.pages.indexing.search_text import DEFAULT_SEARCHED_FIELDS
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models.base import IntroducedPage
from cms.site.pages.models.theme import Theme, ThemedPage

PER_PAGE = 20

#: The words by which the place of an event says that it is online.
REMOTE_PLACE_PATTERN = re.compile(
    r"\b(visio|vid[ée]o|webina|webconf|distanc|en\sligne|online|hybride|virtuel"
    r"|webex|teams|zoom|meet\b|youtube|http)",
    re.IGNORECASE,
)


class EventIndexPage(IntroducedPage):
    """The agenda: the events under this page, and the entries that apps register in cms.site.pages.agenda.

    Under its URL, agenda.ics is its calendar (cms/site/pages/agenda/calendars.py), and flux.rss and flux.json
    are its feeds (cms/site/pages/syndication/feeds.py).
    """

    template = "cms/site/pages/event_index_page.html"
    search_summary = "Les prochains rendez-vous, et ceux qui sont passés."
    search_keywords = "agenda, calendrier, événements, manifestations, dates"
    max_count = 1
    subpage_types = ["pages.EventPage"]
    add_label = "Annoncer un événement"

    class Meta:
        verbose_name = "page de l’agenda"

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        themes = list(Theme.objects.all())
        filters = AgendaFilters(request.GET, themes)
        agenda_entries = get_entries(filters.search(timezone.now()), request)
        page_obj = paginate(agenda_entries, request.GET.get("page"), PER_PAGE, len(agenda_entries))
        return super().get_context(request, *args, **kwargs) | {
            "filters": filters,
            "page_obj": page_obj,
            "months": group_entries_by_month(page_obj.object_list),
        }


class EventQuerySet(PageQuerySet):
    def for_agenda(self, search: AgendaQuery) -> Self:
        """Return the public events that match an agenda query, sorted and limited, with an entry's fields."""
        events = filter_public_pages(self).only(
            "translation_key", "title", "url_path", "last_published_at", "audience", "starts_at", "ends_at",
            "all_day", "summary", "place", "address", "organiser", "cancelled",
        )  # fmt: skip
        if search.past:
            events = events.filter(ends_at__lt=search.now).order_by("-starts_at")
        else:
            events = events.filter(ends_at__gte=search.now).order_by("starts_at")
        if search.audiences:
            events = events.filter(audience__in=search.audiences)
        if search.theme:
            events = events.filter(themes=search.theme)
        return events[: search.limit]


class EventPage(ThemedPage):
    """An event. Times are entered and displayed in the site's time zone."""

    summary = models.TextField("résumé", max_length=300, blank=True)
    starts_at = models.DateTimeField("début")
    ends_at = models.DateTimeField("fin")
    all_day = models.BooleanField(
        "sans horaires", default=False, help_text="Les horaires ne sont pas affichés."
    )
    place = models.CharField(
        "lieu", max_length=200, blank=True, help_text="Salle et ville, ou « Visioconférence »."
    )
    address = models.TextField("adresse", max_length=300, blank=True)
    organiser = models.CharField(
        "organisateur",
        max_length=160,
        blank=True,
        help_text="À indiquer si l’organisateur n’est pas le réseau.",
    )
    external_url = models.URLField("site de l’événement", max_length=MAX_URL_LENGTH, blank=True)
    registration_url = models.URLField("lien d’inscription", max_length=MAX_URL_LENGTH, blank=True)
    cancelled = models.BooleanField("annulé", default=False)
    cancelled_note = models.CharField(
        "précision sur l’annulation", max_length=200, blank=True, help_text="« Reporté au printemps. »"
    )
    body = BodyField(verbose_name="texte", blank=True)

    objects: ClassVar = PageManager.from_queryset(EventQuerySet)()

    search_kind = search_kinds.EVENT_SEARCH_KIND
    searched_fields = (*DEFAULT_SEARCHED_FIELDS, "place", "address", "organiser", "cancelled_note")

    template = "cms/site/pages/event_page.html"
    page_description = "Une date et un lieu, rangés dans l’agenda."
    api_fields = [
        "summary",
        "starts_at",
        "ends_at",
        "all_day",
        "place",
        "address",
        "organiser",
        "external_url",
        "registration_url",
        "cancelled",
        "cancelled_note",
        "body",
    ]
    parent_page_types = ["pages.EventIndexPage"]
    subpage_types = []
    listed_in_site_map = False
    content_panels = [
        *ThemedPage.content_panels,
        "summary",
        MultiFieldPanel([FieldRowPanel(["starts_at", "ends_at"]), "all_day"], heading="Dates"),
        MultiFieldPanel(["place", "address"], heading="Lieu"),
        MultiFieldPanel(["organiser", "external_url", "registration_url"], heading="Organisation"),
        MultiFieldPanel(["cancelled", "cancelled_note"], heading="Annulation"),
        "body",
    ]

    class Meta:
        verbose_name = "événement"
        constraints = [
            models.CheckConstraint(
                condition=Q(ends_at__gte=models.F("starts_at")), name="event_ends_after_it_starts"
            )
        ]

    def clean(self) -> None:
        super().clean()
        if self.all_day and self.ends_at:
            self.ends_at = timezone.localtime(self.ends_at).replace(hour=23, minute=59, second=59)
        if self.starts_at and self.ends_at and self.ends_at < self.starts_at:
            raise ValidationError({"ends_at": "La fin ne peut pas précéder le début."})

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        return super().get_context(request, *args, **kwargs) | {
            "entry": event_to_agenda_entry(self, request),
            "is_over": self.is_over,
        }

    @property
    def is_over(self) -> bool:
        return self.ends_at < timezone.now()

    @property
    def is_remote(self) -> bool:
        """Whether the event has hours, and a place that is online or is not given."""
        if self.all_day:
            return False
        return bool(REMOTE_PLACE_PATTERN.search(self.place)) or not (self.place or self.address)

    @property
    def search_date(self) -> date:
        return timezone.localdate(self.starts_at)

    @property
    def search_notice(self) -> str:
        return "Annulé" if self.cancelled else ""

    def get_search_keywords(self) -> list[str]:
        return [*super().get_search_keywords(), date_format(self.search_date, "F"), self.place]
