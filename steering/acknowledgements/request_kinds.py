"""The request to read a text, and the link with which somebody confirms it."""

from collections.abc import Mapping, Sequence
from datetime import timedelta

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from association.correspondence.requests.kinds import PersonRequestKind
from association.groups.models import GroupRole
from association.membership.representatives.models import Representative
from association.people.models import Person, User
from association.people.recipients import Recipient
from cms.core.errors import BusinessRuleError
from cms.requests.kinds import Action, RequestLink, register
from steering.models import Acknowledgement, AcknowledgementRound

Audience = AcknowledgementRound.Audience


class AcknowledgementLink(RequestLink[Acknowledgement]):
    model = Acknowledgement
    purpose = "steering.reading"
    url_name = "acknowledgement_link"
    ends_with_unverified_email = False

    def get_allowed_recipients(self) -> list[Person | None]:
        return [self.target.person]

    def get_required_email(self) -> str:
        account = self.target.account
        return account.email if account and not self.person else super().get_required_email()


def get_staff() -> QuerySet[User]:
    return User.objects.filter(is_active=True, groups__permissions__codename="access_admin")


def get_group_readers() -> QuerySet[GroupRole]:
    return GroupRole.objects.active().exclude(role=GroupRole.Role.GUEST)


@register
class ReadingRequest(PersonRequestKind[Acknowledgement]):
    code = "lecture"
    label = "Prise de connaissance"
    model = Acknowledgement
    campaign_field = "round"
    subject_fields = ("person", "account")
    name_lookups = ("person__search_text", "account__last_name")
    view_permission = "steering.view_acknowledgementround"
    change_permission = "steering.change_acknowledgementround"
    related = ("round__version__page__lifecycle", "round__founding_text")
    schedule = (timedelta(0), timedelta(weeks=1))
    link_class = AcknowledgementLink
    button_label = "Lire et confirmer"
    submit_label = "J’en ai pris connaissance"
    email_template = "steering/acknowledgements/emails/request.html"
    answer_template = "steering/acknowledgements/acknowledgement.html"

    def get_audience(self, campaign: AcknowledgementRound) -> Mapping[str, QuerySet]:
        if campaign.audience == Audience.STAFF:
            return {"account": get_staff().values_list("pk", flat=True)}
        roles: QuerySet[Representative] | QuerySet[GroupRole] = Representative.objects.authorised()
        if campaign.audience == Audience.GROUP:
            roles = get_group_readers().filter(group=campaign.group)
        return {"person": roles.filter(person__departed_on=None).values_list("person", flat=True)}

    def get_expected_filter(self) -> Q:
        representatives = Representative.objects.authorised().filter(person=OuterRef("person"))
        group_roles = get_group_readers().filter(person=OuterRef("person"), group=OuterRef("round__group"))
        return super().get_expected_filter() & (
            Q(Exists(get_staff().filter(pk=OuterRef("account"))))
            | Q(Exists(representatives), round__audience=Audience.REPRESENTATIVES)
            | Q(Exists(group_roles))
        )

    def get_open_filter(self) -> Q:
        """Leave out a procedure that is replaced or withdrawn."""
        is_in_force = Q(
            round__version__page__lifecycle__current_version=F("round__version"),
            round__version__page__lifecycle__withdrawn_on=None,
        )
        return super().get_open_filter() & (Q(round__version=None) | is_in_force)

    def get_usual_recipients(self, requests: Sequence[Acknowledgement]) -> dict[int, Sequence[Recipient]]:
        staff = {
            request.pk: [Recipient(request.account.email, request.account.get_full_name(), None)]
            for request in requests
            if request.account and not request.person
        }
        return {**super().get_usual_recipients(requests), **staff}

    def prepare(self, requests: QuerySet[Acknowledgement]) -> QuerySet[Acknowledgement]:
        return super().prepare(requests).defer("round__version__content", "round__version__page__body")

    def get_title(self, request: Acknowledgement) -> str:
        return f"À lire : {request.round}"

    def get_link(self, request: Acknowledgement, recipient: object) -> AcknowledgementLink:
        return AcknowledgementLink(request)

    def check_action(self, action: Action, campaign: AcknowledgementRound) -> None:
        if action == Action.REOPEN and campaign.has_open_twin():
            raise BusinessRuleError("Une autre demande est ouverte pour ce texte et ces destinataires.")
