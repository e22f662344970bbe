"""Create, edit and delete views of `RecordViewSet`."""

from __future__ import annotations

from typing import Any, cast

from django.contrib.admin.utils import quote
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.db.models import Model, ProtectedError
from django.forms import ModelForm
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from wagtail.admin import messages
from wagtail.admin.views import generic
from wagtail.admin.widgets.button import Button

from cms.backoffice.link_permissions import can_view_model
from cms.backoffice.trash import snapshot
from cms.backoffice.views.base import ReturnToNextMixin, ViewSetMixin
from cms.forms.views import ConcurrentEditsMixin


class RecordFormMixin(ViewSetMixin):
    """Mixin that calls the viewset's `after_save()` hook after saving, then redirects to the detail page."""

    object: Model
    inspect_url_name: str | None = None
    error_message = "Corrigez les erreurs avant d’enregistrer."
    submit_button_label = "Enregistrer"
    submit_button_active_label = "Enregistrement…"

    def get_success_url(self) -> str:
        return reverse(self.inspect_url_name, args=[quote(self.object.pk)])

    def get_success_buttons(self) -> list[tuple[str, str, bool]]:
        return []

    def form_valid(self, form: ModelForm) -> HttpResponse:
        """Save the record, or show the message of the constraint for which the database refused it.

        A form skips the constraints that depend on a field it does not have, and cannot see a row that
        another request is saving.
        """
        try:
            return super().form_valid(form)  # type: ignore[misc]
        except IntegrityError:
            try:
                form.instance.validate_constraints()
            except ValidationError as error:
                form.add_error(None, error.messages)
                self.produced_error_message = self.error_message
                return self.form_invalid(form)  # type: ignore[attr-defined]
            raise

    def save_instance(self) -> Model:
        return self.viewset.after_save(super().save_instance(), self.request.user)  # type: ignore[misc]


class RecordCreateView(RecordFormMixin, generic.CreateView):  # type: ignore[misc]
    page_title = "Ajouter"
    success_message = "Ajout enregistré : « %(object)s »."

    def get_success_buttons(self) -> list[tuple[str, str, bool]]:
        """Offer to add another record with the same query string, and so under the same parent."""
        return [messages.button(self.request.get_full_path(), self.get_page_title())]

    def get_page_subtitle(self) -> str:
        return ""

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        items = super().get_breadcrumbs_items()
        items[-1]["label"] = self.get_page_title()
        return items


class RecordDeleteView(generic.DeleteView):
    """Delete view that shows an error naming the dependent record if a foreign key protects this one."""

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        try:
            if self.user_has_permission(self.permission_required):
                snapshot.collect_deletions([self.object])
        except ProtectedError as error:
            dependent = next(iter(error.protected_objects))
            dependent_label = f"« {dependent} »" if can_view_model(type(dependent)) else "une autre fiche"
            messages.error(
                request,
                f"Suppression impossible : {dependent_label} ({dependent._meta.verbose_name}) en dépend.",
            )
            return redirect(cast(str, self.index_url_name))
        return super().dispatch(request, *args, **kwargs)


class RecordEditView(ReturnToNextMixin, RecordFormMixin, ConcurrentEditsMixin, generic.EditView):  # type: ignore[misc]
    """Edit view that keeps what somebody else saved since the form was displayed."""

    page_title = "Modifier"
    success_message = "Modifications enregistrées : « %(object)s »."
    delete_item_label = "Supprimer"
    edits_record = True

    @transaction.atomic
    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Reload the row under a lock, so that saving does not overwrite a concurrent change."""
        get_object_or_404(self.model._base_manager.select_for_update(of=("self",)), pk=self.object_pk)
        self.object = self.get_object()
        return super().post(request, *args, **kwargs)

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        items = super().get_breadcrumbs_items()
        items[-1]["url"] = self.get_inspect_url()
        return [*items, {"url": "", "label": "Modifier"}]

    @property
    def header_more_buttons(self) -> list[Button]:  # type: ignore[override]
        return [button for button in super().header_more_buttons if button.url != self.get_inspect_url()]
