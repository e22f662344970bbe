"""The view that accepts an application, showing the submitted values beside the organisation's own."""

from django import forms
from django.db import transaction
from django.utils import timezone

from association.membership.backoffice.welcome import get_welcome_url
from association.membership.joining.rules.applications import ApplicationAction
from association.membership.joining.services import admissions
from association.membership.joining.services import applications as services
from association.membership.joining.services.applicant_representatives import find_matching_people
from association.membership.joining.services.similar_organisations import get_selected_organisation_if_similar
from association.membership.models import Application, College, Membership
from association.organisations.backoffice.organisations import organisation_chooser
from association.organisations.models import Organisation
from association.people.models import Person
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import TransitionView
from cms.core.french import elide
from cms.privacy.mentions import REDACTED_PLACEHOLDER

NEW_PERSON = "new"


class AcceptApplicationForm(forms.Form):
    """The form that accepts an application. `seen` identifies the data shown, to detect any change."""

    seen = forms.CharField(widget=forms.HiddenInput)
    organisation = forms.ModelChoiceField(
        label="Organisation existante",
        queryset=Organisation.objects.all(),
        required=False,
        help_text="Laissez vide pour créer une fiche à partir des informations saisies.",
        widget=organisation_chooser.widget_class,
    )
    college = forms.ModelChoiceField(label="Collège", queryset=College.objects.filter(in_use=True))
    on = DatePickerField("Candidature du")
    admit = forms.BooleanField(
        label="Admettre dès aujourd’hui",
        required=False,
        help_text="Si la décision est prise. L’e-mail de bienvenue et la cotisation sont proposés ensuite.",
    )

    def __init__(self, *args, application, **kwargs):
        super().__init__(*args, **kwargs)
        self.people = {}
        for role, label in (("holder", "Représentant"), ("deputy", "Suppléant")):
            name = getattr(application, f"{role}_name")
            if name not in ("", REDACTED_PLACEHOLDER):
                self.fields[role] = self.person_field(application, role, label, name)

    def person_field(self, application: Application, role: str, label: str, name: str) -> forms.ChoiceField:
        """Return the field for choosing between the similar existing people and a new person, for a role."""
        first = getattr(application, f"{role}_first_name")
        last = getattr(application, f"{role}_last_name")
        address = getattr(application, f"{role}_email")
        people = list(find_matching_people(first, last, address).prefetch_related("emails")[:10])
        self.people |= {str(person.pk): person for person in people}
        choices = []
        for person in people:
            email = person.preferred_email or "sans adresse"
            identity = "identité non vérifiée" if person.has_unverified_identity else "déjà connue"
            description = f"La fiche {elide('de', person)} ({person.reference}, {email}), {identity}"
            choices.append((str(person.pk), description))
        choices.append((NEW_PERSON, f"Une nouvelle fiche au nom {elide('de', name)}, {address}"))
        # Anyone can create an account under any name, so only a matching e-mail address preselects a person.
        email_match = (
            Person.objects.with_email(address).filter(pk__in=[person.pk for person in people]).first()
        )
        initial = str(email_match.pk) if email_match else NEW_PERSON
        return forms.ChoiceField(label=label, choices=choices, widget=forms.RadioSelect, initial=initial)

    def person(self, role: str) -> Person | None:
        """Return the existing person chosen for a role, or None if a new one is to be created."""
        return self.people.get(self.cleaned_data.get(role, NEW_PERSON))


ROLE_LABELS = (("contact", "Contact"), ("holder", "Représentant"), ("deputy", "Suppléant"))
PERSON_DETAIL_FIELDS = ("function", "email", "phone")


