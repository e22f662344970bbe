"""What the events of a person do to their posts, their name and their account."""

from __future__ import annotations

from datetime import date

from django.db.models import QuerySet

from association.involvements.events import Change, Outcome, Undoing
from association.involvements.outcomes import Follow
from association.people.models import Affiliation, Person, User
from association.people.moves import is_left
from association.people.services import affiliations, departures, names
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count

#: The stages of these outcomes. Posts end before the new one starts, so that it becomes the main one.
WARNING_STAGE = 1
RECORD_STAGE = 2
POST_END_STAGE = 10
POST_START_STAGE = 11
UNWATCHED_POST_COLUMNS = ("confirmed_on", "main", "practice_mode")


def describe_post(*parts: object) -> str:
    return ", ".join(str(part) for part in parts if part)


class EndPost(Outcome[Affiliation]):
    """The post ends on the day of a departure. Until then it stays open, and can still be changed."""

    code = "end"
    label = "Prend fin"
    stage = POST_END_STAGE

    def get_label(self, row: Affiliation, change: Change) -> str:
        return self.label if row.start_on < change.on else "Est supprimé, car il n’a pas commencé"

    def apply(self, row: Affiliation, change: Change, user: User | None) -> str | None:
        affiliations.leave_affiliation(affiliation=row, on=change.on, user=user)
        return row.end_on.isoformat() if row.end_on else None

    def undo(self, undoing: Undoing) -> None:
        post = undoing.row
        if post is None:
            undoing.restore_rows()
            return
        end_on = date.fromisoformat(undoing.result) if undoing.result else None
        affiliations.reopen_affiliation(
            affiliation=post, ended_on=undoing.change.on, end_on=end_on, user=undoing.user
        )


class LeavePost(EndPost):
    """A post that a move ends shows its last day as soon as the move is entered."""

    is_dated = True
    needs_confirmation = False

    def is_possible(self, row: Affiliation, change: Change) -> bool:
        return is_left(row, change)

    def spares_later_row(self, row: Affiliation, change: Change) -> bool:
        """A post that was added for after the move is a return, or a few hours kept there."""
        return row.start_on >= change.on


class TransferPost(Outcome[Affiliation]):
    """The posts at a site of the absorbed organisation follow that site, and are left alone."""

    code = "transfer"
    label = "Continue dans l’organisation qui l’absorbe"
    is_dated = True
    stage = POST_END_STAGE
    unwatched = UNWATCHED_POST_COLUMNS

    def is_possible(self, row: Affiliation, change: Change) -> bool:
        return bool(row.organisation_id == change.record.pk)

    def get_details(self, row: Affiliation, change: Change) -> list[str]:
        return ["La direction de l’organisation qui l’absorbe ne change pas."] if row.is_director else []

    def get_watched_rows(self, row: Affiliation, change: Change) -> list[QuerySet]:
        return [Affiliation.objects.filter(person=row.person_id).order_by("main")]

    def apply(self, row: Affiliation, change: Change, user: User | None) -> None:
        affiliations.transfer_affiliation(
            affiliation=row, into=change.new_organisation, on=change.on, user=user
        )


class PostAction(Outcome[Person]):
    is_dated = True
    stage = POST_START_STAGE
    unwatched = UNWATCHED_POST_COLUMNS

    def get_watched_rows(self, row: Person, change: Change) -> list[QuerySet]:
        # Only one post may be the main one, so the one that was is restored last.
        return [Affiliation.objects.filter(person=row).order_by("main")]


class StartPost(PostAction):
    code = "start_post"
    label = "Le nouveau poste commence"

    def is_possible(self, row: Person, change: Change) -> bool:
        return change.new_organisation is not None

    def get_label(self, row: Person, change: Change) -> str:
        details = change.details
        post = describe_post(details.get("function"), details.get("service"), change.new_organisation)
        return f"Nouveau poste : {post}"

    def apply(self, row: Person, change: Change, user: User | None) -> None:
        affiliations.take_up_post(
            person=row,
            organisation=change.new_organisation,
            on=change.on,
            function=change.details.get("function", ""),
            service=change.details.get("service", ""),
            main=not change.details.get("former_ids"),
            user=user,
        )


