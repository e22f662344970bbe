"""The request to answer a questionnaire, and its link."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils.html import format_html, format_html_join

from association.correspondence.requests.kinds import MemberRequestKind
from association.people.models import User
from association.questionnaires.models import Questionnaire, Response
from association.questionnaires.services import check_is_sent
from association.records.social_security import contains_nir
from cms.requests.kinds import Action, RequestLink, register

#: The types whose field shows a typed value. The others take the stored one.
LOCALISED_TYPES = ("number", "date", "datetime")


def validate_no_nir(text: str) -> None:
    if contains_nir(text):
        raise forms.ValidationError("Ce texte semble contenir un numéro de sécurité sociale : retirez-le.")


class QuestionnaireLink(RequestLink[Response]):
    model = Response
    purpose = "questionnaires.answer"
    url_name = "questionnaire_answer"


@register
class QuestionnaireRequest(MemberRequestKind[Response]):
    code = "questionnaire"
    label = "Questionnaire"
    model = Response
    campaign_field = "questionnaire"
    view_permission = "questionnaires.view_questionnaire"
    change_permission = "questionnaires.change_questionnaire"
    prefetched = ("person__emails", "questionnaire__questions")
    schedule = (timedelta(days=-4), timedelta(days=-1))
    accepts_late_answers = False
    can_be_corrected = True
    link_class = QuestionnaireLink
    button_label = "Répondre au questionnaire"
    submit_label = "Envoyer mes réponses"
    email_template = "association/questionnaires/emails/request.html"
    answer_template = "association/questionnaires/answer.html"

    def prepare(self, requests: QuerySet[Response]) -> QuerySet[Response]:
        return super().prepare(requests).defer("questionnaire__pending_keys")

    def get_title(self, request: Response) -> str:
        """Name the organisation, since one person may answer for several."""
        title = request.questionnaire.title
        return f"{title} ({request.organisation})" if request.organisation else title

    def get_form(self, request: Response, **kwargs: Any) -> forms.BaseForm:
        kwargs["initial"] = request.answers | {
            question.name: request.read(question)
            for question in request.questionnaire.questions.all()
            if question.field_type in LOCALISED_TYPES
        }
        form = request.questionnaire.get_form_class()(**kwargs)
        for field in form.fields.values():
            if isinstance(field, forms.CharField):
                field.validators.append(validate_no_nir)
        return form

    def save_answer(self, request: Response, values: Mapping[str, Any], user: User | None) -> None:
        request.answers = dict(values)

    def get_campaigns(self, user: User) -> QuerySet[Questionnaire]:
        return Questionnaire.objects.visible_to(user)

    def describe_answer(self, request: Response) -> str:
        lines = format_html_join("", "<div>{} <strong>{}</strong></div>", request.list_answers())
        html = '<details class="questionnaire-answer"><summary>Lire</summary>{}</details>'
        return format_html(html, lines) if lines else ""

    def check_action(self, action: Action, campaign: Questionnaire) -> None:
        check_is_sent(campaign)
