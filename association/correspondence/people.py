"""The « Personnes » screens, extended with « Écrire » and the letters received."""

from association.correspondence.entry_points import ListWriteView, RecordWriteView
from association.correspondence.letter_views import LETTER_VIEWS
from association.correspondence.mail_audiences import PEOPLE
from association.people.backoffice.people import PersonViewSet
from association.people.models import Person


class WriteToPeopleView(ListWriteView):
    audience = PEOPLE


class WriteToPersonView(RecordWriteView):
    audience = PEOPLE

    @classmethod
    def is_possible(cls, record: Person) -> bool:
        return record.preferred_email is not None


class CorrespondentViewSet(PersonViewSet):
    write_view_class = WriteToPeopleView
    record_write_view_class = WriteToPersonView
    extra_views = LETTER_VIEWS
