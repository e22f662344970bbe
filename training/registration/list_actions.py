"""« Inviter à un événement », on the lists of people and organisations."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any

from django import forms
from django.db.models import Model, QuerySet

from association.correspondence.audiences import Addressee
from association.correspondence.mail_audiences import PEOPLE
from association.membership.mail_audiences import MEMBERS
from association.people.models import Person
from cms.backoffice.list_actions.registry import ListAction, Target, register
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import format_list, format_thousands
from cms.mail.counts import describe_planned_emails
from training.catalogue.event_access import MANAGE_EVENTS, filter_allowed
from training.catalogue.models import CourseSession
from training.charter.companies import get_companies_in_message
from training.registration.services import inviting

if TYPE_CHECKING:
    from association.people.models import User

#: Invitations share the outbox with sign-in links and invoices. More than this is a newsletter.
MAX_ROWS = 5000
MAX_NOTE_LENGTH = 3000


class InvitationForm(forms.Form):
    """The session and the few words. The confirmation of companies is only shown once it is needed."""

    session = forms.ModelChoiceField(
        CourseSession.objects.none(),
        label="Événement ou formation",
        empty_label="Choisissez une session",
        help_text="Seules les sessions publiées et ouvertes aux inscriptions sont proposées.",
        error_messages={"invalid_choice": "Cette session n’est plus ouverte aux inscriptions."},
    )
    roles = forms.MultipleChoiceField(
        label="Inviter les",
        choices=list(MEMBERS.roles.items()),
        initial=list(MEMBERS.roles)[:1],
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "Cochez au moins un type de destinataires."},
    )
    note = forms.CharField(
        label="Quelques mots",
        required=False,
        max_length=MAX_NOTE_LENGTH,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="L’e-mail ajoute « Bonjour », le titre, les dates, le lieu et le lien pour s’inscrire.",
    )
    confirms_companies = forms.BooleanField(
        label="Je confirme que les entreprises citées ne paient et n’offrent rien.",
        required=False,
        widget=forms.HiddenInput,
    )
    again = forms.BooleanField(label="Relancer aussi les personnes déjà invitées", required=False)

    def __init__(self, *, user: User, has_roles: bool, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        keys = [session.pk for session in inviting.get_open_sessions()]
        sessions = CourseSession.objects.filter(pk__in=keys).select_related("course")
        fields: dict[str, Any] = self.fields
        fields["session"].queryset = filter_allowed(sessions, user)
        if not has_roles:
            del fields["roles"]

    def clean_session(self) -> CourseSession:
        session: CourseSession = self.cleaned_data["session"]
        if refusal := get_refusal(inviting.check_can_invite, session):
            raise forms.ValidationError(refusal)
        return session

    def clean(self) -> dict[str, Any]:
        """Apply the funding charter, as « Écrire aux inscrits » does."""
        data = self.cleaned_data
        session = data.get("session")
        companies = get_companies_in_message(session.course, data.get("note", "")) if session else []
        if companies:
            self.fields["confirms_companies"].widget = forms.CheckboxInput()
        if companies and not data["confirms_companies"]:
            self.add_error(
                "note",
                f"Ce texte cite {format_list(companies)}, ce que le dossier de financement ne mentionne pas. "
                "Si une entreprise paie ou offre quelque chose, déclarez-le d’abord. Sinon, confirmez-le.",
            )
        return data


@register("person", "organisation")
class Invite(ListAction):
    slug = "inviter"
    label = "Inviter à un événement"
    button_label = "Envoyer les invitations"
    icon = "date"
    order = 20
    #: The number of e-mails, once `get_targets()` has counted them.
    email_count = 0

    @classmethod
    def is_allowed(cls, user: User, model: type[Model]) -> bool:
        """Let whoever manages registrations invite. Both permissions end with the module."""
        return user.has_perm("registration.change_registration") or user.has_perm(MANAGE_EVENTS)

    def get_form(self, **kwargs: Any) -> InvitationForm:
        if "initial" in kwargs:
            kwargs["initial"] = {"session": self.find_asked_session(), **kwargs["initial"]}
        return InvitationForm(user=self.user, has_roles=self.model is not Person, **kwargs)

    def find_asked_session(self) -> str | None:
        """Return the key of the session for which the list's question wants people who are not registered."""
        for condition in self.index.question.iter_conditions():
            if condition.code == "registration" and condition.is_negated and condition.values.get("session"):
                return str(condition.values["session"][0])
        return None

    def find_addressees(self, keys: Sequence[int]) -> dict[int, list[Addressee]]:
        """Return the addressees of each row that still exists, in the order of the keys."""
        audience = PEOPLE if self.model is Person else MEMBERS
        by_key: dict[int, list[Addressee]] = {key: [] for key in keys}
        for addressee in audience.get_addressees(keys, self.data.get("roles", ())):
            record: Any = addressee.organisation or addressee.person
            by_key[record.pk].append(addressee)
        return by_key

    def get_targets(self, rows: QuerySet) -> Iterable[Target]:
        records = list(rows[: MAX_ROWS + 1])
        if len(records) > MAX_ROWS:
            raise BusinessRuleError(
                f"Cette liste a plus de {format_thousands(MAX_ROWS)} lignes. Ajoutez une condition, ou "
                "annoncez la session dans une newsletter."
            )
        by_key = self.find_addressees([record.pk for record in records])
        addressees = [addressee for group in by_key.values() for addressee in group]
        obstacles = inviting.find_obstacles(self.data["session"], addressees, again=self.data["again"])
        self.email_count = obstacles.count("")
        remaining = iter(obstacles)
        return [
            self.build_target(record, [(addressee, next(remaining)) for addressee in by_key[record.pk]])
            for record in records
        ]

    def build_target(self, record: Model, outcomes: Sequence[tuple[Addressee, str]]) -> Target:
        """Return the line of a row, given the obstacle of each of its addressees."""
        text = " ".join(self.describe(addressee, obstacle) for addressee, obstacle in outcomes)
        if all(obstacle for _, obstacle in outcomes):
            return Target(record, refusal=text or "Cette fiche n’existe plus.")
        return Target(record, note=text)

    def describe(self, addressee: Addressee, obstacle: str) -> str:
        if self.model is Person:
            return inviting.describe_obstacle(obstacle) if obstacle else addressee.address
        if not self.user.has_perm("membership.view_representative") and addressee.person:
            name = addressee.role or "représentant"
        else:
            name = addressee.name or addressee.address
        outcome = obstacle or "invitation par e-mail"
        return inviting.describe_obstacle(f"{name} : {outcome}" if name else outcome)

    def get_consequences(self, targets: Sequence[Target]) -> list[str]:
        return [
            f"Invitation à « {self.data['session']} », en votre nom. Les réponses vous parviendront.",
            "Personne n’est inscrit d’office, et aucune place n’est réservée.",
            "Les personnes invitées seront prévenues d’une annulation, ou d’un nouveau jour ou lieu.",
        ]

    def describe_emails(self, targets: Sequence[Target]) -> str:
        return f"{describe_planned_emails(self.email_count)}."

    def perform(self, key: int) -> None:
        """Invite the addressees of a row. It is left out if none of them is invited."""
        refusals = []
        addressees = self.find_addressees([key])[key]
        for addressee in addressees:
            try:
                inviting.invite(
                    session=self.data["session"],
                    addressee=addressee,
                    note=self.data["note"],
                    again=self.data["again"],
                    user=self.user,
                )
            except BusinessRuleError as error:
                refusals.append(str(error))
        if len(refusals) == len(addressees):
            raise BusinessRuleError(" ".join(dict.fromkeys(refusals)) or "Cette fiche n’existe plus.")
