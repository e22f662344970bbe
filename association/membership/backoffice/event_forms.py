"""The forms of a new director, a new college, a departure and an absorption."""

from datetime import date
from typing import Any

from django import forms

from association.involvements.events import EventKind
from association.life_events.forms import EventForm
from association.life_events.models import LifeEvent
from association.membership.backoffice.membership_forms import (
    OptionalDecisionForm,
    PersonInPlaceForm,
    format_with_town,
)
from association.membership.leaving.outcomes import DECIDE_PERMISSION, get_date
from association.membership.models import College
from association.membership.rules.lifecycle import EventKind as Cause
from association.membership.services import directors
from association.membership.services.memberships import get_running_membership
from association.organisations.models import Organisation
from association.people.backoffice.fields import OrganisationField
from association.people.models import Person
from cms.backoffice.fields import DatePickerField, LastDayField
from cms.core.dated import ends_after_q, today

KEEPS_POSTS = "garde"


class DirectorForm(EventForm, PersonInPlaceForm):
    """The new director of an organisation, who by default replaces the representative of a member."""

    fields_template = "association/membership/backoffice/director_fields.html"

    function = forms.CharField(label="Fonction", max_length=120, initial="Direction")
    predecessor = forms.ModelChoiceField(
        label="Succède à",
        queryset=Person.objects.none(),
        required=False,
        empty_label="Aucun prédécesseur",
        help_text="Le poste de cette personne dans l’organisation prend fin.",
    )
    becomes_holder = forms.BooleanField(label="Devient représentant titulaire", required=False, initial=True)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        organisation = self.record
        posts = directors.get_posts(organisation, today())
        functions = dict(posts.exclude(function="").values_list("person", "function"))
        director = directors.guess_director(organisation)
        predecessor: Any = self.fields["predecessor"]
        predecessor.queryset = directors.get_possible_predecessors(organisation)
        predecessor.initial = director
        predecessor.label_from_instance = lambda person: ", ".join(
            filter(None, (str(person), functions.get(person.pk)))
        )
        if director and director.preferred_email:
            advice = f"Si la boîte {director.preferred_email} lui est transmise, saisissez cette adresse."
            self.fields["email"].help_text = advice
        if get_running_membership(organisation, today()):
            holder = directors.get_holder(organisation)
            self.fields["becomes_holder"].help_text = f"Représentant actuel : {holder or 'aucun'}."
        else:
            del self.fields["becomes_holder"]

    @classmethod
    def get_initial(cls, event: LifeEvent) -> dict[str, Any]:
        return super().get_initial(event) | {
            "person": event.successor_id,
            "predecessor": event.person_id,
            "email": event.details.get("inherited_email", ""),
        }

    def clean(self) -> dict[str, Any]:
        super().clean()
        data = self.cleaned_data
        self.check_typed_name(is_required=True)
        if self.errors:
            return data
        email = data["email"]
        predecessor = data["predecessor"]
        is_inherited = predecessor is not None and predecessor.emails.filter(address=email).exists()
        # The director gets an inherited address on the day, and not with their new record.
        data["inherited_email"] = email if is_inherited else ""
        data["email"] = "" if is_inherited else email
        self.ask_about_person(self.record, data["email"])
        person = data["person"]
        if person and data["email"] and not person.emails.filter(address=email).exists():
            self.add_error(
                "email", f"{person} a déjà une fiche : videz ce champ, puis ajoutez-y cette adresse."
            )
        data["former_employer"] = self.ask_about_posts(person) if person else None
        return data

    def ask_about_posts(self, person: Person) -> Organisation | None:
        """Ask a director on file which employer they leave, if they have a post, and return it."""
        posts = person.affiliations.filter(ends_after_q(max(self.cleaned_data["on"], today())))
        posts = posts.exclude(organisation=self.record, function="").select_related("organisation")
        employers = {str(post.organisation_id): post.organisation for post in posts}
        if not employers:
            return None
        choices = [(key, f"Oui, son poste : {employer}") for key, employer in employers.items()]
        question = f"{person} quitte-t-il ou quitte-t-elle un poste ?"
        answer = self.ask_follow_up("former_employer", question, [*choices, (KEEPS_POSTS, "Non, aucun")])
        return employers.get(answer or "")

    def build_event(self) -> LifeEvent:
        data = self.cleaned_data
        return LifeEvent(
            kind=EventKind.DIRECTOR,
            on=data["on"],
            organisation=self.record,
            successor=self.save_person(self.user),
            person=data["predecessor"],
            new_organisation=data["former_employer"],
            details={
                "function": data["function"],
                "becomes_holder": data.get("becomes_holder", False),
                "inherited_email": data["inherited_email"],
            },
        )


