"""The « ★ Pour le rapport » button, which adds a record to the highlights of the yearly report.

It is offered on pages that the user can edit, and on meetings, courses and resolutions that they can view.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db.models import Model
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from wagtail import hooks
from wagtail.admin.widgets.button import Button

from association.governance.models import Meeting, Resolution
from association.groups.models import GroupMeeting
from cms.backoffice import detail_buttons
from cms.backoffice.display import detail_url_names
from cms.backoffice.fields import DatePickerField
from cms.backoffice.link_permissions import can_view_model
from cms.backoffice.transitions import ActionView
from cms.core.dated import today
from cms.site.pages.models import EventPage, NewsPage
from cms.site.pages.navigation import filter_public_pages
from knowledge.models import GuidelinePage
from observatory.indicators.backoffice.actions import get_requested_year
from observatory.indicators.models import Topic
from observatory.models import Highlight, Report
from observatory.reports import drafts
from training.catalogue.event_access import filter_allowed
from training.catalogue.models import Course

if TYPE_CHECKING:
    from association.people.models import User


LABEL, MAY_STAR = "★ Pour le rapport", "observatory.add_highlight"


@dataclass(frozen=True)
class HighlightSource:
    """A model whose records can be starred as highlights.

    Attributes:
        topic: The chapter proposed by default.
        day: Returns the date or datetime of a record, or None for today.
        is_eligible: Returns whether a record can be starred. It must not query the database.
        title: Returns the title proposed for a record.
    """

    model: type
    topic: str
    day: Callable = lambda record: None
    is_eligible: Callable = lambda record: True
    title: Callable = str


def is_live(page):
    return page.live


HIGHLIGHT_SOURCES = {
    "actualite": HighlightSource(NewsPage, Topic.INFORMATION, lambda page: page.published_on, is_live),
    "evenement": HighlightSource(EventPage, Topic.INFORMATION, lambda page: page.starts_at, is_live),
    "referentiel": HighlightSource(
        GuidelinePage, Topic.QUALITY, lambda page: page.last_published_at, is_live
    ),
    "reunion": HighlightSource(
        GroupMeeting,
        Topic.GROUPS,
        lambda record: record.starts_at,
        title=lambda record: f"{record.group} : {record.title}",
    ),
    "seance": HighlightSource(
        Meeting, Topic.BODIES, lambda record: record.starts_at, title=lambda record: record.title
    ),
    "decision": HighlightSource(
        Resolution,
        Topic.BODIES,
        lambda record: record.decided_at,
        lambda record: record.state == record.State.ADOPTED and record.item.audience == "everyone",
    ),
    "formation": HighlightSource(Course, Topic.INFORMATION),
}


def get_star_buttons(model: type[Model] | None, record: Model, user: User) -> list[Button]:
    return [
        Button(LABEL, url=reverse("report:star", args=[kind, record.pk]), icon_name="pick", priority=60)
        for kind, source in HIGHLIGHT_SOURCES.items()
        if model is source.model and source.is_eligible(record) and user.has_perm(MAY_STAR)
    ]


detail_buttons.register(lambda record, user: get_star_buttons(type(record), record, user))


@hooks.register("register_page_header_buttons")
@hooks.register("register_page_listing_more_buttons")
def get_page_star_buttons(page, user, next_url=None, view_name=None):
    buttons = get_star_buttons(page.specific_class, page, user)
    return buttons if buttons and page.permissions_for_user(user).can_edit() else []


class HighlightForm(forms.ModelForm):
    on = DatePickerField("Date", help_text="La date détermine l’année du rapport.")
    url = forms.URLField(label="Lien", max_length=300, required=False, assume_scheme="https")

    class Meta:
        model = Highlight
        fields = ["title", "topic", "on", "url"]


class EditHighlightView(ActionView):
    """The form with which report editors add a highlight by hand, or edit or remove any highlight."""

    label, button_label = LABEL, "Ajouter au rapport"
    permission_required = "change"
    form_class = HighlightForm
    template_name = "backoffice/observatory/star.html"
    consequences = ["Cette ligne figurera dans le rapport d’activité, qui est public."]

    def highlight(self) -> Highlight:
        """Return the highlight to edit, or a new unsaved one."""
        if "pk" in self.kwargs:
            return get_object_or_404(Highlight, pk=self.kwargs["pk"])
        return Highlight(
            topic=Topic.EXPERTISE, on=min(today(), date(get_requested_year(self.request), 12, 31))
        )

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"instance": self.highlight()}

    def get_back_url(self):
        form = getattr(self, "form", None)
        report = Report.objects.filter(year=(form.instance if form else self.highlight()).on.year).first()
        return report.get_backoffice_url() if report else super().get_back_url()

    def post(self, request, *args, **kwargs):
        if "retirer" in request.POST:
            url = self.get_back_url()
            Highlight.objects.filter(pk=self.highlight().pk).delete()
            messages.success(request, "L’élément est retiré du rapport.")
            return redirect(url)
        return super().post(request, *args, **kwargs)

    def perform(self, data):
        drafts.save_highlight(highlight=self.form.instance)
        self.success_message = f"l’élément est ajouté au rapport de {data['on'].year}."


class HighlightFromRecordView(EditHighlightView):
    """The highlight form, prefilled from a starred record."""

    permission_required = None

    def dispatch(self, request, *args, **kwargs):
        self.kind = HIGHLIGHT_SOURCES.get(kwargs["kind"])
        if self.kind is None:
            raise Http404
        self.is_page = self.kind.is_eligible is is_live
        if not (request.user.has_perm(MAY_STAR) and (self.is_page or can_view_model(self.kind.model))):
            raise PermissionDenied
        records = self.kind.model.objects.all()
        if self.kind.model is Course:
            records = filter_allowed(records, request.user, "view")
        self.record = get_object_or_404(records, id=kwargs["pk"])
        if not self.kind.is_eligible(self.record) or (
            self.is_page and not self.record.permissions_for_user(request.user).can_edit()
        ):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    def highlight(self):
        record, source_key = self.record, f"{self.kwargs['kind']}-{self.record.pk}"
        day = self.kind.day(record) or today()
        is_public = (
            self.is_page and filter_public_pages(self.kind.model.objects.filter(pk=record.pk)).exists()
        )
        return Highlight.objects.filter(source_key=source_key).first() or Highlight(
            source_key=source_key,
            title=self.kind.title(record)[:300],
            topic=self.kind.topic,
            on=timezone.localdate(day) if hasattr(day, "hour") else day,
            url=(record.full_url or "") if is_public else "",
        )

    def get_breadcrumbs_items(self):
        return [*self.breadcrumbs_items, {"url": "", "label": LABEL}]

    def get_back_url(self):
        if self.is_page:
            return reverse("wagtailadmin_explore", args=[self.record.get_parent().pk])
        return reverse(detail_url_names[self.kind.model], args=[self.record.pk])
