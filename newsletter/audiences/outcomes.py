"""What the events of a person do to their subscriptions, and to the contacts who are that person."""

from django.db.models import Q, QuerySet

from association.involvements.events import Change, Outcome
from association.involvements.outcomes import FieldOutcome, Keep
from association.organisations.models import Organisation
from association.people.models import Person, User
from association.records.names import normalize_for_search
from cms.core import audit
from cms.core.cleaners import canonical_email
from newsletter.audiences.models import Contact, SubscriptionPreference
from newsletter.audiences.services.preferences import record_preference
from newsletter.issues.models import Newsletter

#: A contact changes after the person's address, whose removal gives the contact's choices to the person.
CONTACT_STAGE = 90


def record_opt_out(subscriber: Person | Contact, newsletter: Newsletter | None, user: User | None) -> None:
    record_preference(
        subscriber=subscriber,
        newsletter=newsletter,
        is_subscribed=False,
        source=SubscriptionPreference.Source.STAFF,
        user=user,
        address="",  # A colleague or a successor may use the same mailbox.
    )


def get_preferences(person: Person) -> list[QuerySet]:
    contacts = Contact.objects.get_ids_owned_by(person)
    return [SubscriptionPreference.objects.filter(Q(person=person) | Q(contact__in=contacts))]


class StopNewsletters(Outcome[Person]):
    """An action of every departure, since lists and crisis alerts reach people who never subscribed."""

    code = "stop_newsletters"
    label = "Ne reçoit plus aucune newsletter, même en cours d’envoi"

    def get_watched_rows(self, row: Person, change: Change) -> list[QuerySet]:
        return get_preferences(change.record)

    def apply(self, row: Person, change: Change, user: User | None) -> None:
        record_opt_out(row, None, user)


def may_depend_on_employer(subscription: SubscriptionPreference, move: Change) -> bool:
    """Return whether staff granted a subscription, perhaps for the post that is left."""
    return bool(move.left_ids and subscription.newsletter and subscription.newsletter.is_closed)


class KeepSubscription(Keep):
    def is_possible(self, row: SubscriptionPreference, change: Change) -> bool:
        return may_depend_on_employer(row, change)


class EndSubscription(Outcome[SubscriptionPreference]):
    code = "end"
    label = "Prend fin"
    permission = "audiences.add_subscriptionpreference"

    def is_possible(self, row: SubscriptionPreference, change: Change) -> bool:
        return may_depend_on_employer(row, change)

    def get_watched_rows(self, row: SubscriptionPreference, change: Change) -> list[QuerySet]:
        return get_preferences(change.record)

    def apply(self, row: SubscriptionPreference, change: Change, user: User | None) -> None:
        record_opt_out(change.record, row.newsletter, user)


class ChangeContactEmployer(FieldOutcome):
    """A contact gives its organisation as free text, which follows only if it names the employer left."""

    code = "employer"
    label = "Son organisation est mise à jour"
    needs_confirmation = False

    def is_possible(self, row: Contact, change: Change) -> bool:
        names = Organisation.objects.filter(pk__in=change.left_ids).values_list("name", "display_name")
        former_names = {normalize_for_search(name) for pair in names for name in pair if name}
        return normalize_for_search(row.organisation) in former_names

    def get_value(self, change: Change) -> str:
        return str(change.new_organisation or "")[: Contact._meta.get_field("organisation").max_length]

    def write(self, row: Contact, value: str, user: User | None) -> None:
        super().write(row, value, user)
        row.save(update_fields=["search_text"])


class ContactAddressOutcome(Outcome[Contact]):
    """Left as it is, a contact would go on receiving newsletters in the mailbox that the person has lost."""

    stage = CONTACT_STAGE

    def is_lost(self, row: Contact, change: Change) -> bool:
        return row.address == canonical_email(change.details.get("former") or "")

    def get_address(self, change: Change) -> str:
        return canonical_email(change.details["address"])

    def is_taken(self, change: Change) -> bool:
        return Contact.objects.filter(address=self.get_address(change)).exists()


class ChangeContactAddress(ContactAddressOutcome):
    code = "readdress"
    label = "Prend la nouvelle adresse"

    def is_possible(self, row: Contact, change: Change) -> bool:
        return self.is_lost(row, change) and not self.is_taken(change)

    def apply(self, row: Contact, change: Change, user: User | None) -> None:
        changes = {"address": [row.address, self.get_address(change)]}
        row.address = self.get_address(change)
        row.save()
        audit.record(row, "wagtail.edit", user=user, changes=changes)


class SilenceContact(ContactAddressOutcome):
    code = "silence"
    label = "Ne reçoit plus de newsletter : un autre contact a déjà la nouvelle adresse"

    def is_possible(self, row: Contact, change: Change) -> bool:
        return self.is_lost(row, change) and self.is_taken(change)

    def get_watched_rows(self, row: Contact, change: Change) -> list[QuerySet]:
        return [SubscriptionPreference.objects.filter(contact=row)]

    def apply(self, row: Contact, change: Change, user: User | None) -> None:
        # While the person still has the address, the opt-out would be recorded for them.
        if row.get_owner() is None:
            record_opt_out(row, None, user)
