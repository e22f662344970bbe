"""The personal link that opens one file of a group, for a member who has no account."""

from collections.abc import Iterable
from datetime import timedelta

from django.db.models import QuerySet

from association.groups.models import GroupDocument, GroupMeeting, WorkingGroup
from association.people.models import Person
from cms.links.tokens import PersonalLink


class GroupFileLink(PersonalLink[WorkingGroup]):
    """The link to a document, or to the latest minutes of a meeting.

    It ends when the person leaves the group, the group closes or the document is removed.
    """

    purpose = "groups.file"
    url_name = "group_file"
    may_be_quoted = True
    max_age = timedelta(days=365)

    def __init__(
        self,
        target: WorkingGroup,
        recipient: Person | None = None,
        record: GroupDocument | GroupMeeting | None = None,
    ) -> None:
        super().__init__(target, recipient)
        self.record = record

    @classmethod
    def get_queryset(cls) -> QuerySet[WorkingGroup]:
        return WorkingGroup.objects.running()

    def get_allowed_recipients(self) -> Iterable[Person]:
        return [
            role.person for role in self.target.roles.active().excluding_guests().select_related("person")
        ]

    def get_data(self) -> object:
        if self.record is None:
            return None
        is_minutes = isinstance(self.record, GroupMeeting)
        return [is_minutes, self.record.pk]

    def is_valid(self) -> bool:
        is_minutes, pk = self.data
        records = (
            self.target.meetings.exclude(minutes_version=0) if is_minutes else self.target.documents.all()
        )
        self.record = records.filter(pk=pk).first()
        return self.record is not None