def get_comparison_rows(
    application: Application, organisation: Organisation | None
) -> list[dict[str, object]]:
    """Return one template row per submitted value, with the organisation's value where it has the field."""
    roles = tuple(role for role, _ in ROLE_LABELS)
    rows = []
    for name in services.SUBMITTED_FIELDS:
        if name.startswith(roles):
            continue
        typed = format_field_value(application, name)
        is_compared = name in services.COMPARED_FIELDS
        if organisation and is_compared:
            known = format_field_value(organisation, name)
        elif typed:
            known = ""
        else:
            continue
        label = Application._meta.get_field(name).verbose_name
        rows.append({"label": label, "typed": typed, "is_compared": is_compared, "known": known})
    people = [
        {
            "label": label,
            "typed": describe_applicant_person(application, role),
            "is_compared": False,
            "known": "",
        }
        for role, label in ROLE_LABELS
        if getattr(application, f"{role}_name")
    ]
    return rows + people


def format_field_value(record: Application | Organisation, name: str) -> str:
    get_display = getattr(record, f"get_{name}_display", None)
    return get_display() if get_display else str(getattr(record, name) or "")


def describe_applicant_person(application: Application, role: str) -> str:
    """Return the name and submitted details of the person who has a role in an application."""
    details = [getattr(application, f"{role}_{name}", "") for name in PERSON_DETAIL_FIELDS]
    return ", ".join(filter(None, [getattr(application, f"{role}_name"), *details]))


class ApplicationTransition(TransitionView):
    """The base view for a staff action on an application, offered only in the states that allow it."""

    permission_required = "decide"
    service_argument = "application"
    transition = None

    @classmethod
    def guard(cls, application):
        services.check_action_allowed(application, cls.transition)


class AcceptApplicationView(ApplicationTransition):
    slug = "transmettre"
    label = "Transmettre pour décision"
    icon = "check"
    transition = ApplicationAction.ACCEPT
    is_primary = True
    form_class = AcceptApplicationForm
    admitted: Membership | None = None
    template_name = "association/membership/joining/backoffice/accept.html"
    success_message = "l’organisation est candidate, et ses représentants sont désignés."
    consequences = [
        "L’organisation devient candidate et attend la décision, sauf si vous l’admettez dès aujourd’hui.",
        "Le représentant, et le suppléant s’il y en a un, sont désignés à partir d’aujourd’hui, avec "
        "leur fonction et leur adresse.",
        "À l’admission, le contact deviendra le correspondant de l’organisation.",
        "La page de suivi du contact est mise à jour. Aucun e-mail n’est envoyé.",
    ]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"application": self.object}

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        admit_field = form.fields.pop("admit")
        if self.request.user.has_perm("membership.decide_membership"):
            form.fields["admit"] = admit_field  # It comes last, after the representatives.
        return form

    def get_initial(self):
        """Preselect the organisation that the applicant chose, but only if it matches the submitted data."""
        self.organisation = get_selected_organisation_if_similar(self.object)
        return super().get_initial() | {
            "seen": services.get_review_snapshot(self.object, self.organisation),
            "organisation": self.organisation,
            "college": self.object.college_id,
            "on": timezone.localdate(self.object.created_at),
        }

    def form_invalid(self, form):
        """Display the form again with the chosen organisation's current data, and update `seen` to match."""
        if "organisation" in form.cleaned_data:
            self.organisation = form.cleaned_data["organisation"]
        form.data = form.data.copy()
        form.data["seen"] = services.get_review_snapshot(self.object, self.organisation)
        return super().form_invalid(form)

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "organisation": self.organisation,
            "rows": get_comparison_rows(self.object, self.organisation),
        }

    @transaction.atomic
    def perform(self, data):
        application = services.accept(
            application=self.object,
            seen=data["seen"],
            organisation=data["organisation"],
            college=data["college"],
            on=data["on"],
            holder=self.form.person("holder"),
            deputy=self.form.person("deputy"),
            user=self.request.user,
        )
        if data.get("admit"):
            admissions.admit(
                membership=application.membership, on=timezone.localdate(), user=self.request.user
            )
            self.success_message = "l’organisation est admise, et ses représentants sont désignés."
            self.admitted = application.membership
        return application

    def get_detail_url(self, record):
        return get_welcome_url(self.admitted) if self.admitted else super().get_detail_url(record)
