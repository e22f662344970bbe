"""Back-office screens and dashboard panels of the site: themes, news categories and main pages."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import forms
from django.contrib import messages
from django.contrib.contenttypes.models import ContentType
from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import HttpResponseRedirect
from django.urls import path, reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin.panels import FieldRowPanel
from wagtail.admin.ui.tables import Column
from wagtail.admin.views.reports import workflows
from wagtail.admin.viewsets.base import ViewSet
from wagtail.models import Page, TaskState

from cms.backoffice import dashboard
from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.viewsets import RecordViewSet
from cms.core.errors import BusinessRuleError
from cms.core.modules import get_hidden_page_types
from cms.site.pages.layout.menu_and_footer import get_site_frame
from cms.site.pages.models import NetworkSettings, NewsCategory, NewsIndexPage, Theme
from cms.site.pages.sections import site_section_creation, site_sections

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser
    from django.forms.boundfield import BoundWidget


# Back-office screens for themes and news categories.


class ThemeViewSet(RecordViewSet):
    model = Theme
    name = "themes"
    icon = "tag"
    add_label = "Ajouter un thème"
    ordering = ("kind", "order", "name")
    search_fields = ("name",)
    list_filter = ["kind"]
    list_display = [
        "name",
        Column("get_kind_display", label="Nature", sort_key="kind"),
        Column("order", label="Ordre", sort_key="order"),
    ]
    panels = ["name", FieldRowPanel(["kind", "order"])]
    export = [("Thème", "name"), ("Nature", "get_kind_display"), ("Ordre", "order")]
    sections = [("Thème", ["name", "kind", "order"])]


class NewsCategoryViewSet(RecordViewSet):
    model = NewsCategory
    name = "news_categories"
    icon = "tag"
    add_label = "Ajouter une catégorie"
    ordering = ("order", "name")
    search_fields = ("name",)
    list_display = ["name", Column("order", label="Ordre", sort_key="order")]
    panels = [FieldRowPanel(["name", "order"])]
    export = [("Catégorie", "name"), ("Ordre", "order")]
    sections = [("Catégorie", ["name", "order"])]


themes = ThemeViewSet()
news_categories = NewsCategoryViewSet()


# Dashboard panels and quick links for the site's editors.

MAX_PANEL_ROWS = 5


def filter_available_tasks(task_states: QuerySet[TaskState]) -> QuerySet[TaskState]:
    """Exclude the reviews of the pages whose module is off."""
    hidden_types = ContentType.objects.get_for_models(*get_hidden_page_types()).values()
    return task_states.exclude(workflow_state__content_type__in=hidden_types)


class WorkflowTasksView(workflows.WorkflowTasksView):
    """Wagtail's report « À approuver », without the pages whose module is off."""

    def get_queryset(self):
        return filter_available_tasks(super().get_queryset())


@dashboard.register(permission="wagtailadmin.access_admin")
def pages_to_review_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    """Build the dashboard panel of pages that await this user's approval in a workflow.

    Guidelines have their own panel: their review is closed from their detail page, not in the editor.
    """
    task_states = filter_available_tasks(TaskState.objects.reviewable_by(user))
    task_states = task_states.exclude(task__groupapprovaltask=None)
    return dashboard.build_panel(
        "Pages à approuver",
        task_states.order_by("started_at").prefetch_related("revision__content_object"),
        reverse("wagtailadmin_reports:workflow_tasks"),
        describe=lambda state: state.revision.content_object.get_admin_display_title(),
        get_url=lambda state: reverse("wagtailadmin_pages:edit", args=[state.revision.object_id]),
        max_lines=MAX_PANEL_ROWS,
    )


def get_add_news_url() -> str | None:
    """Return the URL of the form that adds a news page, or None if the site has no news index."""
    index = NewsIndexPage.objects.only("pk").first()
    if index is None:
        return None
    return reverse("wagtailadmin_pages:add", args=["pages", "newspage", index.pk])


