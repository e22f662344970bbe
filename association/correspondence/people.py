"""The « Personnes » screens, extended with « Écrire » and the note box."""

from association.correspondence.entry_points import ListWriteView, RecordWriteView
from association.correspondence.mail_audiences import PEOPLE
from association.correspondence.note_views import NOTE_VIEWS, NoteBoxMixin
from association.people.backoffice.people import PersonInspectView, PersonViewSet
from association.people.models import Person


class WriteToPeopleView(ListWriteView):
    audience = PEOPLE


class WriteToPersonView(RecordWriteView):
    audience = PEOPLE

    @classmethod
    def is_possible(cls, record: Person) -> bool:
        return record.preferred_email is not None


class CorrespondentInspectView(NoteBoxMixin, PersonInspectView):
    pass


class CorrespondentViewSet(PersonViewSet):
    inspect_view_class = CorrespondentInspectView
    write_view_class = WriteToPeopleView
    record_write_view_class = WriteToPersonView
    extra_views = [*PersonViewSet.extra_views, *NOTE_VIEWS]