class CollegeForm(EventForm, OptionalDecisionForm):
    field_order = ["college", "on", "decision"]

    college = forms.ModelChoiceField(label="Nouveau collège", queryset=College.objects.filter(in_use=True))

    def build_event(self) -> LifeEvent:
        data = self.cleaned_data
        details = {"college": data["college"].pk, "decision": data["decision"]}
        return LifeEvent(kind=EventKind.COLLEGE, on=data["on"], organisation=self.record, details=details)


class LeavingForm(EventForm, OptionalDecisionForm):
    """The end of a membership. The fields that concern another cause than the chosen one are ignored."""

    FIELDS_BY_CAUSE = {
        Cause.RESIGNATION: ("received_on", "letter_date", "signatory", "capacity"),
        Cause.DISSOLUTION: (),
        Cause.EXCLUSION: ("decision",),
    }
    REQUIRED_BY_CAUSE: dict[str, tuple[str, ...]] = {
        Cause.RESIGNATION: ("received_on",),
        Cause.EXCLUSION: ("decision", "reason"),
    }
    fields_template = "association/membership/backoffice/leaving_fields.html"

    cause = forms.ChoiceField(label="Cause", widget=forms.RadioSelect, initial=Cause.RESIGNATION.value)
    on = LastDayField(
        "Membre jusqu’au",
        initial=today,
        help_text="Dernier jour inclus : le 31 décembre pour un départ en fin d’année, hier pour un effet "
        "immédiat.",
    )
    received_on = DatePickerField("Lettre reçue le", initial=today, required=False)
    letter_date = DatePickerField("Lettre du", required=False)
    signatory = forms.CharField(
        label="Signée par", max_length=120, required=False, help_text="Prénom et nom."
    )
    capacity = forms.CharField(label="Qualité", max_length=120, required=False)
    reason = forms.CharField(label="Motif", required=False, widget=forms.Textarea(attrs={"rows": 3}))

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        causes = list(self.FIELDS_BY_CAUSE)
        if not self.user.has_perm(DECIDE_PERMISSION):
            causes.remove(Cause.EXCLUSION)
        cause_field: Any = self.fields["cause"]
        cause_field.choices = [(cause.value, cause.label) for cause in causes]
        for name in self.REQUIRED_BY_CAUSE.get(self.data.get(self.add_prefix("cause"), ""), ()):
            self.fields[name].required = True

    @classmethod
    def get_initial(cls, event: LifeEvent) -> dict[str, Any]:
        days = {name: get_date(event.details, name) for name in ("received_on", "letter_date")}
        return super().get_initial(event) | days

    def clean(self) -> dict[str, Any]:
        super().clean()
        data = self.cleaned_data
        for cause, names in self.FIELDS_BY_CAUSE.items():
            if cause != data.get("cause"):
                for name in names:
                    data.pop(name, None)
                    self.errors.pop(name, None)
        return data

    def build_event(self) -> LifeEvent:
        data = self.cleaned_data
        details = {}
        for name in ("cause", "reason", *self.FIELDS_BY_CAUSE[data["cause"]]):
            value = data[name]
            details[name] = value.isoformat() if isinstance(value, date) else value
        return LifeEvent(kind=EventKind.LEAVING, on=data["on"], organisation=self.record, details=details)


class AbsorptionForm(EventForm):
    field_order = ["into", "on", "close", "reason"]

    into = OrganisationField("Organisation absorbante")
    on = DatePickerField(
        "Absorbée à partir du",
        initial=today,
        help_text="Si elle adhère, elle reste membre jusqu’à la veille.",
    )
    close = forms.BooleanField(
        label="Fermer l’organisation absorbée ce jour-là",
        required=False,
        help_text="Elle quitte alors les annuaires. Ses sites y restent.",
    )
    reason = forms.CharField(label="Motif", required=False, widget=forms.Textarea(attrs={"rows": 3}))

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # The activity of a legal entity goes on in its sites. Without sites, closing it would hide its care.
        self.fields["close"].initial = self.record.sites.exists()

    @classmethod
    def get_initial(cls, event: LifeEvent) -> dict[str, Any]:
        return super().get_initial(event) | {"into": event.new_organisation_id}

    def clean_into(self) -> Organisation:
        into = self.cleaned_data["into"]
        if into.parent_id and into.parent_id != self.record.parent_id:
            raise forms.ValidationError(
                f"C’est un site : choisissez son entité juridique, {format_with_town(into.parent)}."
            )
        return into

    def build_event(self) -> LifeEvent:
        data = self.cleaned_data
        return LifeEvent(
            kind=EventKind.ABSORPTION,
            on=data["on"],
            organisation=self.record,
            new_organisation=data["into"],
            details={"reason": data["reason"], "close": data["close"]},
        )
