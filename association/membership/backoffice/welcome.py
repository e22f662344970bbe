"""« Accueillir l’adhérent »: the dues and the e-mail that every admission and reinstatement then offers."""

from django import forms
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.functional import cached_property

from association.finance.recipients import format_billing_address
from association.membership.dues.backoffice.notices import describe_missing_order_number
from association.membership.dues.services.dues import AdmissionDues
from association.membership.joining.services import admissions
from association.membership.joining.services.admissions import DuesCall
from association.membership.models import Membership
from association.membership.representatives.services import get_billing_addresses
from association.membership.rules.lifecycle import Status
from association.people.models import User
from association.people.organisation_links import format_with_copies, get_copy_addresses
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import Notice
from cms.core.french import euros

MANAGE_DUES_PERMISSION = "membership.manage_due"
NO_ADDRESS_HELP = "Aucune adresse e-mail n’est connue : l’appel sera à imprimer."


def get_welcome_url(membership: Membership) -> str:
    return reverse("membership:welcome", args=[membership.pk])


def describe_dues_offer(offer: AdmissionDues) -> str:
    if offer.refusal:
        return f"La cotisation {offer.year} ne peut pas encore être appelée. {offer.refusal}"
    return f"Sa cotisation {offer.year} est de {euros(offer.amount)}."


def get_uncalled_notices(membership: Membership, user: User) -> list[Notice]:
    """Return a notice if the other members were called for this year's dues, and this one was not."""
    is_concerned = membership.status == Status.ACTIVE and user.has_perm(MANAGE_DUES_PERMISSION)
    if not is_concerned or not admissions.has_call_started():
        return []
    offer = admissions.get_dues_offer(membership)
    if offer is None:
        return []
    text = f"Sa cotisation {offer.year} n’a pas été appelée."
    if offer.refusal:
        return [Notice(f"{text} {offer.refusal}", button=("Appeler les cotisations", reverse("due:call")))]
    return [Notice(text, button=("Appeler la cotisation", get_welcome_url(membership)))]


class WelcomeView(TransitionView):
    """The choice of what a member that was just admitted is sent. With nothing to offer, it is skipped."""

    permission_required = "decide"
    icon = "mail"
    button_label = "Confirmer"
    template_name = "association/membership/backoffice/welcome.html"
    guard = staticmethod(admissions.check_can_welcome)

    @cached_property
    def email(self) -> admissions.WelcomeEmail | None:
        return admissions.get_welcome_email(self.object)

    @cached_property
    def dues(self) -> AdmissionDues | None:
        can_call = self.request.user.has_perm(MANAGE_DUES_PERMISSION)
        return admissions.get_dues_offer(self.object) if can_call else None

    @property
    def can_call(self) -> bool:
        return self.dues is not None and not self.dues.refusal

    @property
    def label(self) -> str:  # type: ignore[override]
        return "Accueillir l’adhérent" if self.email else "Appeler la cotisation"

    def get(self, request, *args, **kwargs):
        if not self.email and not self.can_call:
            return redirect(self.get_back_url())
        return super().get(request, *args, **kwargs)

    def get_consequences(self) -> list[str]:
        if self.dues is None or not self.can_call:
            return []
        return describe_missing_order_number(self.object.organisation, self.dues.year, self.request.path)

    def get_email_opening_url(self):
        self.email_opening = "welcome_opening" if self.email else "dues_call_opening"
        return super().get_email_opening_url()

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        if self.email:
            recipient = self.email.recipient
            copies = get_copy_addresses(self.object.organisation, recipient.address)
            form.fields["send_email"] = forms.BooleanField(
                label=f"Envoyer {self.email.label}",
                required=False,
                initial=True,
                help_text=f"À {recipient.name}, {format_with_copies(recipient.address, copies)}.",
            )
        if self.can_call:
            form.fields["dues_call"] = self.build_dues_field(self.dues)
        return form

    def build_dues_field(self, offer: AdmissionDues) -> forms.ChoiceField:
        """Preselect the call only once the others were called: until then, the member is called with them."""
        choices = [(DuesCall.FULL.value, f"{DuesCall.FULL.label} : {euros(offer.amount)}")]
        if offer.pro_rata:
            label = f"{DuesCall.PRO_RATA.label} : {euros(offer.pro_rata.amount)}"
            choices.append((DuesCall.PRO_RATA.value, label))
        choices.append((DuesCall.LATER.value, DuesCall.LATER.label))
        organisation = self.object.organisation
        address = get_billing_addresses([organisation]).get(organisation.pk, "")
        recipients = format_billing_address(address, organisation)
        is_late = self.object.status == Status.ACTIVE and admissions.has_call_started()
        return forms.ChoiceField(
            label=f"Cotisation {offer.year}",
            choices=choices,
            initial=DuesCall.FULL.value if is_late else DuesCall.LATER.value,
            widget=forms.RadioSelect,
            help_text=f"L’appel est envoyé à {recipients}." if recipients else NO_ADDRESS_HELP,
        )

    def get_context_data(self, **kwargs):
        refusal = describe_dues_offer(self.dues) if self.dues and self.dues.refusal else ""
        return super().get_context_data(**kwargs) | {"dues_refusal": refusal}

    def perform(self, data):
        admissions.welcome(membership=self.object, user=self.request.user, **data)
        done = []
        if data.get("send_email"):
            done.append("l’e-mail est prêt à partir")
        if data.get("dues_call", DuesCall.LATER) != DuesCall.LATER:
            done.append("la cotisation est appelée")
        self.shows_success_message = bool(done)
        self.success_message = f"{' et '.join(done)}."
        return self.object
