"""The messages of a lead to a group. The audit entry of each says which group, and who had no address."""

from dataclasses import dataclass, field

from association.correspondence.models import Correspondence
from association.correspondence.rules import clean_body
from association.correspondence.services import Draft, send_message
from association.groups.models import WorkingGroup
from association.people.models import Person, User
from cms.core.models import AuditEntry
from cms.mail.models import Attachment, Message, State, get_reference

MAX_SENT_ITEMS = 10


@dataclass
class SentItem:
    """A message, with the names of its files and of those whom it did not reach."""

    message: Correspondence
    file_names: list[str] = field(default_factory=list)
    unreached: list[str] = field(default_factory=list)

    @property
    def body(self) -> str:
        return clean_body(self.message.body)


def send_to_group(*, group: WorkingGroup, draft: Draft, user: User) -> Correspondence:
    """Send a message so that `get_sent_items()` finds it."""
    addressees = draft.audience.get_addressees(draft.keys, draft.roles)
    unreachable = [row.person.pk for row in addressees if row.person and row.obstacle]
    return send_message(draft=draft, user=user, audit_data={"group": group.pk, "unreachable": unreachable})


def get_sent_items(group: WorkingGroup, user: User) -> list[SentItem]:
    """Return the latest messages of a user to a group, in a constant number of queries."""
    entries = AuditEntry.objects.filter(action="correspondence.send", user=user, data__group=group.pk)
    latest = entries.order_by("-pk")[:MAX_SENT_ITEMS]
    unreachable = {int(entry.object_id): entry.data["unreachable"] for entry in latest}
    messages = Correspondence.objects.filter(pk__in=list(unreachable), author=user)
    items = {get_reference(message): SentItem(message) for message in messages}
    for file in Attachment.objects.filter(related_record__in=list(items)).defer("content"):
        items[file.related_record].file_names.append(file.name)

    failed = Message.objects.filter(
        related_record__in=list(items), state__in=[State.REJECTED, State.CANCELLED]
    )
    for reference, person_id, address in failed.values_list("related_record", "recipient_id", "address"):
        item = items[reference]
        if person_id:
            unreachable[item.message.pk].append(person_id)
        elif address in item.message.copies:
            item.unreached.append(address)
    people = Person.objects.in_bulk([key for keys in unreachable.values() for key in keys])
    for item in items.values():
        item.unreached += [people[key].formal_name for key in unreachable[item.message.pk] if key in people]
    return list(items.values())