dashboard.register_quick_link(
    "Écrire une actualité", get_add_news_url, icon="edit", permission="wagtailcore.add_page"
)
dashboard.register_quick_link(
    "Pages du site",
    "wagtailadmin_explore_root",
    icon="folder-open-inverse",
    permission="wagtailcore.add_page",
)


# The « Rubriques du site » screen, which lists the existing site sections and creates the missing ones.


def can_create_sections(user: AbstractUser) -> bool:
    """Return whether the user may add pages directly under the home page."""
    home = site_sections.get_home_page()
    return home is not None and home.permissions_for_user(user).can_add_subpage()


class SiteSectionsForm(forms.Form):
    """A form to choose which missing site sections to create. `only` names the one to tick, if not all."""

    wanted = forms.MultipleChoiceField(
        label="Rubriques à créer",
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "Cochez au moins une rubrique."},
    )

    def __init__(self, missing, *args, only=None, **kwargs):
        super().__init__(*args, **kwargs)
        self.missing = missing
        self.fields["wanted"].choices = [(section.name, section.title) for section in missing]
        self.fields["wanted"].initial = [only] if only else [section.name for section in missing]

    def rows(self) -> list[tuple[site_sections.SiteSection, BoundWidget]]:
        """Return (section, checkbox) for each missing section."""
        return list(zip(self.missing, self["wanted"].subwidgets, strict=True))


class SiteSectionsView(TopLevelPageMixin, TemplateView):
    page_title = "Rubriques du site"
    header_icon = "site"
    template_name = "cms/site/pages/backoffice/sections.html"

    def dispatch(self, request, *args, **kwargs):
        if not can_create_sections(request.user):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    @cached_property
    def sections(self):
        return site_sections.get_sections_with_pages()

    @cached_property
    def needed_section(self) -> site_sections.SiteSection | None:
        """The section whose first page the user came to add, which the `pour` parameter names."""
        return next((row for row, _ in self.sections if row.name == self.request.GET.get("pour")), None)

    def missing(self) -> list[site_sections.SiteSection]:
        return [section for section, page in self.sections if page is None]

    def get_pages_in_menu(self) -> list[Page]:
        """Return the section pages that the site menu links to."""
        menu = get_site_frame(self.request, NetworkSettings.current()).menu
        menu_urls = {entry.url for item in menu for entry in (item, *item.children)}
        return [page for _, page in self.sections if page and page.get_url(self.request) in menu_urls]

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "form": kwargs.get("form")
            or SiteSectionsForm(self.missing(), only=self.request.GET.get("rubrique")),
            "present": [(section, page) for section, page in self.sections if page],
            "in_menu": self.get_pages_in_menu(),
            "home": site_sections.get_home_page(),
        }

    def post(self, request, *args, **kwargs):
        if self.needed_section:
            page = site_section_creation.get_or_create_section(self.needed_section.page, request.user)
            if not page.first_published_at and not page.live:
                messages.info(
                    request, f"La rubrique « {page.title} » sera mise en ligne avec sa première page publiée."
                )
            return HttpResponseRedirect(reverse("wagtailadmin_pages:add_subpage", args=[page.pk]))
        form = SiteSectionsForm(self.missing(), request.POST)
        if not form.is_valid():
            return self.render_to_response(self.get_context_data(form=form))
        try:
            created_pages = site_section_creation.create_missing_sections(
                names=form.cleaned_data["wanted"], user=request.user
            )
        except BusinessRuleError as error:
            messages.error(request, str(error))
        else:
            messages.success(request, self.format_success_message(created_pages))
        return HttpResponseRedirect(reverse("site_sections:index"))

    @staticmethod
    def format_success_message(created_pages: list[Page]) -> str:
        if not created_pages:
            return "Ces rubriques existaient déjà : rien n’a été créé."
        titles = ", ".join(page.title for page in created_pages)
        return f"{titles} : en brouillon. Relisez, complétez, puis publiez."


class SiteSectionsViewSet(ViewSet):
    name = "site_sections"
    url_prefix = "rubriques"
    icon = "site"

    def get_urlpatterns(self):
        return [path("", SiteSectionsView.as_view(), name="index")]


site_sections_viewset = SiteSectionsViewSet()
