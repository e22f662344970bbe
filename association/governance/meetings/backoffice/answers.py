"""The action with which staff record an answer given by telephone, or a proxy received on paper."""

from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from association.governance.meetings.answer_form import (
    BLANK_PROXY_VALUE,
    ConvocationAnswerForm,
    get_answer_choices,
)
from association.governance.meetings.backoffice.actions import MeetingActionView
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.models import Answer, Participant

Kind = Answer.Kind
DELEGATE_FIELDS = ("delegate_name", "delegate_function", "delegate_email")
BLANK_PROXY_LABEL = "En blanc : attribué au membre présent qui en détient le moins"


class RecordAnswerForm(ConvocationAnswerForm):
    """The members' own form, showing only the choices that they are offered. Staff see no instruction."""

    instruction = None

    def __init__(self, *args, participant: Participant, **kwargs) -> None:
        super().__init__(*args, participant=participant, **kwargs)
        deputies = list(self.fields["deputy"].queryset)
        choices = {
            choice.kind: choice
            for choice in get_answer_choices(participant, deputies=deputies, last=None, holds=False)
        }
        self.fields["kind"].choices = [(kind.value, kind.label) for kind in choices]
        self.fields["deputy"].initial = deputies[0].pk if len(deputies) == 1 else None
        if Kind.DEPUTY not in choices:
            del self.fields["deputy"]
        if Kind.DELEGATE not in choices:
            for name in DELEGATE_FIELDS:
                del self.fields[name]
        if proxy := choices.get(Kind.PROXY):
            holder_choices: list[tuple[int | str, str]] = [("", "Choisir un membre")]
            for group in proxy.holder_groups:
                holder_choices += [(holder.participant.pk, holder.name) for holder in group.holders]
            if proxy.blank:
                holder_choices.append((BLANK_PROXY_VALUE, BLANK_PROXY_LABEL))
            self.fields["holder"].choices = holder_choices
        else:
            del self.fields["holder"]


class RecordConvocationAnswerView(MeetingActionView):
    """The action that records an answer. Its URL holds the meeting's id, then the participant's."""

    slug = "reponse"
    label = "Saisir une réponse"
    icon = "edit"
    meeting_action = MeetingAction.ANSWER
    form_class = RecordAnswerForm
    success_message = "la réponse est enregistrée."
    consequences = [
        "La réponse est horodatée et indiquée comme saisie par le secrétariat. Seule la dernière réponse "
        "est prise en compte.",
        "Le suppléant, le délégué ou le mandataire est prévenu par e-mail.",
    ]

    @cached_property
    def participant(self) -> Participant:
        return get_object_or_404(self.object.participants.with_names(), pk=self.kwargs["line"])

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"participant": self.participant}

    def get_initial(self):
        last = self.participant.answers.valid().order_by("pk").last()
        if last is None:
            return {}
        proxy = self.participant.given_proxies.filter(ended_at=None).first()
        initial = {"kind": last.kind, "holder": None}
        if proxy:
            initial["holder"] = proxy.holder_id or BLANK_PROXY_VALUE
        initial |= {name: getattr(last, name) for name in DELEGATE_FIELDS}
        if last.deputy_id:
            initial["deputy"] = last.deputy_id
        return initial

    def get_page_subtitle(self):
        return ", ".join(dict.fromkeys(map(str, filter(None, [self.participant, self.participant.person]))))

    def perform(self, data):
        self.form.send(via=Answer.Via.STAFF, user=self.request.user)
        return self.object
