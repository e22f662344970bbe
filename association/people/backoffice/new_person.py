"""The « Nouvelle personne » form, which creates a person from inside the person chooser."""

from collections.abc import Mapping
from typing import Any

from django import forms

from association.organisations.models import Organisation
from association.people.models import Person, Profession
from association.people.person_labels import format_person_with_email
from association.people.services.duplicates import find_similar_person_ids
from association.people.services.new_people import STAFF_ENTRY_SOURCE, create_person
from cms.core.cleaners import INVALID_NAME_MESSAGE, is_invalid_name, normalize_line

#: If more workplaces than this match, the user is asked for more search words.
MAX_WORKPLACE_CHOICES = 8
ANSWER_REQUIRED_MESSAGE = "Répondez, puis enregistrez de nouveau."


class FollowUpForm(forms.Form):
    """The base of the forms that are redisplayed with an extra question, such as about a likely duplicate."""

    def resolve_existing_person(self, data: Mapping[str, Any]) -> Person | None:
        """Ask whether a similar existing person is the one described, and return the one that staff chose."""
        criteria = {name: data[name] for name in ("last_name", "first_name", "email", "organisation")}
        keys = find_similar_person_ids(**criteria)
        people = (
            Person.objects.with_main_affiliation().prefetch_related("professions", "emails").in_bulk(keys)
        )
        labels = {key: format_person_with_email(people[key]) for key in keys}
        question = "Est-ce une personne déjà enregistrée ?"
        key = self.ask_if_duplicate("same_person", question, labels, "Non, c’est quelqu’un d’autre")
        return people[key] if key else None

    def ask_if_duplicate(
        self, name: str, question: str, labels: Mapping[int, str], no_label: str
    ) -> int | None:
        """Ask which of some records is meant, if there are any. Return its primary key, or None."""
        if not labels:
            return None
        # The value includes the ids shown, so the question is asked again if the matches change.
        none_of_them = f"aucune-{'-'.join(map(str, labels))}"
        choices = [*((str(key), label) for key, label in labels.items()), (none_of_them, no_label)]
        key = self.ask_follow_up(name, question, choices)
        return int(key) if key and key != none_of_them else None

    def ask_follow_up(self, name: str, question: str, choices: list[tuple[str, str]]) -> str | None:
        """Add a radio field for a follow-up question and return its value. If unanswered, add an error."""
        self.fields[name] = forms.ChoiceField(label=question, choices=choices, widget=forms.RadioSelect)
        value = self.data.get(self.add_prefix(name))
        if value not in dict(choices):
            self.add_error(name, ANSWER_REQUIRED_MESSAGE)
            return None
        return value


class NewPersonForm(FollowUpForm):
    """A form that creates a person.

    It is redisplayed with an extra question if the person may already exist or several workplaces match.
    """

    #: The page behind the chooser modal may have fields with the same names.
    prefix = "new"

    title = forms.ChoiceField(label="Civilité", choices=[("", "—"), *Person.Title.choices], required=False)
    last_name = forms.CharField(label="Nom", max_length=80)
    first_name = forms.CharField(label="Prénom", max_length=80, required=False)
    profession = forms.ModelChoiceField(
        label="Profession",
        queryset=Profession.objects.filter(in_use=True),
        required=False,
        empty_label="Non précisée",
    )
    email = forms.EmailField(
        label="Adresse e-mail",
        max_length=254,
        required=False,
        help_text="Nécessaire pour lui envoyer des e-mails.",
    )
    workplace = forms.CharField(
        label="Lieu d’exercice",
        max_length=150,
        required=False,
        help_text="Saisissez une partie du nom ou la commune, par exemple « hôpital albi ».",
    )

    def clean(self):
        data = super().clean()
        if self.errors:
            return data
        names = [normalize_line(data[name]) for name in ("last_name", "first_name")]
        if any(map(is_invalid_name, names)):
            raise forms.ValidationError(INVALID_NAME_MESSAGE)
        data["last_name"], data["first_name"] = names
        data["organisation"] = self.resolve_workplace(data["workplace"])
        if not self.errors:
            data["known"] = self.resolve_existing_person(data)
        return data

    def resolve_workplace(self, query: str) -> Organisation | None:
        """Return the organisation that matches the search words, asking which one if several do."""
        matches = (
            list(Organisation.objects.open().matching(query)[: MAX_WORKPLACE_CHOICES + 1]) if query else []
        )
        if not query or len(matches) == 1:
            return matches[0] if matches else None
        if not matches or len(matches) > MAX_WORKPLACE_CHOICES:
            error = "Trop d’organisations correspondent : précisez votre recherche." if matches else (
                "Aucune organisation ne correspond : modifiez votre recherche ou laissez ce champ vide."
            )  # fmt: skip
            self.add_error("workplace", error)
            return None
        choices = [
            (str(organisation.pk), ", ".join(filter(None, (str(organisation), organisation.town))))
            for organisation in matches
        ]
        key = self.ask_follow_up("which_workplace", "Organisation correspondante", choices)
        return next((organisation for organisation in matches if str(organisation.pk) == key), None)

    def save(self) -> Person:
        """Return the existing person that staff chose, or else create one."""
        data = self.cleaned_data
        if data["known"]:
            return data["known"]
        field_names = ("title", "last_name", "first_name", "profession", "email", "organisation")
        return create_person(source=STAFF_ENTRY_SOURCE, **{name: data[name] for name in field_names})
