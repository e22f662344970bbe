"""The request to confirm a member's record, and its link."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from typing import Any

from django import forms
from django.db.models import Exists, OuterRef, Q, QuerySet

from association.correspondence.requests.kinds import OrganisationRequestKind
from association.membership.confirmations.confirmed_parts import mark_parts_confirmed
from association.membership.confirmations.rules import ConfirmationProgress
from association.membership.confirmations.services import proposals
from association.membership.models import Confirmation, ConfirmationCampaign, Membership, Representative
from association.organisations.models import OrganisationContact
from association.people.models import Person, User
from association.people.organisation_links import OrganisationLink, Role, get_record_keepers
from association.people.recipients import Recipient
from cms.backoffice.display import link_to_record
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_creation, lock_record
from cms.requests.kinds import Action, RequestLink, register


class ConfirmationLink(RequestLink[Confirmation]):
    """The link that opens a member's page until a campaign ends."""

    model = Confirmation
    purpose = "membership.confirmation"
    url_name = "confirm_organisation"
    own_mail_kinds = ("membership.confirmation", "requests.reminder")
    request_url_name = OrganisationLink.request_url_name

    def is_valid(self) -> bool:
        return self.target.request_is_open


class NotedAnswerForm(forms.Form):
    remarks = forms.CharField(
        label="Changements signalés",
        max_length=2000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text="Laissez vide si tout est exact. Sinon, ils restent à traiter : la fiche ne change pas.",
    )


def check_none_running(campaigns: Any) -> None:
    """Raise BusinessRuleError if one of these campaigns takes answers."""
    if running := campaigns.running().first():
        raise BusinessRuleError(f"« {running} » est encore ouverte : clôturez-la d’abord.")


@register
class ConfirmationRequest(OrganisationRequestKind[Confirmation]):
    code = "confirmation"
    label = "Confirmation annuelle"
    model = Confirmation
    campaign_field = "campaign"
    view_permission = "membership.view_confirmation"
    change_permission = "membership.manage_confirmationcampaign"
    schedule = (timedelta(weeks=-2), timedelta(days=-3))
    accepts_late_answers = False
    link_class = ConfirmationLink
    form_class = NotedAnswerForm
    button_label = "Voir et confirmer"
    mail_kind = "membership.confirmation"
    email_template = "association/membership/confirmations/emails/confirmation.html"

    def get_audience(self, campaign: ConfirmationCampaign) -> Mapping[str, QuerySet]:
        return {"organisation": Membership.objects.active().values_list("organisation", flat=True)}

    def get_expected_filter(self) -> Q:
        return Q(Exists(Membership.objects.active().filter(organisation=OuterRef("organisation"))))

    def get_usual_recipients(self, requests: Sequence[Confirmation]) -> dict[int, list[Recipient]]:
        """Add the correspondents, who each get a link of their own."""
        usual = super().get_usual_recipients(requests)
        recipients = {request.pk: list(usual.get(request.pk, ())) for request in requests}
        contacts = OrganisationContact.objects.filter(role=Role.CORRESPONDENT).exclude(email="")
        for request, contact in self._pair(requests, contacts):
            if all(other.address.lower() != contact.email.lower() for other in recipients[request.pk]):
                recipients[request.pk].append(Recipient(contact.email, contact.name, request.organisation))
        return recipients

    def get_respondents(self, requests: Sequence[Confirmation]) -> dict[int, list[Any]]:
        """Add the deputies, who can answer although they get no e-mail."""
        recipients = self.get_recipients(requests)
        respondents = {request.pk: list(recipients.get(request.pk, ())) for request in requests}
        terms = Representative.objects.authorised().select_related("person")
        for request, term in self._pair(requests, terms):
            if all(other.reader != term.person for other in respondents[request.pk]):
                respondents[request.pk].append(Recipient("", term.person.formal_name, term.person))
        return respondents

    def _pair(self, requests: Sequence[Confirmation], rows: QuerySet) -> Iterator[tuple[Confirmation, Any]]:
        """Yield each request with each of the rows of its organisation, in one query."""
        by_organisation: dict[int, list[Any]] = {request.organisation_id: [] for request in requests}
        for row in rows.filter(organisation__in=by_organisation):
            by_organisation[row.organisation_id].append(row)
        for request in requests:
            for row in by_organisation[request.organisation_id]:
                yield request, row

    def get_readers(self, request: Confirmation) -> Iterator[Person | str]:
        yield from get_record_keepers(request.organisation)
        if request.address:
            yield request.address

    def prepare(self, requests: Any) -> QuerySet[Confirmation]:
        return super().prepare(requests.with_progress())

    def get_title(self, request: Confirmation) -> str:
        return f"Confirmez les informations de votre organisation : {request.organisation}"

    def get_email_context(self, request: Confirmation, recipient: Any) -> dict[str, Any]:
        """Give the usual recipients the link to their page, which outlasts the campaign."""
        context = super().get_email_context(request, recipient)
        if not request.address:
            context["url"] = OrganisationLink(request.organisation, recipient.reader).url
        return context

    def send_email(self, request: Confirmation, recipient: Any) -> None:
        super().send_email(request, recipient)
        if request.address or isinstance(recipient.record, Person):
            person = None if request.address else recipient.record
            Confirmation.objects.filter(pk=request.pk).update(recipient=person)

    def save_answer(self, request: Confirmation, values: Mapping[str, Any], user: User | None) -> None:
        """Record that all is correct or, with `corrections` or `remarks`, leave them to staff to review.

        Args:
            values: `corrections` holds the arguments of `proposals.propose_by_link()`. `remarks` is free text
                about changes of representatives, deputies or experts.
        """
        request.remarks = values.get("remarks", "").strip()
        if "corrections" in values:
            try:
                request.proposal = proposals.propose_by_link(
                    organisation=request.organisation, **values["corrections"]
                )
            except proposals.NoChangeError:
                if not request.remarks:
                    raise BusinessRuleError(
                        "Vous n’avez rien modifié : choisissez « Tout est exact »."
                    ) from None
        elif not request.remarks:
            request.is_exact = True
            mark_parts_confirmed(request.organisation)

    def describe_answer(self, request: Any) -> str:
        label = ConfirmationProgress(request.progress).label
        return link_to_record(request, label) if request.answered_at else ""

    def check_action(self, action: Action, campaign: ConfirmationCampaign) -> None:
        if action != Action.CLOSE:
            check_none_running(ConfirmationCampaign.objects.exclude(pk=campaign.pk))

    def lock_campaign(self, campaign: ConfirmationCampaign) -> ConfirmationCampaign:
        lock_creation(ConfirmationCampaign)  # Moving a deadline can open a second campaign.
        return lock_record(campaign)
