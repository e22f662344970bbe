"""The forms of the events of a person, in « Signaler un changement »."""

from collections import Counter
from functools import cached_property
from typing import Any

from django import forms

from association.involvements.events import EventKind
from association.life_events.forms import EventForm
from association.life_events.models import LifeEvent
from association.organisations.models import Organisation
from association.people.addresses.forms import CHECK_IDENTITY_ADVICE
from association.people.addresses.services import check_can_replace
from association.people.backoffice.fields import OrganisationField, PersonField
from association.people.models import Affiliation, Person
from association.people.moves import build_post_end
from association.people.services.names import NAME_FIELDS
from cms.backoffice.fields import DatePickerField, LastDayField
from cms.core.cleaners import canonical_email
from cms.core.dated import ends_after_q, today
from cms.core.errors import BusinessRuleError

#: The prefix of the choice that ends all the posts at a legal entity, before its key.
ALL_POSTS = "tous-"


def build_last_day_field() -> LastDayField:
    return LastDayField("Dernier jour", initial=today, help_text="Ce jour est inclus. Il peut être à venir.")


class PostsForm(EventForm):
    """The base class of the forms that offer the person's posts."""

    @cached_property
    def posts(self) -> list[Affiliation]:
        """The posts that have not ended, the main one first."""
        posts = Affiliation.objects.filter(ends_after_q(today()), person=self.record)
        return list(posts.select_related("organisation__parent"))

    def get_shared_entities(self) -> list[Organisation]:
        """Return the legal entities where the person has several posts, counting their sites."""
        counts = Counter(post.organisation.parent or post.organisation for post in self.posts)
        return [entity for entity, count in counts.items() if count > 1]

    def get_post(self, key: str) -> Affiliation:
        return next(post for post in self.posts if str(post.pk) == key)

    def offer(self, name: str, choices: list[tuple[Any, str]]) -> None:
        """Give its choices to a field. The first one is chosen."""
        field: Any = self.fields[name]
        field.choices = choices
        field.initial = choices[0][0] if choices else None


class EmployerForm(PostsForm):
    field_order = ["organisation", "new_organisation", "function", "service", "on", "address"]

    organisation = forms.TypedChoiceField(
        label="Employeur quitté", coerce=int, empty_value=None, required=False, widget=forms.RadioSelect
    )
    new_organisation = OrganisationField("Nouvel employeur")
    function = forms.CharField(label="Fonction", max_length=120, required=False)
    service = forms.CharField(label="Service", max_length=120, required=False)
    address = forms.EmailField(label="Nouvelle adresse e-mail", max_length=254, required=False)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if former := self.record.preferred_email:
            self.fields["address"].help_text = f"Facultatif : elle remplace {former}. {CHECK_IDENTITY_ADVICE}"
        if not self.posts:
            del self.fields["organisation"]
            return
        self.fields["function"].initial = self.posts[0].function
        choices = [(employer.pk, str(employer)) for employer in self.get_employers()]
        self.offer("organisation", [*choices, ("", "Aucun : ses postes actuels continuent")])

    def get_employers(self) -> list[Organisation]:
        """Return where the person works. A legal entity with several of their posts precedes its sites."""
        entities = self.get_shared_entities()
        employers = []
        for post in self.posts:
            if post.organisation.parent in entities:
                employers.append(post.organisation.parent)
            employers.append(post.organisation)
        return list(dict.fromkeys(filter(None, employers)))

    @classmethod
    def get_initial(cls, event: LifeEvent) -> dict[str, Any]:
        employers = {"organisation": event.organisation_id or "", "new_organisation": event.new_organisation}
        return super().get_initial(event) | employers

    def clean_new_organisation(self) -> Organisation:
        organisation = self.cleaned_data["new_organisation"]
        if organisation.pk == self.cleaned_data.get("organisation"):
            raise forms.ValidationError(
                "C’est l’employeur quitté. Pour un autre poste au même endroit, choisissez "
                "« Changement de fonction »."
            )
        return organisation

    def clean_address(self) -> str:
        """Return the new address, or "" if the person keeps theirs."""
        address = canonical_email(self.cleaned_data["address"])
        former = self.record.preferred_email or ""
        if address in ("", former):
            return ""
        user: Any = self.user
        try:
            check_can_replace(person=self.record, former=former, address=address, user=user)
        except BusinessRuleError as error:
            raise forms.ValidationError(str(error)) from None
        return address

    def build_event(self) -> LifeEvent:
        data = self.cleaned_data
        details = {"function": data["function"], "service": data["service"]}
        if data["address"]:
            details |= {"former": self.record.preferred_email or "", "address": data["address"]}
        return LifeEvent(
            kind=EventKind.EMPLOYER,
            on=data["on"],
            person=self.record,
            organisation_id=data.get("organisation"),
            new_organisation=data["new_organisation"],
            details=details,
        )


