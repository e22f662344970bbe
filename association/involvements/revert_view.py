"""The confirmation of « Rétablir », for a person or an organisation."""

from functools import cached_property
from typing import Any

from django.contrib.contenttypes.models import ContentType
from django.db.models import Model
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import URLPattern, path, reverse
from django.utils.text import capfirst
from wagtail.admin import messages

from association.involvements.changes import Changes
from association.involvements.reversals import Reversal
from association.involvements.services import revert_change
from association.involvements.story import Story
from cms.backoffice.log_formatting import describe_field_change
from cms.backoffice.transitions import TransitionView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.errors import get_refusal
from cms.core.models import AuditEntry


class RevertView(TransitionView):
    label = "Rétablir"
    icon = "rotate"
    success_message = "les anciennes valeurs sont rétablies."
    template_name = "association/involvements/revert.html"

    @cached_property
    def reversal(self) -> Reversal:
        involvements = Story(self.object, self.request.user).involvements.values()
        changes = next(involvement for involvement in involvements if isinstance(involvement, Changes))
        content_type = ContentType.objects.get_for_model(self.object)
        entries = AuditEntry.objects.filter(content_type=content_type, object_id=str(self.object.pk))
        entry = get_object_or_404(
            changes.filter_readable(entries, self.request.user), pk=self.kwargs["entry"]
        )
        return changes.reversal_class(self.object, entry, ambiguous_names=self.object.get_custom_labels())

    @property
    def edit_url(self) -> str:
        """The URL of the edit form, or "" if the record can no longer be edited."""
        if not self.viewset.can_edit(self.object):
            return ""
        return reverse(self.viewset.get_url_name("edit"), args=[self.object.pk])

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if refusal := get_refusal(self.reversal.check):
            buttons = [messages.button(self.edit_url, "Modifier")] if self.edit_url else []
            messages.warning(request, refusal, buttons=buttons)
            return redirect(self.get_back_url())
        return super().get(request, *args, **kwargs)

    def get_consequences(self) -> list[str]:
        reversal = self.reversal
        if get_refusal(reversal.check):
            return []
        sentences = []
        for name in reversal.names:
            old, new = reversal.values[name]
            sentences.append(capfirst(describe_field_change(self.model, name, new, old)))
        if reversal.unsure_names:
            sentences.append(
                "Ne change pas, car l’ancienne valeur n’est pas connue avec certitude : "
                f"{reversal.format_labels(reversal.unsure_names)}. Utilisez ensuite « Modifier »."
            )
        return sentences

    def perform(self, data: dict[str, Any]) -> Model:
        revert_change(
            record=self.object,
            entry=self.reversal.entry,
            reversal_class=type(self.reversal),
            form_class=self.viewset.get_edit_handler().get_form_class(),
            user=self.request.user,
        )
        self.object.refresh_from_db()
        return self.object


class RevertViewSet(RecordViewSet):
    """The viewset of a record whose thread has its changes: « Rétablir » replaces the history screen."""

    history_enabled = False

    def get_urlpatterns(self) -> list[URLPattern]:
        revert = path("retablir/<int:pk>/<int:entry>/", self.construct_view(RevertView), name="revert")
        return [*super().get_urlpatterns(), revert]
