"""The forms that only the lead of a group has, and their way of naming a person."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from association.groups.espace.person_lookup import PERSON_NOT_FOUND_MESSAGE, find_verified_person
from association.groups.forms import BaseAction, EndRoleForm
from association.groups.join_forms import NameField
from association.groups.meeting_actions import InvitePersonAction
from association.groups.minutes_actions import RecordAttendanceAction
from association.groups.models import GroupRole
from association.groups.rules.address_lists import parse_entry, split_entries
from association.groups.services import documents
from association.groups.services.colleagues import Colleague
from association.people.models import Person, User
from association.people.rules.names import find_medical_title
from cms.backoffice.uploaded_documents import DocumentField
from cms.core.cleaners import canonical_email
from cms.core.dated import today

Role = GroupRole.Role
#: The roles that a lead may assign. Only the coordination team appoints a lead.
ASSIGNABLE_ROLES = (Role.MEMBER, Role.EXPERT, Role.PATIENT_REPRESENTATIVE)
MAX_PASTED_ENTRIES = 60
NAME_WITH_LIST_MESSAGE = (
    "Le prénom et le nom servent à ajouter une seule personne. Pour une liste, videz-les et écrivez chaque "
    "nom devant son adresse : Anne Petit <anne@exemple.fr>."
)
PERSON_LOOKUP_LABEL = "Adresse e-mail ou n° RPPS"


class UploadDocumentForm(BaseAction):
    name = "document"
    slug = "document"
    label = "Déposer un document"
    button_label = "Déposer le document"

    title = forms.CharField(label="Titre", max_length=150)
    file = DocumentField(
        label="Fichier", help_text="PDF, image PNG ou JPEG, ou document de bureautique sans macro."
    )
    meeting = forms.ModelChoiceField(
        label="Pour la réunion",
        queryset=None,
        required=False,
        empty_label="Aucune en particulier",
        help_text="Le document d’une réunion s’ouvre depuis sa convocation et accompagne son compte rendu. "
        "Pour l’annoncer après la convocation, cochez « Prévenir les invités » dans « Modifier la "
        "réunion ». Déposé après le compte rendu, ou sans réunion, il est annoncé le lendemain.",
    )

    def __init__(self, *args, group, **kwargs):
        super().__init__(*args, **kwargs)
        self.group = group
        self.fields["meeting"].queryset = group.meetings.defer("agenda", "summary")
        self.fields["meeting"].label_from_instance = lambda meeting: (
            f"{meeting.day:%d/%m/%Y}, {meeting.title}"
        )
        if not self.is_bound:
            upcoming = group.meetings.filter(starts_at__date__gte=today()).exclude(state="cancelled")
            self.fields["meeting"].initial = upcoming.order_by("starts_at").first

    def execute(self, data: dict[str, Any], user: User) -> str:
        documents.add_document(
            group=self.group, title=data["title"], upload=data["file"], meeting=data["meeting"], user=user
        )
        if data["meeting"]:
            return "le document est ajouté à la réunion. Aucun e-mail n’a été envoyé."
        return (
            "le document est ajouté. Il est visible uniquement par les membres du groupe, qui en seront "
            "informés demain matin."
        )


class PersonLookupForm(forms.Form):
    """A form whose `person` is found by e-mail address or RPPS number or, given a name, is a Colleague.

    A lead cannot search the directory, and must already know the identifier. Without a name, the error is
    the same for a person who is unknown, is not affiliated with a member, or shares their address.
    """

    person = forms.CharField(
        label=PERSON_LOOKUP_LABEL,
        max_length=254,
        help_text="Vous pouvez coller le nom et l’adresse ensemble, depuis votre messagerie.",
    )
    first_name = NameField("Prénom", required=False)
    last_name = NameField(
        "Nom", required=False, help_text="Obligatoire pour une personne inconnue du réseau."
    )

    #: Whether `person` is a Colleague, who will be looked up among everybody on file.
    names_colleague = False

    def clean(self):
        """Look the person up only if the other fields are valid.

        Otherwise, a lead could test e-mail addresses without leaving any trace.
        """
        data = self.cleaned_data
        last_name = data.pop("last_name", "")
        first_name = data.pop("first_name", "")
        if not self.errors and (data["person"] or last_name):
            title = find_medical_title(self["first_name"].data, self["last_name"].data)
            try:
                data["person"] = self.identify(data["person"], last_name, first_name, title)
            except ValidationError as error:
                raise ValidationError({"person": error}) from error
            self.names_colleague = isinstance(data["person"], Colleague)
        return super().clean()

    @staticmethod
    def identify(text: str, last_name: str = "", first_name: str = "", title: str = "") -> Person | Colleague:
        """Return whom the fields name, or raise ValidationError."""
        if not text:
            raise ValidationError("Indiquez aussi l’adresse e-mail de cette personne.")
        if len(split_entries(text)) > 1:
            raise ValidationError("Indiquez une seule personne à la fois.")
        title = title or find_medical_title(text)
        text, pasted_last_name, pasted_first_name = parse_entry(text)
        if pasted_last_name and not last_name:
            field = NameField("Nom", required=False)
            last_name = field.clean(pasted_last_name)
            first_name = first_name or field.clean(pasted_first_name)
        if last_name and "@" in text:
            email = forms.EmailField(max_length=254).clean(canonical_email(text))
            return Colleague(email, last_name, first_name, title)
        person = find_verified_person(text)
        if person is None:
            raise ValidationError(PERSON_NOT_FOUND_MESSAGE)
        return person


class LeadInviteAction(InvitePersonAction, PersonLookupForm):
    pass


class LeadAttendanceAction(PersonLookupForm, RecordAttendanceAction):
    slug = "presence"

    person = forms.CharField(
        label="Autre participant (adresse e-mail ou n° RPPS)", max_length=254, required=False
    )

    @property
    def names_attendee(self) -> bool:
        """Whether anything was typed about another attendee."""
        return any(self[name].value() for name in ("person", "first_name", "last_name"))


class AddMemberForm(BaseAction, PersonLookupForm):
    """A form for one person, or for a pasted list, which cleans to `entries` that are not looked up yet."""

    name = "member"
    slug = "membre"
    label = "Ajouter un membre"
    button_label = "Ajouter au groupe"
    consequences = ["Chaque personne ajoutée reçoit un e-mail, et les convocations en cours."]

    person = forms.CharField(
        label=PERSON_LOOKUP_LABEL,
        max_length=10_000,
        widget=forms.Textarea(attrs={"rows": 2, "autocapitalize": "none", "spellcheck": "false"}),
        help_text="Vous pouvez coller un ou plusieurs destinataires depuis votre messagerie, sans ressaisir "
        "leur nom : Anne Petit &lt;anne@exemple.fr&gt;.",
    )
    role = forms.ChoiceField(label="Rôle", choices=[(role.value, role.label) for role in ASSIGNABLE_ROLES])

    def clean(self) -> dict[str, Any]:
        entries = split_entries(self.cleaned_data.get("person", ""))
        if len(entries) > MAX_PASTED_ENTRIES:
            raise ValidationError({"person": f"Collez {MAX_PASTED_ENTRIES} personnes au plus."})
        if len(entries) > 1:
            if self.cleaned_data.get("last_name"):
                raise ValidationError({"last_name": NAME_WITH_LIST_MESSAGE})
            return self.cleaned_data | {"entries": entries}
        return super().clean()


class RefusedEntriesForm(AddMemberForm):
    """The same form, which only shows what was refused of a list: it looks nobody up."""

    def clean(self) -> dict[str, Any]:
        return self.cleaned_data


class LeadEndRoleForm(EndRoleForm):
    """The end of a role, with effect today or later. Only the coordination team can change the past."""

    def clean_on(self):
        if self.cleaned_data["on"] < today():
            raise ValidationError(
                "Cette date est passée : indiquez au plus tôt celle d’hier, ou contactez la coordination."
            )
        return self.cleaned_data["on"]
