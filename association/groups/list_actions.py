"""The actions of the lists on groups: add people to one, remove them from it, or move them to another."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from django import forms
from django.db.models import QuerySet

from association.groups.models import GroupRole, WorkingGroup
from association.groups.services import rosters
from association.groups.services.roles import roles
from association.people.models import Person, PersonEmail
from cms.backoffice.fields import DatePickerField
from cms.backoffice.list_actions.registry import NO_EMAIL, ListAction, Target, Undo, register
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.core.french import format_count, french_date

Role = GroupRole.Role

LISTS = ("person", "grouprole")
NO_ADDRESS_NOTE = "N’a pas d’adresse e-mail."
FIRST_DAY_OUT_HELP = "Premier jour hors du groupe."


class GroupField(forms.ModelChoiceField):
    def __init__(self, label: str) -> None:
        super().__init__(label=label, queryset=WorkingGroup.objects.none())


class GroupsForm(forms.Form):
    """A form whose group fields offer the groups that are not closed."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for field in self.fields.values():
            if isinstance(field, GroupField):
                field.queryset = WorkingGroup.objects.running().prefetch_related("periods")


class AddForm(GroupsForm):
    destination = GroupField("Groupe")
    role = forms.ChoiceField(label="Rôle", choices=Role, initial=Role.MEMBER, widget=forms.RadioSelect)
    on = DatePickerField("À partir du", initial=today)


class RemoveForm(GroupsForm):
    source = GroupField("Groupe")
    on = DatePickerField("À partir du", initial=today, help_text=FIRST_DAY_OUT_HELP)


class MoveForm(GroupsForm):
    source = GroupField("Groupe quitté")
    destination = GroupField("Nouveau groupe")
    on = DatePickerField("À partir du", initial=today, help_text="Premier jour dans le nouveau groupe.")

    def clean(self) -> None:
        source = self.cleaned_data.get("source")
        if source and source == self.cleaned_data.get("destination"):
            self.add_error("destination", "Choisissez un autre groupe que le groupe quitté.")


class GroupAction(ListAction):
    """An action on the people of a list, whose rows are people or roles."""

    icon = "group"

    def get_form(self, **kwargs: Any) -> forms.Form:
        form = super().get_form(**kwargs)
        form.initial.setdefault("source", self.get_listed_group())
        return form

    def get_listed_group(self) -> str | None:
        """Return the key of the group whose people the list shows, if it asks for a single one."""
        if self.model is GroupRole:
            keys = self.index.parameters.getlist("group")
        else:
            conditions = self.index.question.iter_conditions()
            asked = [part for part in conditions if part.code == "group" and not part.is_negated]
            keys = [key for part in asked for key in part.values.get("group", ())]
        return keys[0] if len(keys) == 1 else None

    def get_people(self, rows: QuerySet) -> QuerySet[Person]:
        return Person.objects.filter(pk__in=rows.values("person")) if self.model is GroupRole else rows

    def load_roles(self, field_name: str) -> dict[int, list[GroupRole]]:
        """Return, by person, the roles in the group of a field that have not ended on the chosen day."""
        by_person = defaultdict(list)
        for row in rosters.get_remaining_roles(self.data[field_name], self.data["on"]):
            by_person[row.person_id].append(row)
        return by_person

    def describe_arrival(self, role: str) -> str:
        """Return the sentence about the e-mails that new holders of a role receive."""
        if role == Role.GUEST:
            return NO_EMAIL
        invitations = "les convocations aux réunions à venir du groupe"
        if roles.is_announced(GroupRole(role=role, start_on=self.data["on"])):
            return f"Chaque personne reçoit un e-mail qui annonce son arrivée, et {invitations}."
        return f"Leur arrivée n’est pas annoncée, mais elles reçoivent par e-mail {invitations}."

    def describe_departure(self) -> str:
        source = self.data["source"]
        if not source.meetings.awaited().exists():
            return ""
        return f"Les convocations aux réunions suivantes de « {source} » sont annulées par e-mail."

    def warn_if_no_lead_remains(self, targets: Sequence[Target]) -> list[str]:
        source = self.data["source"]
        leads = set(
            source.roles.active(self.data["on"]).filter(role=Role.LEAD).values_list("person", flat=True)
        )
        if leads and leads <= {target.get_key() for target in targets}:
            return [f"Le groupe « {source} » reste sans animateur."]
        return []


