"""Forms for the lead of a group: documents, actions, deliverables and members."""

from django import forms
from django.core.exceptions import ValidationError

from association.groups.espace.person_lookup import PERSON_NOT_FOUND_MESSAGE, find_verified_person
from association.groups.forms import AttendanceForm, EndRoleForm
from association.groups.models import Deliverable, GroupRole
from association.people.models import Person
from cms.backoffice.fields import NativeDateField
from cms.backoffice.uploaded_documents import clean_uploaded_document
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.dated import today

Role = GroupRole.Role
#: The roles that a lead may assign. Only the coordination team appoints a lead.
ASSIGNABLE_ROLES = (Role.MEMBER, Role.EXPERT, Role.PATIENT_REPRESENTATIVE)
PERSON_LOOKUP_LABEL = "Adresse e-mail ou n° RPPS"


class UploadDocumentForm(forms.Form):
    title = forms.CharField(label="Titre", max_length=150)
    file = forms.FileField(
        label="Fichier",
        help_text="PDF, image PNG ou JPEG, ou document de bureautique sans macro. 20 Mo au plus.",
    )
    meeting = forms.ModelChoiceField(
        label="Pour la réunion",
        queryset=None,
        required=False,
        empty_label="Aucune en particulier",
        help_text="Le document d’une réunion s’ouvre depuis sa convocation et accompagne son compte rendu, "
        "sans autre e-mail. Tout autre document est annoncé aux membres le lendemain.",
    )

    def __init__(self, *args, group, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["meeting"].queryset = group.meetings.defer("agenda", "summary")
        self.fields["meeting"].label_from_instance = lambda meeting: (
            f"{meeting.day:%d/%m/%Y}, {meeting.title}"
        )
        if not self.is_bound:
            upcoming = group.meetings.filter(starts_at__date__gte=today()).exclude(state="cancelled")
            self.fields["meeting"].initial = upcoming.order_by("starts_at").first

    def clean_file(self):
        return clean_uploaded_document(self.cleaned_data["file"])


class ActionItemForm(forms.Form):
    text = forms.CharField(label="Action à réaliser", max_length=300)
    owner = forms.ModelChoiceField(label="Responsable", queryset=None, empty_label="Choisissez")
    due_on = NativeDateField("Échéance")

    def __init__(self, *args, group, **kwargs):
        super().__init__(*args, **kwargs)
        member_ids = group.roles.active().excluding_guests().order_by().values("person")
        self.fields["owner"].queryset = Person.objects.filter(pk__in=member_ids)


class DeliverableForm(forms.Form):
    title = forms.CharField(label="Livrable", max_length=200)
    kind = forms.ChoiceField(label="Nature", choices=Deliverable.Kind.choices)
    due_on = NativeDateField("Prévu le", required=False)


class MarkDeliveredForm(forms.Form):
    on = NativeDateField("Livré le", initial=today)
    link = forms.URLField(
        label="Lien", max_length=MAX_URL_LENGTH, required=False, assume_scheme="https",
        help_text="Adresse web du livrable, s’il est publié.",
    )  # fmt: skip
    is_public = forms.BooleanField(label="Afficher sur la page publique du groupe", required=False)


class PersonLookupForm(forms.Form):
    """A form that finds a person by their full e-mail address or RPPS number.

    A lead cannot search the directory, and must already know the identifier. The error is the same for a
    person who is unknown, is not affiliated with a member, or shares their address, so that it does not
    reveal who is in the database.
    """

    person = forms.CharField(
        label=PERSON_LOOKUP_LABEL,
        max_length=254,
        help_text="Saisissez l’adresse ou le numéro en entier : la recherche par nom n’est pas possible.",
    )

    def clean(self):
        """Look the person up only if the other fields are valid.

        Otherwise, a lead could test e-mail addresses without leaving any trace.
        """
        if not self.errors and (text := self.cleaned_data["person"]):
            self.cleaned_data["person"] = find_verified_person(text)
            if self.cleaned_data["person"] is None:
                raise ValidationError({"person": PERSON_NOT_FOUND_MESSAGE})
        return super().clean()


class LeadAttendanceForm(PersonLookupForm, AttendanceForm):
    person = forms.CharField(
        label="Autre participant (adresse e-mail ou n° RPPS)", max_length=254, required=False
    )


class AddMemberForm(PersonLookupForm):
    role = forms.ChoiceField(label="Rôle", choices=[(role.value, role.label) for role in ASSIGNABLE_ROLES])


class LeadEndRoleForm(EndRoleForm):
    """The end of a role, with effect today or later. Only the coordination team can change the past."""

    def clean_on(self):
        if self.cleaned_data["on"] < today():
            raise ValidationError(
                "Cette date est passée : indiquez au plus tôt celle d’hier, ou contactez la coordination."
            )
        return self.cleaned_data["on"]
