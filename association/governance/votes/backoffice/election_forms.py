"""The forms of the screen that prepares an election: one for each post, and one for them all."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any, cast

from django import forms
from django.db.models import prefetch_related_objects
from django.forms import BoundField

from association.governance.bodies.seat_status import SeatState
from association.governance.models import Seat
from association.governance.votes.election_plan import ElectionPlan, Nominee, PlannedPost
from association.governance.votes.outgoing import get_outgoing_mandate
from association.governance.votes.posts import ElectorateChoice, get_voting_college
from association.governance.votes.services.election_preparation import Newcomer, PostChanges
from association.people.backoffice.fields import PersonField
from association.people.models import Person
from association.people.rules.names import make_person_name_key
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count

MAX_NEW_SEATS = 200
OTHER_CANDIDATE_FIELDS = ("person", "first_name", "last_name", "email", "organisation", "list_name")
NEWCOMER_FIELDS = ("first_name", "last_name", "email")


class ElectorateForm(forms.Form):
    voters = forms.ChoiceField(
        label="Qui vote ?", choices=ElectorateChoice, required=False, widget=forms.RadioSelect
    )

    def __init__(self, *args: Any, plan: ElectionPlan, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        prefetch_related_objects(plan.elections, "seats__college", "seats__body")
        field = self.fields["voters"]
        field.initial = next(
            (choice for choice in ElectorateChoice.values if self.is_applied(plan, choice)), ""
        )
        if plan.meeting.rule_set.college_elects_officers:
            field.help_text = "Selon les statuts, chaque collège élit ses sièges, y compris ceux du bureau."
        else:
            field.help_text = (
                "Selon les statuts, toute l’instance élit les membres du bureau (présidence, trésorerie…), "
                "et chaque collège élit ses autres sièges."
            )

    @staticmethod
    def is_applied(plan: ElectionPlan, choice: str) -> bool:
        """Return whether a choice gives the voters that the prepared elections have."""
        try:
            return all(
                get_voting_college(list(election.seats.all()), choice, plan.meeting.rule_set)
                == election.college
                for election in plan.elections
            )
        except BusinessRuleError:
            return False


@dataclass(frozen=True)
class NomineeRow:
    """A person's line: their checkbox, a note beside their name, and the fields of their list or deputy."""

    checkbox: BoundField
    note: str
    details: list[BoundField]


