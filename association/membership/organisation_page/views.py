"""The page that a member's representatives and contacts open by a personal link, without an account."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, cast

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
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
from association.membership.confirmations.request_kinds import ConfirmationLink
from association.membership.confirmations.services.proposals import (
    REPRESENTATIVE_PROPOSAL_PENDING,
    format_field_labels,
    propose_by_link,
)
from association.membership.models import ChangeProposal, Confirmation, Membership
from association.membership.organisation_page.overview import OverviewMixin
from association.membership.organisation_page.services import Access, get_access, send_requested_links
from association.people.organisation_links import OrganisationLink
from cms.core.errors import BusinessRuleError
from cms.forms.views import EditLockMixin
from cms.links.request_page import RequestLinkView
from cms.links.tokens import PersonalLink
from cms.links.views import PersonalLinkMixin
from cms.requests.sending import OwedAnswer, get_owed_answers
from cms.requests.services import record_answer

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


class RequestOrganisationLinkView(RequestLinkView):
    title = "La page de votre organisation"
    lead = "Recevez par e-mail le lien personnel qui ouvre ses contacts, ses factures et son relevé annuel."
    sent_message = (
        "Si cette adresse est celle d’un représentant ou d’un contact d’un adhérent, le lien vient de lui "
        "être envoyé."
    )

    def send_link(self, address: str) -> None:
        send_requested_links(address=address)


class OrganisationPageView(PersonalLinkMixin, OverviewMixin, EditLockMixin, TemplateView):
    """The page of a member. Those who keep its record correct it here, and answer the yearly confirmation."""

    template_name = "association/membership/organisation_page/page.html"
    link_class: type[PersonalLink] = OrganisationLink
    target_name = "organisation"
    invalid_link_template = "association/membership/organisation_page/invalid_link.html"
    invalid_link_status = 410

    @property
    def reader(self) -> Any:
        """The person or the e-mail address that the link was sent to."""
        return cast(PersonalLink, self.personal_link).recipient

    @cached_property
    def access(self) -> Access:
        return get_access(self.organisation, self.reader)

    @cached_property
    def confirmation(self) -> Confirmation | None:
        """The organisation's part in the running campaign, if the reader may answer it."""
        if not self.access.keeps_record:
            return None
        running = ConfirmationLink.get_queryset().filter(request_is_open=True)
        return running.filter(organisation=self.organisation).first()

    @property
    def awaited_confirmation(self) -> Confirmation | None:
        return self.confirmation if self.confirmation and not self.confirmation.answered_at else None

    @cached_property
    def waiting(self) -> ChangeProposal | None:
        """The organisation's pending proposal, if it has one."""
        return self.organisation.proposals.waiting().first()

    def get_initial_values(self) -> dict[str, Any]:
        """Return the recorded values, overridden by those of a pending proposal made through a link."""
        values = get_current_field_values(self.organisation)
        if self.waiting and not self.waiting.proposed_by_id:
            values |= {name: new for name, (_, new) in self.waiting.values.items()}
        return values

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        membership = Membership.objects.open().with_college().filter(organisation=self.organisation).first()
        context = {
            "organisation": self.organisation,
            "college": membership.college_name if membership else "",
            "representatives": self.organisation.representatives.active().select_related("person"),
            "contacts": self.organisation.contacts.all(),
            "confirmation": self.confirmation,
            "awaited_confirmation": self.awaited_confirmation,
            "owed_answers": self.list_owed_answers(),
            "correcting": False,
            "error": "",
        }
        if self.access.keeps_record:
            context |= self.get_record_context()
        return super().get_context_data(**context | kwargs)

    def list_owed_answers(self) -> list[OwedAnswer]:
        """Return what the reader owes for this organisation, except what this page itself answers.

        An assistant may hold the link, so what they are asked in their own name is left out.
        """
        return [
            answer
            for answer in get_owed_answers(self.reader)
            if answer.kind.get_subject(answer.request) == self.organisation
            and answer.request != self.confirmation
        ]

    def get_record_context(self) -> dict[str, Any]:
        values = self.get_initial_values()
        has_representative_proposal = bool(self.waiting and self.waiting.proposed_by_id)
        holder, *others = get_people_parts(self.organisation)
        return {
            # That nobody has a role is only worth saying when the member is asked to confirm it.
            "parts": [holder, *(part for part in others if part[1] or self.awaited_confirmation)],
            "other_parts": get_other_parts(self.organisation),
            "waiting": self.waiting,
            "waiting_fields": format_field_labels(self.waiting.values) if self.waiting else "",
            "form": ProposalForm(present=values),
            "contact_forms": ProposalContactFormSet(initial=values[CONTACTS_FIELD_NAME], prefix="contacts"),
            "remarks": RemarksForm(),
            "correcting": "corriger" in self.request.GET,
            "named_waits": REPRESENTATIVE_PROPOSAL_PENDING if has_representative_proposal else "",
        }

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "releve" in request.GET:
            return self.download_statement()
        if "order" in request.POST and self.takes_order_number:
            return self.save_order_number()
        if "order" in request.POST or not self.access.keeps_record:
            raise PermissionDenied
        if "exact" in request.POST:
            return self.submit(self.confirm)
        form = ProposalForm(request.POST, present=self.get_initial_values())
        remarks = RemarksForm(request.POST)
        if "add" in request.POST:
            return self.render_form(
                form=form, remarks=remarks, contact_forms=add_blank_contact_form(request.POST)
            )
        contacts: Any = ProposalContactFormSet(request.POST, prefix="contacts")
        contacts = form.merge(contacts, self.waiting or self.organisation)
        if not (form.is_valid() & contacts.is_valid() & remarks.is_valid()):
            return self.render_form(form=form, remarks=remarks, contact_forms=contacts)
        correct = partial(
            self.correct,
            values=form.values() | {CONTACTS_FIELD_NAME: contacts.values()},
            comment=form.cleaned_data["comment"],
            remarks=remarks.cleaned_data["remarks"],
        )
        return self.submit(correct, form=form, remarks=remarks, contact_forms=contacts)

    def confirm(self) -> None:
        if self.confirmation is None:
            raise BusinessRuleError("La confirmation annuelle est terminée.")
        record_answer(request=self.confirmation, values={})
        messages.success(self.request, "Merci, c’est confirmé.")

    def correct(self, values: dict[str, Any], comment: str, remarks: str) -> None:
        """Send corrections to staff, as the answer to the yearly confirmation if it is awaited."""
        author = str(self.reader)
        if confirmation := self.awaited_confirmation:
            corrections = {"values": values, "comment": comment, "author": author}
            record_answer(request=confirmation, values={"corrections": corrections, "remarks": remarks})
        else:
            message = f"{remarks}\n{comment}"
            propose_by_link(organisation=self.organisation, values=values, comment=message, author=author)
        messages.success(self.request, "Merci, vos corrections sont transmises. Le réseau va les examiner.")

    def submit(self, action: Callable[[], None], **bound_forms: object) -> HttpResponse:
        """Run the action and redirect, or redisplay the page with the BusinessRuleError that it raises."""
        try:
            action()
        except BusinessRuleError as error:
            return self.render_form(error=str(error), correcting=bool(bound_forms), **bound_forms)
        return redirect(self.request.path)

    def render_form(self, **context: object) -> HttpResponse:
        return self.render_to_response(self.get_context_data(**{"correcting": True} | context))


class ConfirmationView(OrganisationPageView):
    """The same page, for a link that ends with the yearly confirmation."""

    link_class = ConfirmationLink
    target_name = "confirmation"

    @cached_property
    def organisation(self) -> Organisation:
        return cast(Confirmation, self.confirmation).organisation

    @cached_property
    def access(self) -> Access:
        """Show the record to another address that staff chose, but neither the invoices nor the training."""
        return replace(get_access(self.organisation, self.reader), keeps_record=True)
