"""The pages of Mon espace where a representative proposes changes to their organisation's data."""

from __future__ import annotations

from django import forms
from django.contrib import messages
from django.db.models import Model
from django.http import QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.utils.functional import cached_property
from django.views.generic import TemplateView, View

from association.membership.confirmations.proposal_fields import (
    CONTACTS_FIELD_NAME,
    PROPOSABLE_FIELDS,
    clean_proposed_values,
    format_proposal_value,
    get_current_field_values,
)
from association.membership.confirmations.services import proposals
from association.membership.espace.organisation import OrganisationPage
from association.membership.models import ChangeProposal
from association.organisations.contact_details import CONTACT_DETAILS
from association.organisations.models import Organisation, OrganisationContact
from cms.core.errors import BusinessRuleError
from cms.core.refusals import perform_and_report
from cms.forms.concurrent_edits import merge_edits, track_edits
from cms.forms.field_values import RowsValues
from cms.forms.views import EditLockMixin


def _build_char_field(name: str, label: str, **options) -> forms.CharField:
    """Build an optional field as long as the model's, and long enough for a phone number with spaces."""
    max_length = max(Organisation._meta.get_field(name).max_length, 30)
    return forms.CharField(label=label, max_length=max_length, required=False, **options)


def describe_contacts(contacts: list[dict]) -> list[str]:
    return format_proposal_value(CONTACTS_FIELD_NAME, contacts)


class ProposalForm(forms.Form):
    display_name = _build_char_field(
        "display_name", "Nom affiché", help_text="Nom affiché sur le site public."
    )
    short_name = _build_char_field("short_name", "Sigle")
    street = _build_char_field("street", "Adresse", help_text="Numéro et rue.")
    address_extra = _build_char_field("address_extra", "Complément d’adresse")
    postcode = _build_char_field("postcode", "Code postal")
    city = _build_char_field("city", "Commune")
    locals().update({detail.name: _build_char_field(detail.name, detail.label) for detail in CONTACT_DETAILS})
    comment = forms.CharField(
        label="Message au réseau",
        max_length=1000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text="Par exemple, la date du changement.",
    )

    def __init__(self, *args, present, **kwargs):
        super().__init__(*args, **kwargs)
        self.present = present
        self.fields["display_name"].required = True
        self.initial = present | self.initial
        self.merged_rows = RowsValues(
            "Contacts",
            stored=present[CONTACTS_FIELD_NAME],
            submitted=[],
            describe_rows=describe_contacts,
        )
        track_edits(self)

    def merge(self, contacts: ContactFormSet, record: Model) -> ContactFormSet:
        """Merge the form with what others changed or proposed, and return the contacts to validate."""
        if not contacts.is_valid():
            return contacts
        self.merged_rows.submit(contacts.values())
        merge_edits(self, record=record)
        rows = self.merged_rows.submitted
        if rows == contacts.values():
            return contacts
        data = {"contacts-TOTAL_FORMS": len(rows), "contacts-INITIAL_FORMS": 0}
        for position, row in enumerate(rows):
            data |= {f"contacts-{position}-{name}": value for name, value in row.items()}
        return ProposalContactFormSet(data, prefix="contacts")

    def clean(self):
        """Validate only the changed fields, so that a malformed existing value does not block the form."""
        data = super().clean()
        for name in PROPOSABLE_FIELDS:
            if name not in data or data[name] == self.present[name]:
                continue
            try:
                data[name] = clean_proposed_values({name: data[name]})[name]
            except forms.ValidationError as error:
                self.add_error(name, error.message_dict[name])
        return data

    def values(self) -> dict[str, str]:
        return {name: self.cleaned_data[name] for name in PROPOSABLE_FIELDS}

    def contact_details(self):
        return [self[detail.name] for detail in CONTACT_DETAILS]


class ContactForm(forms.Form):
    role = forms.ChoiceField(
        label="Rôle",
        choices=[*OrganisationContact.Role.choices, ("", "Autre (standard, accueil…)")],
        required=False,
        initial=OrganisationContact.Role.CORRESPONDENT,
        help_text=OrganisationContact._meta.get_field("role").help_text,
    )
    name = forms.CharField(label="Prénom et nom", max_length=120, required=False)
    label = forms.CharField(label="Service ou fonction", max_length=120, required=False)
    phone = forms.CharField(label="Téléphone", max_length=30, required=False)
    email = forms.CharField(label="Adresse e-mail", max_length=254, required=False)
    public = forms.BooleanField(label="Afficher sur le site public", required=False)

    def clean(self):
        data = super().clean()
        if self.is_empty():
            return data
        try:
            return data | clean_proposed_values({CONTACTS_FIELD_NAME: [data]})[CONTACTS_FIELD_NAME][0]
        except forms.ValidationError as error:
            raise forms.ValidationError(error.message_dict[CONTACTS_FIELD_NAME]) from None

    def is_empty(self) -> bool:
        """Return whether the row is blank, in which case it is not saved as a contact."""
        return not any(self.cleaned_data.get(name) for name in ("name", "label", "phone", "email"))


