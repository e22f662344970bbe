"""The request for the opinion of a trainer or an employer on a session."""

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from django import forms
from django.db.models import Exists, OuterRef, Q

from association.correspondence.requests.kinds import MemberRequestKind
from association.people.models import Person
from association.people.recipients import Recipient
from cms.core.dated import today
from cms.requests.kinds import Action, RequestLink, register
from training.quality.models import PartnerOpinion
from training.registration.public.questionnaires import QuestionnaireForm

#: The deadline is this long after the request. A late opinion is still welcome for `LATE_PERIOD`.
RESPONSE_PERIOD = timedelta(days=15)
LATE_PERIOD = timedelta(days=75)
STATEMENT_BY_SOURCE: dict[str, str] = {
    PartnerOpinion.Source.TRAINER: "Le groupe, la salle et le matériel convenaient",
    PartnerOpinion.Source.EMPLOYER: "Cette formation a changé quelque chose dans votre établissement",
}


class PartnerOpinionLink(RequestLink[PartnerOpinion]):
    model = PartnerOpinion
    purpose = "quality.partner_opinion"
    url_name = "training_partner_opinion"
    max_age = RESPONSE_PERIOD + LATE_PERIOD
    ends_with_unverified_email = False

    def get_allowed_recipients(self) -> list[Person | None]:
        return [self.target.person]

    def get_required_email(self) -> str:
        employer = self.target.organisation
        if employer and not self.person:
            return self.target.address or employer.email
        return super().get_required_email()


class PartnerOpinionForm(QuestionnaireForm):
    comment = forms.CharField(
        label="Que faudrait-il changer ?",
        max_length=2000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="N’indiquez aucune donnée concernant un patient.",
    )


@register
class OpinionRequest(MemberRequestKind[PartnerOpinion]):
    code = "avis"
    label = "Avis sur une formation"
    model = PartnerOpinion
    campaign_field = "session"
    view_permission = "quality.view_partneropinion"
    change_permission = "quality.change_partneropinion"
    related = ("session__course",)
    actions = frozenset(Action) - {Action.CLOSE, Action.REOPEN}
    link_class = PartnerOpinionLink
    button_label = "Donner mon avis"
    submit_label = "Donner mon avis"
    mail_kind = "quality.partner_opinion"
    email_template = "training/quality/emails/partner_opinion.html"
    answer_template = "training/quality/partner_opinion.html"
    is_on_campaign_page = False

    def get_expected_filter(self) -> Q:
        """Leave out who was erased, and who has answered under a record that was merged with theirs."""
        answers = PartnerOpinion.objects.filter(
            Q(person=OuterRef("person")) | Q(organisation=OuterRef("organisation")),
            session=OuterRef("session"),
            answered_at__isnull=False,
        )
        is_first = Q(answered_at__isnull=False) | ~Q(Exists(answers))
        return super().get_expected_filter() & ~Q(person=None, organisation=None) & is_first

    def get_open_filter(self) -> Q:
        return Q(due_on__gte=today() - LATE_PERIOD)

    def get_usual_recipients(self, requests: Sequence[PartnerOpinion]) -> Mapping[int, Sequence[Recipient]]:
        """Write to an employer at its general address, since it may not be a member."""
        employers = {
            request.pk: [Recipient(request.organisation.email, "", request.organisation)]
            for request in requests
            if request.organisation and request.organisation.email
        }
        trainers = super().get_usual_recipients([request for request in requests if request.person])
        return {**employers, **trainers}

    def get_title(self, request: PartnerOpinion) -> str:
        return f"Votre avis : {request.session.course.public_title()}"

    def get_link(self, request: PartnerOpinion, recipient: object) -> PartnerOpinionLink:
        return PartnerOpinionLink(request)

    def get_form(self, request: PartnerOpinion, **kwargs: Any) -> PartnerOpinionForm:
        return PartnerOpinionForm(statements={"mark": STATEMENT_BY_SOURCE[request.source]}, **kwargs)

    def describe_answer(self, request: PartnerOpinion) -> str:
        return f"{request.mark} sur 5. {request.comment}".strip() if request.mark else ""
