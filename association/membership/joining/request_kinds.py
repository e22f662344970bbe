"""The request to sign a new version of a founding text."""

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse

from association.membership.joining.services import signing
from association.membership.joining.services.campaigns import check_not_superseded
from association.membership.models import Membership, Signature, SignatureCampaign, SigningLink
from association.organisations.models import Organisation
from association.people.models import Person, User
from association.people.organisation_links import send_copies
from association.people.recipients import Recipient
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from cms.requests.kinds import Action, RequestKind, register

#: How long a campaign's links stay valid after its deadline, since a late signature still counts.
LINK_GRACE_PERIOD = timedelta(days=60)


@register
class SignatureRequest(RequestKind[SigningLink]):
    """`sign_text()` answers it, online or on paper. Its link goes to no address but the member's own."""

    code = "signature"
    label = "Campagne de signature"
    model = SigningLink
    campaign_field = "campaign"
    subject_fields = ("membership",)
    name_lookups = ("membership__organisation__search_text",)
    view_permission = "membership.view_signaturecampaign"
    change_permission = "membership.change_signaturecampaign"
    related = ("membership__organisation", "campaign__text")
    prefetched = ("membership__organisation__contacts",)
    schedule = (timedelta(weeks=-1), timedelta(weeks=1))
    actions = frozenset(Action) - {Action.CHANGE_RECIPIENT}
    link_class = signing.SignatureLink
    is_signature = True
    button_label = "Lire et signer"
    mail_kind = "membership.resignature"

    def get_rows(self, campaign: Any = None) -> QuerySet[SigningLink]:
        """Leave out the links of admissions, which have neither a deadline nor reminders."""
        return super().get_rows(campaign).filter(campaign__isnull=False)

    def get_audience(self, campaign: SignatureCampaign) -> Mapping[str, QuerySet]:
        unsigned = Membership.objects.active().exclude(signatures__text=campaign.text_id)
        return {"membership": unsigned.values_list("pk", flat=True)}

    def get_expected_filter(self) -> Q:
        """Leave out a member whose signature came with an import or a merge."""
        members = Membership.objects.active().filter(pk=OuterRef("membership"))
        signed = Signature.objects.filter(membership=OuterRef("membership"), text=OuterRef("campaign__text"))
        return Q(Exists(members), ~Exists(signed))

    def get_open_filter(self) -> Q:
        return super().get_open_filter() & Q(campaign__due_on__gte=today() - LINK_GRACE_PERIOD)

    def get_subject(self, request: SigningLink) -> Organisation:
        return request.membership.organisation

    def get_recipients(self, requests: Sequence[SigningLink]) -> dict[int, list[Recipient]]:
        recipients = signing.get_signing_recipients(map(self.get_subject, requests))
        return {
            request.pk: [recipients[request.membership.organisation_id]]
            for request in requests
            if request.membership.organisation_id in recipients
        }

    def filter_by_reader(self, requests: QuerySet[SigningLink], reader: Any) -> QuerySet[SigningLink]:
        if isinstance(reader, Person):
            return requests.filter(membership__organisation__in=reader.representations.values("organisation"))
        return requests.filter(membership__organisation__email__iexact=reader)

    def get_title(self, request: Any) -> str:
        return f"À signer pour « {request.membership} » : {request.campaign.text}"

    def send_email(self, request: SigningLink, recipient: Any) -> None:
        signing.email_link(request, recipient)

    def send_reminder_copies(self, request: SigningLink, recipient: Any, reminder: Message) -> None:
        """Tell the correspondents of this request alone, and without its link."""
        send_copies(
            reminder,
            organisation=self.get_subject(request),
            template="association/membership/joining/emails/resignature.html",
            context={
                "campaign": request.campaign,
                "membership": request.membership,
                "name": recipient.name,
                "token": "",
                "is_reminder": True,
            },
            addressee=recipient.name,
            key=f"{reminder.message_id}:{request.pk}",
        )

    def save_answer(self, request: SigningLink, values: Mapping[str, Any], user: User | None) -> None:
        raise BusinessRuleError("Une signature sur papier se saisit avec « Enregistrer une signature ».")

    def get_note_url(self, request: Any) -> str:
        query = {"texte": request.campaign.text_id}
        return reverse("membership:sign", args=[request.membership_id], query=query)

    def check_action(self, action: Action, campaign: SignatureCampaign) -> None:
        if action == Action.REOPEN:
            check_not_superseded(campaign.text)
            if campaign.text.campaigns.filter(closed_on=None).exists():
                raise BusinessRuleError("Une campagne est déjà en cours pour cette version.")

    def after_action(self, action: Action, record: Any, user: User | None) -> None:
        """With a new deadline, ask the representatives who came after the last e-mail."""
        if action == Action.MOVE_DEADLINE:
            self.get_rows(record).filter(sent_at=None, answered_at=None).update(next_email_on=today())
