"""The request to review a guideline, and the link with which its reviewer reads the confidential draft."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from django import forms
from django.db.models import F, Q, QuerySet
from django.db.models.functions import Coalesce, Greatest
from django.db.models.lookups import Exact
from django.template.defaultfilters import linebreaksbr
from django.utils import timezone
from django.utils.html import format_html

from association.correspondence.requests.kinds import PersonRequestKind
from cms.core.cleaners import normalize_multiline
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.links import tokens
from cms.requests.kinds import Action, RequestLink, register
from knowledge.guidelines.rules import State
from knowledge.guidelines.services.reviews import check_can_review
from knowledge.guidelines.services.states import lock_guideline
from knowledge.models import GuidelineLifecycle, GuidelineReview

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from association.people.recipients import Recipient

MAX_COMMENT_LENGTH = 5000
#: A link works until the end of its last day.
REVIEW_LINK_LIFETIME = timedelta(days=60)


def get_next_version_filter() -> Q:
    """Match the reviews of the version that is `GuidelineLifecycle.next_number`."""
    current_number = Coalesce("page__lifecycle__current_version__number", 0)
    next_number = Greatest(current_number, "page__lifecycle__last_lost_number") + 1
    # `Q(version=…)` would make an inner join, which drops the guidelines that were never published.
    return Q(Exact(F("version"), next_number))


class ReviewLink(RequestLink[GuidelineReview]):
    """A reviewer's link, which still shows the draft after they answer, until the review stage closes."""

    model = GuidelineReview
    purpose = "knowledge.review"
    url_name = "guideline_review"

    def is_valid(self) -> bool:
        last_day = timezone.localdate(self.issued_at) + REVIEW_LINK_LIFETIME
        return self.target.sent_at is not None and today() <= last_day

    def _is_valid_for_person(self, person: tokens.Person, email_hash: str, known_recovery: float) -> bool:
        """Also end the link of a secondary address, once a later e-mail has brought another link."""
        sent_at = self.target.sent_at
        has_successor = sent_at is not None and sent_at > self.issued_at + tokens.MAX_REQUEST_DURATION
        if has_successor and not self._has_same_mailbox(email_hash):
            return False
        return super()._is_valid_for_person(person, email_hash, known_recovery)


class ReviewAnswerForm(forms.Form):
    answer = forms.ChoiceField(label="Avis", choices=GuidelineReview.Answer.choices)
    comment = forms.CharField(
        label="Remarques",
        required=False,
        max_length=MAX_COMMENT_LENGTH,
        widget=forms.Textarea(attrs={"rows": 8}),
        help_text="Corrections à apporter, transmises aux auteurs et à l’équipe du réseau. N’indiquez "
        "aucune information sur un patient.",
    )

    def clean_comment(self) -> str:
        return normalize_multiline(self.cleaned_data["comment"])


@register
class ReviewRequest(PersonRequestKind[GuidelineReview]):
    """The reviews of the version in preparation. Outside its stage, a review has no recipient and no link."""

    code = "relecture"
    label = "Relecture d’un référentiel"
    model = GuidelineReview
    campaign_field = "page__lifecycle"
    campaign_model = GuidelineLifecycle
    view_permission = "knowledge.view_guidelinelifecycle"
    change_permission = "knowledge.submit_guidelinelifecycle"
    is_confidential = True
    link_class = ReviewLink
    form_class = ReviewAnswerForm
    button_label = "Lire et donner mon avis"
    mail_kind = "knowledge.review_request"
    email_template = "knowledge/guidelines/emails/review_request.html"
    answer_template = "knowledge/guidelines/reviewing.html"

    def get_rows(self, campaign: GuidelineLifecycle | None = None) -> QuerySet[GuidelineReview]:
        return super().get_rows(campaign).filter(get_next_version_filter())

    def get_open_filter(self) -> Q:
        states = State.editable_states() | State.review_states()
        return get_next_version_filter() & Q(page__lifecycle__state__in=states)

    def prepare(self, requests: QuerySet[GuidelineReview]) -> QuerySet[GuidelineReview]:
        return super().prepare(requests).defer("page__body")

    def get_recipients(self, requests: Sequence[GuidelineReview]) -> Mapping[int, Sequence[Recipient]]:
        return self.get_usual_recipients([request for request in requests if request.is_stage_open])

    def get_readers(self, request: GuidelineReview) -> Iterable[tokens.Recipient]:
        return [request.person] if request.is_stage_open else []

    def explain_no_recipient(self, request: GuidelineReview) -> str:
        if request.is_stage_open:
            return super().explain_no_recipient(request)
        if request.next_email_on and not request.sent_at:
            return "E-mail prévu à l’ouverture de cette relecture"
        return "Cette relecture n’est pas ouverte"

    def get_title(self, request: GuidelineReview) -> str:
        return f"Relecture du référentiel « {request.page.draft_title} »"

    def save_answer(self, request: GuidelineReview, values: Mapping[str, Any], user: User | None) -> None:
        if request.answered_on and request.answered_on < request.asked_on:
            raise BusinessRuleError(f"La réponse ne peut pas précéder le {french_date(request.asked_on)}.")
        super().save_answer(request, values, user)

    def describe_answer(self, request: GuidelineReview) -> str:
        text = " : ".join(filter(None, [request.get_stage_display(), request.get_answer_display().lower()]))
        return format_html("{}<small>{}</small>", text, linebreaksbr(request.comment))

    def get_campaign(self, request: GuidelineReview) -> GuidelineLifecycle:
        return request.page.lifecycle

    def lock_campaign(self, campaign: GuidelineLifecycle) -> GuidelineLifecycle:
        return lock_guideline(campaign)

    def before_restore(self, request: GuidelineReview) -> None:
        check_can_review(request.page.lifecycle, request.stage, request.person)

    def after_action(self, action: Action, record: Any, user: User | None) -> None:
        """Keep the link of a withdrawn request from working again if the review is asked again."""
        if action == Action.WITHDRAW:
            ReviewLink.revoke(record)
