"""The base viewset of the back office: list, detail page, forms, history, export and actions of a model."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from django.db.models import Model, QuerySet
from django.forms import ModelForm
from django.http import HttpRequest
from django.urls import URLPattern, path
from django.utils.text import capfirst
from wagtail.admin.admin_url_finder import ModelAdminURLFinder
from wagtail.admin.viewsets.base import ViewSet
from wagtail.admin.viewsets.model import ModelViewSet

from cms.backoffice.display import detail_url_names
from cms.backoffice.list_actions.registry import get_list_actions
from cms.backoffice.search import Number, search_numbers, search_words
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.trash.deletions import enable_trash
from cms.backoffice.views.bulk import BulkTransitionView, ListActionView, PreviewedActionView
from cms.backoffice.views.editing import RecordCreateView, RecordDeleteView, RecordEditView
from cms.backoffice.views.history import RecordHistoryView
from cms.backoffice.views.inspection import RecordInspectView
from cms.backoffice.views.listing import RecordIndexView
from cms.patches.wagtail_internals import has_panels

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

#: An attribute path, or a function of the record.
Accessor = str | Callable[[Any], object]


class RecordViewSet(ModelViewSet):
    """Base viewset for the back-office screens of one model.

    It extends ModelViewSet rather than SnippetViewSet. Records need no drafts, and
    snippets have pitfalls: a snippet with revisions is autosaved to the live row while the user types, and
    snippet choosers are open to anyone with admin access.

    It changes Wagtail's defaults as follows (see tests/cms/backoffice/test_traps.py):

    - Copying and deleting are disabled: a record is closed, ended or retired, and keeps its history. Set
      `delete_enabled = True` for records that nothing can refer to any more. They then go to the trash.
    - The list loads related records in one query (set `select_related` or override `get_queryset()`).
    - Exports have French headings, and spreadsheet formulas are neutralised.
    - Search matches word by word, ignoring case and accents (`cms.backoffice.search`).
    - Every edit is logged with the old and new values of its fields (`cms.backoffice.changes`).
    - Forms select records through choosers that check permissions (`cms.backoffice.choosers`).
    """

    model: type[Model]
    name: str
    copy_view_enabled = False
    inspect_view_enabled = True
    delete_enabled = False
    add_enabled = True
    edit_enabled = True
    #: False if the changes are shown elsewhere, as in the thread of a record.
    history_enabled = True
    #: Wagtail requires form fields or panels, even if the records are only written by actions.
    form_fields: Sequence[str] = ()
    add_to_reference_index = False
    list_per_page = 50
    sort_order_field = None
    search_backend_name = None

    index_view_class = RecordIndexView
    add_view_class: type[RecordCreateView | ActionView] = RecordCreateView  # type: ignore[assignment]
    edit_view_class = RecordEditView
    delete_view_class = RecordDeleteView
    inspect_view_class = RecordInspectView
    history_view_class = RecordHistoryView
    inspect_template_name = "cms/backoffice/record.html"

    #: The relations that the list and the export display.
    select_related: Sequence[str] = ()
    #: The export columns: (heading, dotted attribute path or function of the record). An optional third item
    #: is the permission that the column requires. Without columns, the list cannot be exported at all.
    export: Sequence[tuple[str, Accessor] | tuple[str, Accessor, str]] = ()
    #: The sections of the detail page: (heading, [field name or (label, function of the record)]).
    sections: Sequence[tuple[str, Sequence[str | tuple[str, Accessor]]]] = ()
    #: The fields in which the list and the global search look for words.
    search_fields: Sequence[str] = ()
    #: The formats of the numbers that find a record, in the list and in the global search.
    search_numbers: Sequence[Number] = ()
    #: The rank of these records in the global search, lowest first. None leaves them out.
    search_order: int | None = 100
    #: The number of list columns, after the first, that describe a record in the global search.
    search_detail_count = 5
    #: The import that the list's button opens. By default, it is the first whose model is this one.
    import_format_name = ""
    #: TransitionView classes, in the order of their buttons.
    transitions: Sequence[type[TransitionView]] = ()
    #: The « Écrire » screen for the filtered or the selected rows. The list shows its buttons.
    write_view_class: type[ListActionView] | None = None
    #: The « Écrire » screen for one record. The detail page shows its button.
    record_write_view_class: type[TransitionView] | None = None
    #: Additional views: (URL route, view class, URL name).
    extra_views: Sequence[tuple[str, type, str]] = ()
    #: The label of the add button, such as "Ajouter une organisation". It cannot be generated, because French
    #: needs the right article.
    add_label = ViewSet.UNDEFINED

    def get_queryset(self, request: HttpRequest) -> QuerySet:
        """Return the records available to the list, the export, the detail page, the history and actions."""
        return self.model._default_manager.select_related(*self.select_related or [None])

    def can_edit(self, record: Any) -> bool:
        """Return whether the list and the detail page offer « Modifier » for a record in this state."""
        return True

    def get_export_columns(self, user: AbstractUser) -> list[tuple[str, Accessor]]:
        """Return the (heading, accessor) pairs of the export columns that the user has permission for."""
        return [(heading, cell) for heading, cell, *permissions in self.export if user.has_perms(permissions)]

    def search(self, queryset: QuerySet, text: str) -> QuerySet:
        """Filter the list to the records that have the searched number, or else match every word."""
        if self.search_numbers:
            matches = search_numbers(queryset, self.search_numbers, text)
            if matches.exists():
                return matches
        return search_words(queryset, self.search_fields, text)

    def build_index_view(self, request: HttpRequest) -> RecordIndexView:
        """Return the list view, set up with a request whose query string is that of the list."""
        view = self.index_view_class(**self.index_view.view_initkwargs)
        view.setup(request)
        return view

    def after_save(self, record: Any, user: AbstractUser) -> Model:
        """Run follow-up work after the add or edit form has saved a record, and return the record."""
        return record

    def get_common_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        view_kwargs = super().get_common_view_kwargs(**kwargs)
        view_kwargs["viewset"] = self
        view_kwargs["usage_url_name"] = None
        if not self.delete_enabled:
            view_kwargs["delete_url_name"] = None
        if not self.add_enabled:
            view_kwargs["add_url_name"] = None
        if not self.edit_enabled:
            view_kwargs["edit_url_name"] = None
        if not self.history_enabled:
            view_kwargs["history_url_name"] = None
        return view_kwargs

    def get_index_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_index_view_kwargs(add_item_label=self.add_label, **kwargs)

    def get_form_class(self, for_update: bool = False) -> type[ModelForm] | None:
        """Return None if panels define the form, so that it is built by the view and not at startup."""
        return None if has_panels(self) else super().get_form_class(for_update)

    def get_add_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        if issubclass(self.add_view_class, ActionView):
            return {}
        if self.add_label is not self.UNDEFINED:
            kwargs["page_title"] = self.add_label
        return super().get_add_view_kwargs(**kwargs)

    @property
    def export_filename(self) -> str:
        return capfirst(str(self.model._meta.verbose_name_plural)).replace("’", " ")

    @property
    def url_finder_class(self) -> type[ModelAdminURLFinder]:
        """The URL finder for Wagtail's reports: the edit form, or the detail page if editing is disabled."""
        url_name = self.get_url_name("edit" if self.edit_enabled else "inspect")
        return type("RecordURLFinder", (ModelAdminURLFinder,), {"edit_url_name": url_name})

    def on_register(self) -> None:
        super().on_register()
        detail_url_names[self.model] = self.get_url_name("inspect")
        if self.delete_enabled:
            enable_trash(self.model)

    def get_urlpatterns(self) -> list[URLPattern]:
        optional_views = {"delete": self.delete_enabled, "add": self.add_enabled, "edit": self.edit_enabled}
        disabled = {"usage"} | {name for name, enabled in optional_views.items() if not enabled}
        if not self.history_enabled:
            disabled |= {"history", "history_results"}
        urlpatterns = [pattern for pattern in super().get_urlpatterns() if pattern.name not in disabled]
        for transition in self.transitions:
            route = f"{transition.slug}/<{self.pk_path_converter}:pk>/"
            urlpatterns.append(path(route, self.construct_view(transition), name=transition.slug))
            if transition.allows_bulk:
                bulk_view = self.construct_view(
                    transition.bulk_view_class or BulkTransitionView,
                    transition=transition,
                    permission_required=transition.permission_required,
                )
                urlpatterns.append(path(f"{transition.slug}/", bulk_view, name=f"{transition.slug}_bulk"))
        for action in get_list_actions(self.url_namespace):
            action_view = self.construct_view(action.view_class or PreviewedActionView, action_class=action)
            urlpatterns.append(path(f"{action.slug}/", action_view, name=f"{action.slug}_bulk"))
        if self.write_view_class:
            urlpatterns.append(path("ecrire/", self.construct_view(self.write_view_class), name="write"))
        if self.record_write_view_class:
            write_view = self.construct_view(self.record_write_view_class)
            urlpatterns.append(path("ecrire/<int:pk>/", write_view, name="write_record"))
        for route, view, name in self.extra_views:
            urlpatterns.append(path(route, self.construct_view(view), name=name))
        return urlpatterns
