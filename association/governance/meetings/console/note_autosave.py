"""The autosave of the notes on the current agenda item."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.generic import View

from association.governance.meetings.console.pages import ConsoleMixin
from association.governance.meetings.services.opening_and_closing import save_item_notes
from cms.core.cleaners import normalize_text
from cms.core.errors import BusinessRuleError
from cms.core.primary_keys import parse_pk


class AutosaveNoteView(ConsoleMixin, View):
    """The endpoint that saves an item's notes while the user types.

    The POST fields are "point" (the item id), "dit" (the new text) and "lu" (the text before the edit). If
    somebody else has changed the notes, nothing is saved until "ajouter" is sent, which appends the new text
    to theirs.
    """

    http_method_names = ["post"]

    def post(self, request, pk):
        item = get_object_or_404(self.meeting.items.all(), pk=parse_pk(request.POST.get("point")))
        text = normalize_text(request.POST.get("dit", "")).replace("\r\n", "\n")
        previous_text = normalize_text(request.POST.get("lu", "")).replace("\r\n", "\n")
        should_append = "ajouter" in request.POST
        if should_append:
            text = f"{item.notes}\n{text}"
            previous_text = item.notes
        error_message = ""
        try:
            item = save_item_notes(
                item=item, notes=text, original_notes=previous_text, typing=True, user=request.user
            )
        except BusinessRuleError as error:
            error_message = str(error)
        if not self.is_htmx:
            if error_message:
                messages.error(request, error_message)
            return redirect("console:console", pk)
        if should_append:
            return HttpResponse(headers={"HX-Refresh": "true"})
        context = {
            "item": item,
            "refused": error_message,
            "seen": previous_text if error_message else item.notes,
        }
        return render(request, "association/governance/meetings/backoffice/console/note_status.html", context)