@register(*LISTS)
class AddToGroup(GroupAction):
    slug = "ajouter-au-groupe"
    label = "Ajouter à un groupe"
    button_label = "Ajouter au groupe"
    order = 30
    permissions = ("groups.view_grouprole", "groups.add_grouprole")
    form_class = AddForm

    def get_targets(self, rows: QuerySet) -> Iterator[Target]:
        people = self.get_people(rows)
        held = self.load_roles("destination")
        emails = PersonEmail.objects.filter(person__in=people.values("pk"))
        with_address = set(emails.values_list("person", flat=True))
        data = self.data
        for person in people:
            row = GroupRole(group=data["destination"], person=person, role=data["role"], start_on=data["on"])
            refusal = get_refusal(rosters.check_can_join, row, held[person.pk])
            yield Target(person, refusal, note="" if person.pk in with_address else NO_ADDRESS_NOTE)

    def get_consequences(self, targets: Sequence[Target]) -> list[str]:
        role = Role(self.data["role"])
        sentences = [
            f"Le groupe « {self.data['destination']} » accueille {format_count(len(targets), 'personne')} "
            f"à partir du {french_date(self.data['on'])}, avec le rôle « {role.label} »."
        ]
        if role != Role.GUEST:
            sentences.append("Ce rôle donne accès à l’espace du groupe : réunions, documents et actions.")
        return sentences

    def describe_emails(self, targets: Sequence[Target]) -> str:
        return self.describe_arrival(self.data["role"])

    def perform(self, key: int) -> None:
        rosters.add_to_group(
            person=Person.objects.get(pk=key),
            group=self.data["destination"],
            role=self.data["role"],
            on=self.data["on"],
            user=self.user,
        )

    def get_undo(self) -> Undo:
        return Undo(RemoveFromGroup.slug, {"source": self.data["destination"].pk}, list_name="person")


@register(*LISTS)
class RemoveFromGroup(GroupAction):
    slug = "retirer-du-groupe"
    label = "Retirer d’un groupe"
    button_label = "Retirer du groupe"
    order = 31
    is_destructive = True
    permissions = ("groups.view_grouprole", "groups.change_grouprole")
    form_class = RemoveForm

    def get_targets(self, rows: QuerySet) -> Iterator[Target]:
        held = self.load_roles("source")
        for person in self.get_people(rows):
            refusal = get_refusal(
                rosters.check_can_leave, self.data["source"], held[person.pk], self.data["on"]
            )
            yield Target(person, refusal, note=describe_roles("Rôle terminé", held[person.pk]))

    def get_consequences(self, targets: Sequence[Target]) -> list[str]:
        return [
            f"Le groupe « {self.data['source']} » perd {format_count(len(targets), 'personne')} à partir du "
            f"{french_date(self.data['on'])}. L’accès à son espace et à ses comptes rendus cesse ce jour-là.",
            "Les rôles restent dans l’historique du groupe, sauf ceux qui n’auront pas duré un jour.",
            *self.warn_if_no_lead_remains(targets),
        ]

    def describe_emails(self, targets: Sequence[Target]) -> str:
        return self.describe_departure() or NO_EMAIL

    def perform(self, key: int) -> None:
        person = Person.objects.get(pk=key)
        rosters.remove_from_group(
            person=person, group=self.data["source"], on=self.data["on"], user=self.user
        )

    def get_undo(self) -> Undo:
        initial = {"destination": self.data["source"].pk, "on": self.data["on"].isoformat()}
        return Undo(AddToGroup.slug, initial, list_name="person")


@register(*LISTS)
class MoveToGroup(GroupAction):
    slug = "changer-de-groupe"
    label = "Déplacer vers un autre groupe"
    button_label = "Déplacer"
    order = 32
    permissions = ("groups.view_grouprole", "groups.add_grouprole", "groups.change_grouprole")
    form_class = MoveForm

    def get_targets(self, rows: QuerySet) -> Iterator[Target]:
        source = self.data["source"]
        destination = self.data["destination"]
        on = self.data["on"]
        held = self.load_roles("source")
        held_there = self.load_roles("destination")
        for person in self.get_people(rows):
            own = held[person.pk]
            refusal = get_refusal(rosters.check_can_move, source, own, destination, held_there[person.pk], on)
            note = describe_roles("Nouveau rôle", rosters.build_moved_roles(own, destination, on))
            if any(row.role == Role.LEAD for row in own):
                note += " Animait le groupe quitté."
            yield Target(person, refusal, note=note)

    def get_consequences(self, targets: Sequence[Target]) -> list[str]:
        return [
            f"À partir du {french_date(self.data['on'])}, « {self.data['destination']} » accueille "
            f"{format_count(len(targets), 'personne')} du groupe « {self.data['source']} ».",
            "Chaque personne garde son rôle, sa date de fin et l’organisation qu’elle représente. "
            "Un animateur devient simple membre, et le reste si vous revenez en arrière.",
            *self.warn_if_no_lead_remains(targets),
        ]

    def describe_emails(self, targets: Sequence[Target]) -> str:
        arrival = f"{self.describe_arrival(Role.MEMBER)} Les invités ne reçoivent rien."
        return f"{arrival} {self.describe_departure()}".strip()

    def perform(self, key: int) -> None:
        rosters.move_to_group(person=Person.objects.get(pk=key), user=self.user, **self.data)

    def get_undo(self) -> Undo:
        initial = {
            "source": self.data["destination"].pk,
            "destination": self.data["source"].pk,
            "on": max(self.data["on"], today()).isoformat(),
        }
        return Undo(self.slug, initial, list_name="person")


def describe_roles(heading: str, rows: Sequence[GroupRole]) -> str:
    labels = dict.fromkeys(Role(row.role).label.lower() for row in rows)
    return f"{heading} : {', '.join(labels)}."