class PostForm(forms.Form):
    """The seats and the candidates of one post.

    The hidden field `standing` lists the candidates that the page showed. Only they can be withdrawn, and
    they are not entered again, so that saving undoes nothing that a member did meanwhile from their link.
    """

    shown = forms.BooleanField(initial=True, required=False, widget=forms.HiddenInput)
    standing = forms.CharField(required=False, widget=forms.HiddenInput)
    new_seat_count = forms.IntegerField(
        label="Nombre de sièges", min_value=0, max_value=MAX_NEW_SEATS, required=False
    )
    seats = forms.TypedMultipleChoiceField(
        label="Sièges à pourvoir", coerce=int, required=False, widget=forms.CheckboxSelectMultiple
    )
    person = PersonField("Personne qui a une fiche", required=False)
    first_name = forms.CharField(label="Sinon, son prénom", max_length=80, required=False)
    last_name = forms.CharField(label="Son nom", max_length=80, required=False)
    email = forms.EmailField(label="Son e-mail", required=False, help_text="Pour recevoir les convocations.")
    organisation = forms.TypedChoiceField(label="Membre représenté", coerce=int, required=False)
    list_name = forms.CharField(label="Sa liste", max_length=100, required=False)

    def __init__(
        self,
        *args: Any,
        plan: ElectionPlan,
        post: PlannedPost,
        with_deputies: bool,
        can_add_people: bool,
        **kwargs: Any,
    ) -> None:
        super().__init__(*args, **kwargs)
        self.prefix = post.key
        self.plan = plan
        self.post = post
        self.candidates = {row.person_id: row for row in post.candidates}
        self.outgoing = {row.person.pk: row for row in plan.get_outgoing(post)}
        standing = {
            row.person_id: Nominee(row.person, row.organisation, row.deputy, row.list_name)
            for row in post.candidates
        }
        self.eligible = {row.person.pk: row for row in plan.get_eligible(post)}
        self.listed = standing | {pk: row for pk, row in self.outgoing.items() if pk not in standing}
        self.others = {pk: row for pk, row in self.eligible.items() if pk not in self.listed}
        self.organisations = {row.pk: row for row in plan.get_organisations(post)}
        self.fields["standing"].initial = " ".join(map(str, standing))
        organisation = cast(forms.ChoiceField, self.fields["organisation"])
        organisation.choices = [("", "Choisir"), *self.organisations.items()]
        self._set_seat_fields()
        self.unconfirmed_ids = self.outgoing.keys() - standing.keys() - post.withdrawn_ids
        for rank, (pk, nominee) in enumerate((self.listed | self.others).items(), start=1):
            is_ticked = pk in standing
            self.fields[f"stands_{pk}"] = forms.BooleanField(
                label=str(self.candidates.get(pk, nominee.person)), required=False, initial=is_ticked
            )
            if pk in self.unconfirmed_ids:
                self.fields[f"stands_{pk}"].widget.attrs["data-w-bulk-target"] = "item"
            if post.is_voted and pk in standing:
                continue
            if plan.has_lists:
                self._add_list_fields(nominee, rank if is_ticked else None)
            if with_deputies and pk in self.listed:
                self._add_deputy_field(nominee)
        if not plan.has_lists:
            del self.fields["list_name"]
        if not can_add_people:
            for name in NEWCOMER_FIELDS:
                del self.fields[name]

    def _set_seat_fields(self) -> None:
        post = self.post
        if post.seat.pk is None:
            del self.fields["seats"]
            if post.seat.office:
                self.fields["new_seat_count"].initial = 1
            return
        del self.fields["new_seat_count"]
        seats = cast(forms.ChoiceField, self.fields["seats"])
        seats.choices = [(place.seat.pk, describe_place(place)) for place in post.places]
        seats.initial = [seat.pk for seat in post.selected]
        seats.disabled = post.is_voted

    def _add_list_fields(self, nominee: Nominee, rank: int | None) -> None:
        pk = nominee.person.pk
        self.fields[f"list_{pk}"] = forms.CharField(
            label="Liste", max_length=100, required=False, initial=nominee.list_name
        )
        self.fields[f"rank_{pk}"] = forms.IntegerField(
            label="Rang", min_value=1, required=False, initial=rank
        )

    def _add_deputy_field(self, nominee: Nominee) -> None:
        people = {pk: row.person for pk, row in self.eligible.items() if row.person != nominee.person}
        if nominee.deputy:
            people[nominee.deputy.pk] = nominee.deputy
        self.fields[f"deputy_{nominee.person.pk}"] = forms.TypedChoiceField(
            label="Suppléant",
            choices=[("", "Aucun"), *people.items()],
            coerce=lambda value: people[int(value)],
            empty_value=None,
            required=False,
            initial=nominee.deputy.pk if nominee.deputy else "",
        )

    @property
    def is_new(self) -> bool:
        """Return whether the post has no seats yet."""
        return self.post.seat.pk is None

    @property
    def is_open(self) -> bool:
        """Return whether the post is shown unfolded."""
        return self.is_new or bool(self.post.selected) or bool(self.is_bound and self.has_changed())

    @property
    def summary(self) -> str:
        """Return the words beside the name of the post: « 3 sièges à pourvoir, 2 candidats »."""
        post = self.post
        if self.is_new:
            return ""
        if not post.selected:
            return "aucun siège à pourvoir"
        words = [f"{format_count(len(post.selected), 'siège')} à pourvoir"]
        if post.candidates:
            words.append(format_count(len(post.candidates), "candidat"))
        if self.unconfirmed_ids:
            words.append(f"{format_count(len(self.unconfirmed_ids), 'sortant')} sans candidature")
        if post.seat.for_general_practitioner:
            words.append("médecins généralistes seulement")
        if post.seat.is_officer_seat and post.seat.college:
            words.append(f"collège « {post.seat.college} »")
        return ", ".join(words)

    @property
    def short_terms(self) -> str:
        return self.plan.terms.announce(self.post.selected)

    @property
    def lacks_candidates(self) -> bool:
        return len(self.candidates) + len(self.unconfirmed_ids) < max(len(self.post.selected), 1)

    @property
    def listed_rows(self) -> list[NomineeRow]:
        return [self._get_row(nominee) for nominee in self.listed.values()]

    @property
    def other_rows(self) -> list[NomineeRow]:
        return [self._get_row(nominee) for nominee in self.others.values()]

    @property
    def other_candidate_fields(self) -> list[BoundField]:
        return [self[name] for name in OTHER_CANDIDATE_FIELDS if name in self.fields]

    def _get_row(self, nominee: Nominee) -> NomineeRow:
        pk = nominee.person.pk
        notes = [str(nominee.organisation or "")]
        if pk in self.candidates and self.candidates[pk].elected:
            notes.append("a obtenu un siège")
        elif pk in self.outgoing:
            has_withdrawn = pk in self.post.withdrawn_ids
            notes.append("ne se représente pas" if has_withdrawn else "mandat sortant")
        names = (f"list_{pk}", f"rank_{pk}", f"deputy_{pk}")
        details = [self[name] for name in names if name in self.fields]
        return NomineeRow(self[f"stands_{pk}"], " · ".join(filter(None, notes)), details)

    def clean(self) -> dict[str, Any]:
        if not self.errors:
            self._check_newcomer()
            self._check_lists()
            self._check_seats()
        return self.cleaned_data

    def _check_newcomer(self) -> None:
        data = self.cleaned_data
        if (data.get("first_name") or data.get("email")) and not data.get("last_name"):
            self.add_error("last_name", "Indiquez son nom.")
        if data.get("last_name") and data["person"]:
            self.add_error("last_name", "Choisissez une fiche ou saisissez un nom, pas les deux.")
        if data.get("last_name") and (namesake := self._find_namesake()):
            self.add_error("person", f"{namesake} a déjà une fiche : choisissez-la, et effacez le nom saisi.")
        if data.get("last_name") and self.post.seat.college_id and not data["organisation"]:
            self.add_error("organisation", "Indiquez le membre du collège que cette personne représente.")

    def _check_lists(self) -> None:
        data = self.cleaned_data
        names = [f"list_{pk}" for pk in self._get_ticked()]
        if data.get("person") or data.get("last_name"):
            names.append("list_name")
        for name in names:
            if data.get(name) == "":
                self.add_error(name, "Indiquez sa liste.")

    def _check_seats(self) -> None:
        data = self.cleaned_data
        has_one_holder = self.post.seat.office not in ("", Seat.Office.VICE_PRESIDENT)
        if has_one_holder and (data.get("new_seat_count") or 0) > 1:
            self.add_error("new_seat_count", "Cette fonction n’a qu’un siège.")
        has_seats = data.get("seats") or data.get("new_seat_count")
        is_adding = (
            self._get_ticked().keys() - self.listed.keys() or data.get("person") or data.get("last_name")
        )
        if is_adding and not has_seats and not self.errors:
            if self.is_new:
                self.add_error("new_seat_count", "Indiquez le nombre de sièges à pourvoir.")
            else:
                self.add_error("seats", "Cochez au moins un siège à pourvoir.")

    def _find_namesake(self) -> Person | None:
        """Return somebody on file, not yet a candidate, who has the typed name and works for the member."""
        data = self.cleaned_data
        people = Person.objects.filter(name_key=make_person_name_key(data["last_name"], data["first_name"]))
        if data["organisation"]:
            people = people.filter(affiliations__organisation=data["organisation"])
        return people.exclude(pk__in=self.candidates).first()

    def _get_ticked(self) -> dict[int, Nominee]:
        """Return the ticked people by ID, each with their list and deputy, in the order of their ranks."""
        data = self.cleaned_data
        ticked = {}
        for pk, nominee in (self.listed | self.others).items():
            if data.get(f"stands_{pk}"):
                was_asked = self.add_prefix(f"deputy_{pk}") in self.data
                deputy = data.get(f"deputy_{pk}") if was_asked else nominee.deputy
                ticked[pk] = replace(
                    nominee, deputy=deputy, list_name=data.get(f"list_{pk}", nominee.list_name)
                )
        return dict(sorted(ticked.items(), key=lambda pair: data.get(f"rank_{pair[0]}") or len(self.fields)))

    def get_changes(self) -> PostChanges:
        """Return what the valid form asks for."""
        data = self.cleaned_data
        shown = {int(pk) for pk in data["standing"].split() if pk.isdecimal()}
        ticked = self._get_ticked()
        ticked = {pk: row for pk, row in ticked.items() if pk in self.candidates or pk not in shown}
        added = [row for pk, row in ticked.items() if pk not in self.candidates or row != self.listed[pk]]
        kept = [pk for pk in self.candidates if pk in ticked]
        if self.plan.has_lists and (added or list(ticked) != kept):
            added = list(ticked.values())
        organisation = self.organisations.get(data["organisation"])
        list_name = data.get("list_name", "")
        if data["person"] and data["person"].pk not in {*ticked, *self.candidates}:
            added.append(Nominee(data["person"], organisation, list_name=list_name))
        newcomer = None
        if data.get("last_name"):
            newcomer = Newcomer(data["first_name"], data["last_name"], data["email"], organisation, list_name)
        return PostChanges(
            seats=[place.seat for place in self.post.places if place.seat.pk in data["seats"]],
            new_seat_count=data.get("new_seat_count") or 0,
            added=added,
            newcomer=newcomer,
            withdrawn=shown - ticked.keys(),
        )


def describe_place(place: SeatState) -> str:
    """Name a seat after its holder: « Anne Martin (jusqu’au 12 mars 2027) »."""
    mandate = get_outgoing_mandate(place)
    if place.holder:
        return f"{place.holder.person} ({place.explanation})"
    if mandate:
        return f"{mandate.person} (mandat échu {place.explanation})"
    return f"Siège vacant ({place.explanation})"
