"""The action with which staff record an answer given by telephone, or a proxy received on paper."""

from django import forms
from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from association.governance.meetings.backoffice.actions import MeetingActionView
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.answers import get_allowed_answers, record_answer
from association.governance.meetings.services.participants import HolderAndDeputies, get_holders_and_deputies
from association.governance.meetings.services.proxies import get_possible_holders
from association.governance.models import Answer, Participant
from association.people.models import Person

Kind = Answer.Kind
BLANK_PROXY_LABEL = "En blanc : attribué au membre présent qui en détient le moins"


class RecordAnswerForm(forms.Form):
    """The form to record a participant's answer. `representatives` are its holder and deputies."""

    kind = forms.ChoiceField(label="Réponse du membre", widget=forms.RadioSelect)
    deputy = forms.ModelChoiceField(
        label="Suppléant",
        queryset=None,
        required=False,
        help_text="À renseigner si un suppléant remplace le membre.",
    )
    holder = forms.ModelChoiceField(
        label="Pouvoir donné à",
        queryset=None,
        required=False,
        help_text="À renseigner si le membre donne pouvoir.",
    )

    def __init__(self, *args, participant: Participant, representatives: HolderAndDeputies, **kwargs) -> None:
        super().__init__(*args, **kwargs)
        meeting, deputies = participant.meeting, representatives.deputies
        can_give_proxy = participant.has_vote and meeting.rule_set.proxy_cap > 0
        unavailable = set() if deputies and not participant.is_guest else {Kind.DEPUTY}
        unavailable |= set() if can_give_proxy else {Kind.PROXY}
        self.fields["kind"].choices = [
            (kind.value, kind.label) for kind in get_allowed_answers(meeting) if kind not in unavailable
        ]
        if Kind.DEPUTY in unavailable:
            del self.fields["deputy"]
        else:
            self.fields["deputy"].queryset = Person.objects.filter(pk__in=[deputy.pk for deputy in deputies])
            self.fields["deputy"].initial = deputies[0].pk if len(deputies) == 1 else None
        if Kind.PROXY in unavailable:
            del self.fields["holder"]
        else:
            self._set_holder_choices(participant, meeting.rule_set)

    def _set_holder_choices(self, participant, rules):
        field = self.fields["holder"]
        allowed = [holder.pk for holder in get_possible_holders(participant)]
        field.queryset = Participant.objects.filter(pk__in=allowed).with_names()
        field.empty_label = BLANK_PROXY_LABEL if rules.takes_blank_proxies else "Choisir un membre"

    def clean(self):
        data = super().clean()
        if data.get("kind") == Kind.DEPUTY and not data.get("deputy") and "deputy" not in self.errors:
            self.add_error("deputy", "Indiquez le suppléant qui sera présent.")
        return data


class RecordConvocationAnswerView(MeetingActionView):
    """The action that records an answer. Its URL holds the meeting's id, then the participant's."""

    slug, label, icon = "reponse", "Saisir une réponse", "edit"
    meeting_action = MeetingAction.ANSWER
    form_class = RecordAnswerForm
    success_message = "la réponse est enregistrée."
    consequences = [
        "La réponse est horodatée et indiquée comme saisie par le secrétariat. Seule la dernière réponse "
        "est prise en compte.",
        "Le suppléant ou le mandataire est prévenu par e-mail.",
    ]

    @cached_property
    def participant(self) -> Participant:
        return get_object_or_404(self.object.participants.with_names(), pk=self.kwargs["line"])

    @cached_property
    def representatives(self) -> HolderAndDeputies:
        return get_holders_and_deputies(self.object, [self.participant])[0]

    def get_form_kwargs(self):
        more = {"participant": self.participant, "representatives": self.representatives}
        return super().get_form_kwargs() | more

    def get_initial(self):
        last = self.participant.answers.valid().order_by("pk").last()
        if last is None:
            return {}
        proxy = self.participant.given_proxies.filter(ended_at=None).first()
        initial = {"kind": last.kind, "holder": proxy.holder_id if proxy else None}
        return initial | ({"deputy": last.deputy_id} if last.deputy_id else {})

    def get_page_subtitle(self):
        names = [str(self.participant), *(str(person) for person in self.representatives.everybody[:1])]
        return ", ".join(dict.fromkeys(names))

    def perform(self, data):
        kind = data["kind"]
        record_answer(
            participant=self.participant,
            kind=kind,
            deputy=data["deputy"] if kind == Kind.DEPUTY else None,
            holder=data["holder"] if kind == Kind.PROXY else None,
            via=Answer.Via.STAFF,
            user=self.request.user,
        )
        return self.object
