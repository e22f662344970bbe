"""Views that edit a segment, with a live preview of its recipients."""

from django.http import Http404, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import View
from wagtail.admin import messages
from wagtail.admin.views.generic import WagtailAdminTemplateMixin

from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.primary_keys import parse_pk
from cms.forms.concurrent_edits import merge_edits, track_edits
from cms.forms.field_values import RowsValues
from cms.forms.views import EditLockMixin
from newsletter.audiences.backoffice.segment_forms import (
    MAX_CONDITIONS,
    ConditionFormSet,
    SegmentForm,
    describe_conditions,
    find_unticked_tags,
    get_contact_choices,
    get_initial_lines,
    get_submitted_lines,
    make_blank_line,
    normalize_first_line,
    to_stored_lines,
)
from newsletter.audiences.models import Segment
from newsletter.audiences.services.recipients import add_recipient_details, get_candidates
from newsletter.issues.models import Newsletter

SAMPLE_SIZE = 6
FORMSET_PREFIX = "lignes"


def preview_segment(lines: list[dict], contacts: list[str], newsletter: Newsletter | None) -> dict:
    """Return the numbers of included and excluded recipients of an unsaved segment, and a sample of them."""
    segment = Segment(lines=lines, contacts=contacts)
    candidates = get_candidates(newsletter, segment)
    included = [recipient for recipient in candidates if not recipient.exclusion_reason]
    return {
        "included_count": len(included),
        "excluded_count": len(candidates) - len(included),
        "sample": add_recipient_details(included[:SAMPLE_SIZE], segment),
        "unticked_tags": find_unticked_tags(lines, contacts),
    }


class SegmentFormView(PermissionCheckedMixin, EditLockMixin, WagtailAdminTemplateMixin, View):
    """Create and edit view of a segment.

    The buttons « Ajouter une condition » and « Actualiser » submit the form without saving it.
    """

    viewset = model = None
    index_url_name = inspect_url_name = None
    permission_required = "change"
    template_name = "newsletter/audiences/backoffice/segment.html"
    page_title = "Segment"
    header_icon = "group"

    @cached_property
    def segment(self):
        if "pk" not in self.kwargs:
            return Segment()
        segment = Segment.objects.filter(pk=self.kwargs["pk"]).first()
        if segment is None:
            raise Http404
        return segment

    def get(self, request, pk=None):
        form = SegmentForm(instance=self.segment, initial={"contacts": self.segment.contacts})
        form.merged_rows = self.get_merged_rows([])
        lines = ConditionFormSet(initial=get_initial_lines(self.segment), prefix=FORMSET_PREFIX)
        return self.render_form(form, lines, self.segment.lines, self.segment.contacts, None)

    def post(self, request, pk=None):
        form = SegmentForm(request.POST, instance=self.segment, initial={"contacts": self.segment.contacts})
        lines = ConditionFormSet(request.POST, prefix=FORMSET_PREFIX)
        has_valid_lines = lines.is_valid()
        conditions = lines.get_cleaned_lines()
        if "save" in request.POST and has_valid_lines:
            form.merged_rows = self.get_merged_rows(conditions)
            if edits := merge_edits(form, record=None):
                for conflict in edits.conflicts:
                    conflict.author = str(self.segment.changed_by or "")
            if form.merged_rows.submitted != conditions:
                conditions = form.merged_rows.submitted
                initial = get_initial_lines(Segment(lines=conditions))
                lines = ConditionFormSet(initial=initial, prefix=FORMSET_PREFIX)
        valid = form.is_valid() and has_valid_lines
        contacts = form.cleaned_data.get("contacts", [])
        if "save" not in request.POST:
            edited_lines = self.get_edited_lines(request.POST)
            lines = ConditionFormSet(initial=edited_lines, prefix=FORMSET_PREFIX)
            conditions = to_stored_lines(edited_lines)
        elif valid and (conditions or contacts):
            return self.save(form, conditions, contacts)
        elif valid:
            form.add_error(None, "Cochez au moins une valeur : ce segment ne contient personne.")
        return self.render_form(form, lines, conditions, contacts, form.cleaned_data.get("newsletter"))

    def get_merged_rows(self, submitted: list[dict]) -> RowsValues:
        return RowsValues(
            "Conditions", stored=self.segment.lines, submitted=submitted, describe_rows=describe_conditions
        )

    def get_edited_lines(self, data: QueryDict) -> list[dict]:
        """Return the submitted conditions, after adding or removing the line that the user asked for."""
        lines = get_submitted_lines(data, FORMSET_PREFIX)
        removed_index = parse_pk(data.get("drop", ""))
        if removed_index is not None:
            lines = lines[:removed_index] + lines[removed_index + 1 :]
        if "more" in data:
            lines = [*lines, make_blank_line()]
        return normalize_first_line(lines)[:MAX_CONDITIONS]

    def save(self, form, lines, contacts):
        segment = form.save(commit=False)
        segment.lines = lines
        segment.contacts = contacts
        segment.changed_by = self.request.user
        segment.save()
        messages.success(self.request, f"Le segment « {segment} » est enregistré.")
        return redirect(segment.get_backoffice_url())

    def render_form(self, form, lines, conditions, contacts, newsletter):
        track_edits(form)
        context = self.get_context_data(
            form=form, lines=lines, preview=preview_segment(conditions, contacts, newsletter)
        )
        return render(self.request, self.template_name, context)

    def get_page_subtitle(self):
        return str(self.segment) if self.segment.pk else ""

    def get_breadcrumbs_items(self):
        index = {"url": reverse(self.index_url_name), "label": "Segments"}
        return [*self.breadcrumbs_items, index, {"url": "", "label": self.get_page_subtitle() or "Nouveau"}]


class RecipientCountView(PermissionCheckedMixin, View):
    """htmx endpoint that counts the recipients while a segment is being edited.

    It writes nothing, but uses POST because the conditions are too long for a URL.
    """

    model = Segment
    permission_required = "view"
    http_method_names = ["post"]

    def post(self, request):
        lines = ConditionFormSet(request.POST, prefix=FORMSET_PREFIX)
        conditions = lines.get_cleaned_lines() if lines.is_valid() else []
        newsletter_id = parse_pk(request.POST.get("newsletter", ""))
        newsletter = Newsletter.objects.filter(pk=newsletter_id).first() if newsletter_id else None
        contacts = [value for value, _ in get_contact_choices() if value in request.POST.getlist("contacts")]
        preview = preview_segment(conditions, contacts, newsletter)
        return render(request, "newsletter/audiences/backoffice/count.html", {"preview": preview})
