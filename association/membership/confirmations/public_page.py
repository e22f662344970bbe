"""The public page where a member answers the yearly confirmation through its link, without an account."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from django import forms
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.functional import cached_property
from django.views.generic import TemplateView

from association.membership.confirmations.confirmed_parts import get_other_parts, get_people_parts
from association.membership.confirmations.espace import (
    ProposalContactFormSet,
    ProposalForm,
    add_blank_contact_form,
)
from association.membership.confirmations.proposal_fields import CONTACTS_FIELD_NAME, get_current_field_values
from association.membership.confirmations.services import confirmations
from association.membership.confirmations.services.confirmations import ConfirmationLink
from association.membership.confirmations.services.proposals import REPRESENTATIVE_PROPOSAL_PENDING
from association.membership.models import ChangeProposal, Membership
from cms.core.errors import BusinessRuleError
from cms.forms.views import EditLockMixin
from cms.links.views import PersonalLinkMixin

if TYPE_CHECKING:
    from association.organisations.models import Organisation


class RemarksForm(forms.Form):
    remarks = forms.CharField(
        label="Changements de représentants, de suppléants ou d’experts",
        max_length=2000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text="Indiquez les départs et les arrivées, leur date et la lettre de désignation. Le réseau "
        "vous répondra.",
    )


class ConfirmationView(PersonalLinkMixin, EditLockMixin, TemplateView):
    """The page that shows a member its recorded data, to confirm (« Tout est exact ») or to correct."""

    template_name = "association/membership/confirmations/confirmation.html"
    link_class = ConfirmationLink
    target_name = "confirmation"
    invalid_link_template = "association/membership/confirmations/confirmation_invalid_link.html"
    invalid_link_status = 410

    @property
    def organisation(self) -> Organisation:
        return self.confirmation.organisation

    @cached_property
    def waiting(self) -> ChangeProposal | None:
        """The organisation's pending proposal, if it has one."""
        return self.organisation.proposals.waiting().first()

    def get_initial_values(self) -> dict[str, str | list[dict]]:
        """Return the recorded values, overridden by those of a pending proposal made through a link."""
        values = get_current_field_values(self.organisation)
        if self.waiting and not self.waiting.proposed_by_id:
            values |= {name: new for name, (_, new) in self.waiting.values.items()}
        return values

    def get_context_data(self, **kwargs):
        values = self.get_initial_values()
        membership = Membership.objects.open().with_college().filter(organisation=self.organisation).first()
        has_representative_proposal = bool(self.waiting and self.waiting.proposed_by_id)
        context = super().get_context_data(**kwargs) | {
            "confirmation": self.confirmation,
            "organisation": self.organisation,
            "college": membership.college_name if membership else "",
            "desks": self.organisation.contacts.all(),
            "parts": get_people_parts(self.organisation),
            "other_parts": get_other_parts(self.organisation),
            "form": ProposalForm(present=values),
            "contacts": ProposalContactFormSet(initial=values[CONTACTS_FIELD_NAME], prefix="contacts"),
            "remarks": RemarksForm(),
            "correcting": "corriger" in self.request.GET,
            "named_waits": REPRESENTATIVE_PROPOSAL_PENDING if has_representative_proposal else "",
            "error": "",
        }
        return context | kwargs

    def post(self, request, *args, **kwargs):
        if "exact" in request.POST:
            return self.submit_answer(lambda: confirmations.confirm(confirmation=self.confirmation))
        form = ProposalForm(request.POST, present=self.get_initial_values())
        remarks = RemarksForm(request.POST)
        if "add" in request.POST:
            return self.render_form(form=form, remarks=remarks, contacts=add_blank_contact_form(request.POST))
        contacts = ProposalContactFormSet(request.POST, prefix="contacts")
        contacts = form.merge(contacts, self.waiting or self.organisation)
        if not (form.is_valid() & contacts.is_valid() & remarks.is_valid()):
            return self.render_form(form=form, remarks=remarks, contacts=contacts)
        return self.submit_answer(
            lambda: confirmations.correct(
                confirmation=self.confirmation,
                values=form.values() | {CONTACTS_FIELD_NAME: contacts.values()},
                comment=form.cleaned_data["comment"],
                remarks=remarks.cleaned_data["remarks"],
            ),
            form=form,
            remarks=remarks,
            contacts=contacts,
        )

    def submit_answer(self, action: Callable[[], object], **bound_forms: object) -> HttpResponse:
        """Run the action and redirect, or redisplay the page with the BusinessRuleError that it raises."""
        try:
            action()
        except BusinessRuleError as error:
            return self.render_form(error=str(error), correcting=bool(bound_forms), **bound_forms)
        return redirect("confirm_organisation", token=self.kwargs["token"])

    def render_form(self, **context: object) -> HttpResponse:
        return self.render_to_response(self.get_context_data(**{"correcting": True} | context))