class ChangeFunction(PostAction):
    code = "change_function"
    label = "La fonction change"

    def get_label(self, row: Person, change: Change) -> str:
        return f"Nouvelle fonction : {describe_post(*self.get_values(change).values())}"

    def get_details(self, row: Person, change: Change) -> list[str]:
        post = self.get_post(row, change)
        return [f"Le poste « {post} » reste dans l’historique."] if post and post.start_on < change.on else []

    def apply(self, row: Person, change: Change, user: User | None) -> None:
        post = self.get_post(row, change)
        if post is None:
            raise BusinessRuleError("Ce poste n’existe plus.")
        affiliations.change_affiliation(affiliation=post, on=change.on, user=user, **self.get_values(change))

    def get_post(self, person: Person, change: Change) -> Affiliation | None:
        return Affiliation.objects.filter(person=person, pk=change.details["post"]).first()

    def get_values(self, change: Change) -> dict[str, str]:
        """Return what changes. An empty value leaves the former one."""
        return {name: change.details[name] for name in ("function", "service") if change.details.get(name)}


class FollowFunction(Follow):
    def is_possible(self, row: Affiliation, change: Change) -> bool:
        return bool(row.pk == change.details.get("post"))


class Rename(Outcome[Person]):
    code = "rename"
    label = "Le nom change"
    stage = RECORD_STAGE
    unwatched = ("search_text", "name_key")

    def get_label(self, row: Person, change: Change) -> str:
        current = {name: getattr(row, name) for name in names.NAME_FIELDS}
        return f"Nouveau nom : {Person(**current | self.get_values(change)).formal_name}"

    def get_details(self, row: Person, change: Change) -> list[str]:
        return ["Les documents déjà émis gardent l’ancien nom."]

    def apply(self, row: Person, change: Change, user: User | None) -> None:
        names.rename_person(person=row, user=user, **self.get_values(change))

    def undo(self, undoing: Undoing) -> None:
        for person in undoing.restore_rows():
            names.spread_name(person)

    def get_values(self, change: Change) -> dict[str, str]:
        return {name: change.details[name] for name in names.NAME_FIELDS if name in change.details}


class WarnVoter(Outcome[Person]):
    """Somebody who loses a vote is told once, because staff could now give it to anybody."""

    code = "warn_voter"
    label = "Un avis de fin de fonctions part à son adresse"
    is_dated = True
    stage = WARNING_STAGE

    def is_possible(self, row: Person, change: Change) -> bool:
        return bool(row.preferred_email and departures.describe_votes(change))

    def get_details(self, row: Person, change: Change) -> list[str]:
        return [
            "Il ne donne pas le motif. Il permet de signaler une erreur avant qu’un autre vote à sa place."
        ]

    def get_told(self, row: Person, change: Change) -> list[Person]:
        return [row]

    def get_watched_rows(self, row: Person, change: Change) -> list[QuerySet]:
        return []

    def apply(self, row: Person, change: Change, user: User | None) -> None:
        departures.notify_of_lost_votes(change)


class Depart(Outcome[Person]):
    """This comes before the other outcomes, so that they find no address to write to."""

    code = departures.DEPARTURE_ACTION
    label = "Ne participe plus au réseau, et ne reçoit plus ses e-mails"
    stage = RECORD_STAGE

    def __init__(self, reason: Person.DepartureReason) -> None:
        self.reason = reason

    def is_possible(self, row: Person, change: Change) -> bool:
        """Return False on the day of a retirement that a death has forestalled."""
        return row.departure_reason not in (self.reason, Person.DepartureReason.DIED)

    def get_details(self, row: Person, change: Change) -> list[str]:
        details = []
        if count := departures.get_queued_messages(row).count():
            details.append(f"Envoi annulé : {format_count(count, 'e-mail')} en attente.")
        if row.user_id and self.reason == Person.DepartureReason.LEFT:
            details.append("Son compte reste ouvert, avec ses certificats.")
        return details

    def apply(self, row: Person, change: Change, user: User | None) -> dict[str, str | None]:
        address = row.preferred_email or departures.get_email_before_departure(row)
        departures.mark_as_departed(person=row, reason=self.reason, on=change.on, user=user)
        return {"address": address}

    def undo(self, undoing: Undoing) -> None:
        departed_on = undoing.row.departed_on
        # After a merge of two departed records, undoing the first event has already brought the person back.
        if departed_on is None:
            return
        address = (undoing.result or {}).get("address")
        for person in undoing.restore_rows():
            departures.confirm_return(
                person=person, departed_on=departed_on, address=address, user=undoing.user
            )


class CloseAccount(Outcome[Person]):
    code = "close_account"
    label = "Son compte est fermé"
    stage = RECORD_STAGE

    def is_possible(self, row: Person, change: Change) -> bool:
        return row.user is not None and row.user.is_active

    def get_watched_rows(self, row: Person, change: Change) -> list[QuerySet]:
        return []

    def apply(self, row: Person, change: Change, user: User | None) -> int | None:
        departures.close_account(person=row, user=user)
        return row.user_id

    def undo(self, undoing: Undoing) -> None:
        if undoing.row.user_id == undoing.result:
            departures.reopen_account(person=undoing.row, user=undoing.user)
