"""Wagtail choosers restricted to the users who can view the model.

By default, Wagtail serves a chooser, and so the names of its records, to anyone with admin access.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.db.models import Model, QuerySet
from django.utils.functional import cached_property
from wagtail.admin.admin_url_finder import AdminURLFinder
from wagtail.admin.forms.choosers import BaseFilterForm
from wagtail.admin.ui.tables import Column
from wagtail.admin.views.generic import chooser
from wagtail.admin.viewsets.chooser import ChooserViewSet
from wagtail.permissions import policy_registry

from cms.backoffice.link_permissions import READ_PERMISSIONS, get_current_user
from cms.backoffice.search import search_words
from cms.core.primary_keys import parse_pk

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


class RecordFilterForm(BaseFilterForm):
    """Search form of a chooser, which queries the database in the same way as the list views."""

    search_fields: Sequence[str] = ()

    q = forms.CharField(
        label="Rechercher",
        widget=forms.TextInput(attrs={"placeholder": "Rechercher"}),
        required=False,
    )

    def filter(self, objects):
        objects = super().filter(objects)
        if text := self.cleaned_data.get("q"):
            objects = search_words(objects, self.search_fields, text)
            self.is_searching = True
            self.search_query = text
        return objects


class ChooserPermissionMixin:
    """Mixin that denies a chooser view to users who cannot view its records."""

    viewset = None

    def dispatch(self, request, *args, **kwargs):
        if not self.can_view_records(request.user):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    def can_view_records(self, user: AbstractUser) -> bool:
        if self.viewset.choose_permission:
            return user.has_perm(self.viewset.choose_permission)
        return policy_registry.get_by_type(self.model_class).user_has_any_permission(user, READ_PERMISSIONS)

    def can_create(self):
        return self.viewset.user_can_create(self.request.user)


class ChooserColumnsMixin(ChooserPermissionMixin):
    """Mixin that adds the viewset's extra columns to the results, and a link to add a missing record."""

    results_template_name = "cms/backoffice/chooser_results.html"

    def can_add_elsewhere(self) -> bool:
        policy = policy_registry.get_by_type(self.model_class)
        return bool(self.viewset.add_url_name) and policy.user_has_permission(self.request.user, "add")

    @property
    def columns(self):
        name, *others = super().columns
        name.label = "Nom"
        extra_columns = [
            Column(label, label=label, accessor=accessor) for label, accessor in self.viewset.extra_columns
        ]
        return [name, *others, *extra_columns]


class ChosenRecordMixin(ChooserPermissionMixin):
    """Mixin for the views that return the chosen records, taken from the viewset's queryset."""

    def get_object(self, pk):
        return self.viewset.get_object_list().get(pk=pk)

    def get_objects(self, pks):
        return self.viewset.get_object_list().filter(pk__in=pks)

    def get_display_title(self, instance):
        return self.viewset.describe_choice(instance)


class ChooseView(ChooserColumnsMixin, chooser.ChooseView):
    pass


class ChooseResultsView(ChooserColumnsMixin, chooser.ChooseResultsView):
    pass


class ChosenView(ChosenRecordMixin, chooser.ChosenView):
    pass


class ChosenMultipleView(ChosenRecordMixin, chooser.ChosenMultipleView):
    pass


class CreateView(ChosenRecordMixin, chooser.CreateView):
    def save_form(self, form):
        return self.get_object(form.save().pk)


class RecordChooserViewSet(ChooserViewSet):
    """Base chooser viewset, with permission checks and the same search as the list views."""

    # Wagtail has no annotations, so mypy infers that these three are always None.
    model: type[Model]  # type: ignore[assignment]
    creation_form_class: type[forms.BaseForm] | None  # type: ignore[assignment]
    creation_tab_label: str | None  # type: ignore[assignment]

    choose_view_class = ChooseView
    choose_results_view_class = ChooseResultsView
    chosen_view_class = ChosenView
    chosen_multiple_view_class = ChosenMultipleView
    create_view_class = CreateView
    search_fields: Sequence[str] = ()
    per_page = 20
    #: The permission required to use the chooser, if it is not one of the model's own read permissions.
    choose_permission: str | None = None
    #: Extra columns that distinguish records with the same name: (heading, attribute name or function of the
    #: record).
    extra_columns: Sequence[tuple[str, str | Callable[[Any], object]]] = ()
    #: For a chooser without a creation form, the URL name of the page that adds a record.
    add_url_name = ""
    create_action_label = "Enregistrer et choisir"

    def get_object_list(self) -> QuerySet:
        """Return the records to choose from, with the related data that their labels and columns need."""
        return self.model.objects.all()

    def describe_choice(self, record: Any) -> str:
        """Return the label that a form displays for the chosen record."""
        return str(record)

    def user_can_create(self, user: AbstractUser) -> bool:
        """Return whether the user can create a record in the chooser, which needs a `creation_form_class`."""
        if not self.creation_form_class:
            return False
        return policy_registry.get_by_type(self.model).user_has_permission(user, "add")

    @cached_property
    def widget_class(self):
        viewset = self

        class RecordChooser(super().widget_class):
            def get_instance(self, value):
                key = parse_pk(str(getattr(value, "pk", value)))
                return viewset.get_object_list().filter(pk=key).first() if key else None

            def get_display_title(self, instance):
                return viewset.describe_choice(instance)

            def get_value_data_from_instance(self, instance):
                """Include the edit link only if the user can edit the record: Wagtail shows it to all."""
                edit_url = AdminURLFinder(get_current_user()).get_edit_url(instance)
                return super().get_value_data_from_instance(instance) | {"edit_url": edit_url}

        return RecordChooser

    def get_common_view_kwargs(self, **kwargs):
        filter_form = type("FilterForm", (RecordFilterForm,), {"search_fields": self.search_fields})
        return super().get_common_view_kwargs(filter_form_class=filter_form, viewset=self, **kwargs)

    def get_urlpatterns(self):
        # Without a `creation_form_class`, records must be created in their own add view, which applies the
        # business rules.
        patterns = super().get_urlpatterns()
        return [pattern for pattern in patterns if self.creation_form_class or pattern.name != "create"]