class ContactFormSet(forms.BaseFormSet):
    def add_fields(self, form, index):
        super().add_fields(form, index)
        if "DELETE" in form.fields:
            form.fields["DELETE"].label = "Retirer ce contact"

    def values(self) -> list[dict]:
        return [
            {name: form.cleaned_data[name] for name in form.base_fields}
            for form in self.forms
            if form.cleaned_data and not form.cleaned_data.get("DELETE") and not form.is_empty()
        ]


ProposalContactFormSet = forms.formset_factory(
    ContactForm, formset=ContactFormSet, extra=0, can_delete=True, max_num=30, absolute_max=100
)


MAX_CONTACT_FORMS = 30


class ProposeChangesView(OrganisationPage, EditLockMixin, TemplateView):
    """The proposal form, pre-filled with the current data or with the organisation's one pending proposal."""

    template_name = "association/membership/confirmations/espace/propose.html"

    @cached_property
    def waiting(self):
        return self.organisation.proposals.waiting().first()

    @property
    def title(self):
        return "Modifier ma proposition" if self.waiting else "Proposer une modification"

    def get_context_data(self, **kwargs):
        values = self.get_initial_values()
        forms = {
            "form": self.get_form(None, values),
            "contacts": ProposalContactFormSet(initial=values[CONTACTS_FIELD_NAME], prefix="contacts"),
            "error": "",
        }
        return super().get_context_data(**kwargs) | forms | {"waiting": self.waiting} | kwargs

    def get_form(self, data: QueryDict | None, values: dict) -> ProposalForm:
        comment = self.waiting.comment if self.waiting else ""
        return ProposalForm(data, initial={"comment": comment}, present=values)

    def get_initial_values(self) -> dict:
        values = get_current_field_values(self.organisation)
        if self.waiting:
            values |= {name: new for name, (_, new) in self.waiting.values.items()}
        return values

    def post(self, request, *args, **kwargs):
        form = self.get_form(request.POST, self.get_initial_values())
        if "add" in request.POST:
            return self.render_form(form=form, contacts=add_blank_contact_form(request.POST))
        contacts = ProposalContactFormSet(request.POST, prefix="contacts")
        contacts = form.merge(contacts, self.waiting or self.organisation)
        if not (form.is_valid() & contacts.is_valid()):
            return self.render_form(form=form, contacts=contacts)
        arguments = {
            "values": form.values() | {CONTACTS_FIELD_NAME: contacts.values()},
            "comment": form.cleaned_data["comment"],
            "user": request.user,
        }
        try:
            if self.waiting:
                proposals.revise(proposal=self.waiting, **arguments)
            else:
                proposals.propose(organisation=self.organisation, **arguments)
        except BusinessRuleError as error:
            return self.render_form(form=form, contacts=contacts, error=str(error))
        messages.success(request, "Votre proposition est transmise : le réseau vous répondra par e-mail.")
        return redirect("espace_organisation_detail", pk=self.organisation.pk)

    def render_form(self, **context):
        return self.render_to_response(self.get_context_data(**context))


class WithdrawProposalView(OrganisationPage, View):
    def post(self, request, pk):
        proposal = get_object_or_404(ChangeProposal.objects.waiting(), organisation=self.organisation)
        perform_and_report(
            request,
            lambda: proposals.withdraw(proposal=proposal, user=request.user),
            "Votre proposition est retirée.",
        )
        return redirect("espace_organisation_detail", pk=pk)


def add_blank_contact_form(data: QueryDict) -> ContactFormSet:
    """Return the contact formset as it was submitted, with one more form for a role that is missing."""
    data = data.copy()
    name = "contacts-TOTAL_FORMS"
    total = int(data[name][:4]) if data.get(name, "").isdecimal() else 0
    data[name] = min(total + 1, MAX_CONTACT_FORMS)
    taken = {data.get(f"contacts-{position}-role") for position in range(total)}
    missing = [role for role in OrganisationContact.Role.values if role not in taken]
    data.setdefault(f"contacts-{total}-role", missing[0] if missing else "")
    contacts = ProposalContactFormSet(data, prefix="contacts")
    for form in contacts.forms:
        form.empty_permitted = True
    return contacts