class FunctionForm(PostsForm):
    field_order = ["post", "function", "service", "on"]

    post = forms.ChoiceField(label="Poste", widget=forms.RadioSelect)
    function = forms.CharField(label="Nouvelle fonction", max_length=120, required=False)
    service = forms.CharField(
        label="Nouveau service", max_length=120, required=False, help_text="Laissez vide s’il ne change pas."
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.offer("post", [(post.pk, str(post)) for post in self.posts])

    def clean(self) -> None:
        if self.errors:
            return
        post = self.get_post(self.cleaned_data["post"])
        if all(self.cleaned_data[name] in ("", getattr(post, name)) for name in ("function", "service")):
            self.add_error("function", "Indiquez une autre fonction ou un autre service.")

    def build_event(self) -> LifeEvent:
        data = self.cleaned_data
        post = self.get_post(data["post"])
        return LifeEvent(
            kind=EventKind.FUNCTION,
            on=data["on"],
            person=self.record,
            organisation=post.organisation,
            details={"post": post.pk, "function": data["function"], "service": data["service"]},
        )


class PostEndForm(PostsForm):
    field_order = ["post", "on", "successor"]

    post = forms.ChoiceField(label="Poste quitté", widget=forms.RadioSelect)
    on = build_last_day_field()
    successor = PersonField(
        "Qui lui succède",
        required=False,
        help_text="Cette personne vous sera proposée pour reprendre ce qui dépend de ce poste.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        choices: list[tuple[Any, str]] = [(post.pk, str(post)) for post in self.posts]
        for entity in self.get_shared_entities():
            choices.append((f"{ALL_POSTS}{entity.pk}", f"Tous ses postes : {entity}"))
        self.offer("post", choices)

    @classmethod
    def get_initial(cls, event: LifeEvent) -> dict[str, Any]:
        post = event.details.get("post") or f"{ALL_POSTS}{event.organisation_id}"
        return {"post": post, "on": event.on, "successor": event.successor}

    def clean_successor(self) -> Person | None:
        successor = self.cleaned_data["successor"]
        if successor == self.record:
            raise forms.ValidationError("Choisissez une autre personne, ou laissez vide.")
        if successor and successor.has_departed():
            raise forms.ValidationError(successor.departure_message)
        return successor

    def build_event(self) -> LifeEvent:
        data = self.cleaned_data
        if data["post"].startswith(ALL_POSTS):
            entity_id = int(data["post"].removeprefix(ALL_POSTS))
            event = LifeEvent(
                kind=EventKind.POST_END, on=data["on"], person=self.record, organisation_id=entity_id
            )
        else:
            event = build_post_end(self.get_post(data["post"]), data["on"])
            event.person = self.record
        event.successor = data["successor"]
        return event


class NameForm(EventForm):
    field_order = ["title", "last_name", "first_name", "on"]

    title = Person._meta.get_field("title").formfield()
    last_name = Person._meta.get_field("last_name").formfield()
    first_name = Person._meta.get_field("first_name").formfield(help_text="")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in NAME_FIELDS:
            self.fields[name].initial = getattr(self.record, name)

    def clean(self) -> None:
        if all(self.cleaned_data.get(name) == getattr(self.record, name) for name in NAME_FIELDS):
            self.add_error("last_name", "Indiquez le nouveau nom.")

    def build_event(self) -> LifeEvent:
        details = {name: self.cleaned_data[name] for name in NAME_FIELDS}
        return LifeEvent(kind=EventKind.NAME, on=self.cleaned_data["on"], person=self.record, details=details)


class RetirementForm(EventForm):
    on = build_last_day_field()

    def build_event(self) -> LifeEvent:
        return LifeEvent(kind=EventKind.RETIREMENT, on=self.cleaned_data["on"], person=self.record)


class DeathForm(EventForm):
    on = DatePickerField(
        "Date du décès", initial=today, help_text="Si elle est inconnue, laissez celle du jour."
    )

    def build_event(self) -> LifeEvent:
        return LifeEvent(kind=EventKind.DEATH, on=self.cleaned_data["on"], person=self.record)
