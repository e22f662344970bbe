"""The form to answer a convocation, used by the personal link, in Mon espace and by staff."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field, replace

from django import forms
from django.db import transaction

from association.governance.meetings.services.answers import get_allowed_answers, record_answer
from association.governance.meetings.services.delegates import get_delegate_answers
from association.governance.meetings.services.participants import get_holders_and_deputies
from association.governance.meetings.services.proxies import get_possible_holders, give_proxy
from association.governance.models import EX_OFFICIO, Answer, Delegate, Meeting, Participant, Proxy
from association.people.models import Person, User
from cms.core.errors import BusinessRuleError

Kind = Answer.Kind
#: The value of the holder field for a blank proxy, which goes to the attendee who holds the fewest.
BLANK_PROXY_VALUE = "blank"
#: The answers that a representative can give for several members at once. Deputies and proxy holders differ
#: from one member to another.
JOINT_KINDS = (Kind.PRESENT, Kind.REMOTE, Kind.DELEGATE, Kind.ABSENT)


class HolderField(forms.ModelChoiceField):
    """A choice field for the proxy holder: a participant of the meeting, or BLANK_PROXY_VALUE."""

    def clean(self, value):
        return BLANK_PROXY_VALUE if value == BLANK_PROXY_VALUE else super().clean(value)


class ConvocationAnswerForm(forms.Form):
    """A participant's answer, with the deputy, delegate or proxy holder that it requires.

    Any convened member is accepted as a holder, so that the proxy rules can explain a refusal. The deputy
    must be one of the member's own, so that nobody can discover other people's names by trying ids.
    """

    kind = forms.ChoiceField(
        label="Réponse du membre",
        widget=forms.RadioSelect,
        choices=Kind.choices,
        error_messages={
            "required": "Choisissez une réponse.",
            "invalid_choice": "Choisissez l’une des réponses proposées.",
        },
    )
    deputy = forms.ModelChoiceField(
        label="Suppléant",
        help_text="À renseigner si un suppléant remplace le membre.",
        queryset=Person.objects.none(),
        required=False,
        error_messages={"invalid_choice": "Cette personne n’est pas suppléante le jour de la séance."},
    )
    delegate_name = forms.CharField(
        label="Prénom et nom du délégué",
        help_text="À renseigner si quelqu’un d’autre vient.",
        required=False,
    )
    delegate_function = forms.CharField(label="Fonction du délégué", required=False)
    delegate_email = forms.EmailField(
        label="Adresse e-mail du délégué",
        help_text="Pour lui envoyer un lien, avec lequel lire les documents, signaler sa présence et voter.",
        required=False,
        max_length=254,
    )
    holder = HolderField(
        label="Pouvoir donné à",
        help_text="À renseigner si le membre donne pouvoir.",
        queryset=Participant.objects.none(),
        required=False,
        error_messages={"invalid_choice": "Ce membre n’est pas convoqué à cette séance."},
    )

    instruction = forms.CharField(required=False, max_length=500)

    def __init__(self, *args, participant: Participant, **kwargs) -> None:
        super().__init__(*args, **kwargs)
        self.participant = participant
        deputies = get_holders_and_deputies(participant.meeting, [participant])[0].deputies
        self.fields["deputy"].queryset = Person.objects.filter(pk__in=[deputy.pk for deputy in deputies])
        self.fields["holder"].queryset = participant.meeting.participants.filter(is_guest=False).with_names()

    def clean(self):
        data = super().clean()
        if data.get("kind") == Kind.PROXY and not data.get("holder") and "holder" not in self.errors:
            self.add_error("holder", "Choisissez à qui vous donnez pouvoir.")
        return data

    @transaction.atomic
    def send(
        self,
        *,
        via: str,
        others: Iterable[Participant] = (),
        by: Person | None = None,
        user: User | None = None,
    ) -> Answer | Proxy:
        """Record the answer. While the meeting is open, only a proxy can be recorded.

        Args:
            others: Other members that give the same answer, if it is one of JOINT_KINDS.

        Raises:
            BusinessRuleError: The form is invalid, or the rules refuse the answer.
        """
        if not self.is_valid():
            raise BusinessRuleError(next(iter(self.errors.values()))[0])
        data = self.cleaned_data
        kind = data["kind"]
        holder = data["holder"] if kind == Kind.PROXY and data["holder"] != BLANK_PROXY_VALUE else None
        if kind == Kind.PROXY and self.participant.meeting.state == Meeting.State.OPEN:
            return give_proxy(
                giver=self.participant,
                holder=holder,
                instruction=data.get("instruction"),
                via=via,
                by=by,
                user=user,
            )
        deputy = data["deputy"] if kind == Kind.DEPUTY else None
        delegate = Delegate(
            data.get("delegate_name", ""), data.get("delegate_function", ""), data.get("delegate_email", "")
        )
        return record_answer(
            participant=self.participant,
            kind=kind,
            others=others if kind in JOINT_KINDS else (),
            deputy=deputy,
            delegate=delegate,
            holder=holder,
            instruction=data.get("instruction"),
            via=via,
            by=by,
            user=user,
        )


@dataclass(frozen=True)
class NamedParticipant:
    participant: Participant
    name: str
    details: str


@dataclass(frozen=True)
class HolderGroup:
    """The possible proxy holders of one college, whose name is empty if there is no other college."""

    college_name: str
    holders: list[NamedParticipant]


@dataclass
class AnswerChoice:
    """An answer offered as a button, with the deputies or holders to choose from if it needs one."""

    kind: Kind
    #: Whether this is the current answer.
    stands: bool = False
    deputies: list = field(default_factory=list)
    holder_groups: list[HolderGroup] = field(default_factory=list)
    blank: bool = False

    @property
    def label(self) -> str:
        return self.kind.label

    @property
    def many(self) -> bool:
        """Return whether there are too many holders to find one without a search."""
        return sum(len(group.holders) for group in self.holder_groups) > 8


def get_answer_choices(
    participant: Participant, *, deputies: list[Person], last: Answer | None, holds: bool
) -> list[AnswerChoice]:
    """Return the answers that a participant can give now.

    Args:
        deputies: The people who can attend instead.
        last: The current answer.
        holds: Whether the member holds proxies, and therefore cannot give its own.
    """
    available = []
    for kind in get_allowed_answers(participant.meeting):
        choice = AnswerChoice(kind, stands=last is not None and last.kind == kind)
        if kind == Kind.DEPUTY:
            if participant.is_guest or not deputies:
                continue
            choice.deputies = deputies
        if kind == Kind.DELEGATE and participant.is_guest:
            continue
        if kind == Kind.PROXY:
            if participant.is_guest or holds or not participant.has_vote:
                continue
            announced = get_delegate_answers(participant.meeting)
            delegate_names = dict(announced.values_list("participant", "delegate_name"))
            choice.holder_groups = group_by_college(get_possible_holders(participant), delegate_names)
            choice.blank = participant.meeting.rule_set.takes_blank_proxies
            if not choice.holder_groups and not choice.blank:
                continue
        available.append(choice)
    return available


def group_by_college(
    participants: Iterable[Participant], delegate_names: dict[int, str]
) -> list[HolderGroup]:
    """Group possible proxy holders by college.

    Those who answered that they will attend come first, because a proxy counts only if its holder is present.

    Args:
        delegate_names: By participant ID, the name of the delegate who comes instead of the representative.
    """
    holders_by_college: dict[str, list[NamedParticipant]] = {}
    for participant in participants:
        college_name = str(participant.college or EX_OFFICIO)
        holder = get_name_and_details(participant)
        if delegate_name := delegate_names.get(participant.pk):
            holder = replace(holder, details=f"{delegate_name} siège par délégation")
        holders_by_college.setdefault(college_name, []).append(holder)
    groups = []
    for college_name, holders in holders_by_college.items():
        holders.sort(key=lambda holder: not holder.participant.is_attending)
        heading = college_name if len(holders_by_college) > 1 else ""
        groups.append(HolderGroup(heading, holders))
    return groups


def get_name_and_details(participant: Participant) -> NamedParticipant:
    """Name a participant by its organisation and then its person at an assembly, else the reverse."""
    person = participant.person.formal_name if participant.person else ""
    organisation = str(participant.organisation or "")
    if not (person and organisation):
        return NamedParticipant(participant, name=person or organisation or str(participant), details="")
    if participant.seat_id is None:
        return NamedParticipant(participant, name=organisation, details=person)
    return NamedParticipant(participant, name=person, details=organisation)
