"""The notes, messages and e-mails of a record, in its thread and in the search."""

from datetime import date

import pytest
from django.contrib.contenttypes.models import ContentType

from association.correspondence.mail_audiences import PEOPLE
from association.correspondence.notes import Letter, add_note, correct_note
from association.correspondence.received_emails import ReceivedEmail
from association.correspondence.search_source import CorrespondenceSource
from association.involvements.registry import Topic
from association.involvements.story import Story
from cms.backoffice.roles import Role
from cms.mail.models import Message, State
from cms.mail.services import AttachmentFile
from tests.association.correspondence.helpers import send
from tests.factories import OrganisationFactory, UserFactory, create_person

pytestmark = pytest.mark.django_db
LETTER = Letter(
    AttachmentFile("a.eml", "application/octet-stream", b"a"),
    ReceivedEmail("Anne <a@chu.invalid>", "Salle <libre>", None, "L’amphithéâtre est réservé."),
)


@pytest.fixture
def administrator(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


@pytest.fixture
def colleague(create_staff_user):
    return create_staff_user(Role.NEWSLETTER_MANAGER)


def read(record, user, code):
    story = Story(record, user)
    return [entry.sentence for entry in story.get_entries(e for e in story.get_events() if e.code == code)]


def search(user, text):
    source = CorrespondenceSource("notes", "", "", 0, user)
    return source.get_results(source.search(text), text, 5)


def test_notes_come_newest_first_with_the_actions_that_the_reader_may_take(administrator, colleague):
    hospital = OrganisationFactory()
    site = OrganisationFactory(parent=hospital, kind="site")
    add_note(record=hospital, text="Visite", user=colleague)
    add_note(record=hospital, text="Litige", is_confidential=True, user=administrator)
    add_note(record=site, text="Appel", user=administrator)

    notes = read(hospital, administrator, "note")
    assert [note.details for note in notes] == [["Appel"], ["Litige"], ["Visite"]]
    assert [bool(note.status) for note in notes] == [False, True, False]
    assert str(site) in notes[0].text
    actions = [(note.details, len(note.actions)) for note in read(hospital, colleague, "note")]
    assert actions == [(["Appel"], 0), (["Visite"], 2)]


def test_log_does_not_tell_of_a_confidential_note(administrator, create_staff_user):
    hospital = OrganisationFactory()
    add_note(record=hospital, text="Litige", is_confidential=True, user=administrator)

    assert Story(hospital, administrator).count_by_topic() == {Topic.NOTES: 1, Topic.CHANGES: 1}
    assert Story(hospital, create_staff_user(Role.DIRECTORY_MANAGER)).count_by_topic() == {}


def test_former_note_for_a_coming_day_is_held_and_can_be_corrected(administrator):
    hospital = OrganisationFactory()
    add_note(record=hospital, text="Visite", user=administrator)
    note = add_note(record=hospital, text="Rappel", user=administrator)
    day = date(2099, 1, 2)
    hospital.correspondence.filter(pk=note.pk).update(dated_on=day)

    correct_note(note=note, text="Rappeler", dated_on=day, is_confidential=False, user=administrator)

    holdings = Story(hospital, administrator).get_holdings()
    (held,) = next(holding.sentences for holding in holdings if holding.involvement.code == "note")
    assert held.details == ["Pour le 2 janvier 2099", "Rappeler"]


def test_received_email_shows_its_sender_subject_text_and_original(administrator, colleague):
    person = create_person()
    add_note(record=person, letter=LETTER, user=administrator)

    (email,) = read(person, colleague, "message")
    assert "Salle &lt;libre&gt;" in email.text
    assert LETTER.email.sender in email.details[0]
    assert email.details[-1] == LETTER.email.text
    assert [action.label for action in email.actions] == ["Original"]


def test_email_of_a_shown_message_has_no_entry_unless_it_failed(administrator):
    person = create_person(email="anne@chu.invalid")
    send(PEOPLE, [person], administrator)
    assert [message.details for message in read(person, administrator, "message")] == [["Venez."]]
    assert read(person, administrator, "email") == []

    Message.objects.update(state=State.REJECTED)
    assert "Non distribué" in read(person, administrator, "email")[0].status


def test_outbox_shows_subjects_and_matches_addresses_only_with_its_permission(administrator, colleague):
    person = create_person(email="anne@chu.invalid")
    hospital = OrganisationFactory()
    for rank, record in enumerate((person, hospital, None)):
        Message.objects.create(
            kind="outbox.other",
            subject="Secret",
            address="direction@chu.invalid" if record else "anne@chu.invalid",
            message_id=rank,
            recipient_type=record and ContentType.objects.get_for_model(record),
            recipient_id=record and record.pk,
        )

    assert ["Secret" in email.text for email in read(person, colleague, "email")] == [False]
    superuser = UserFactory(is_superuser=True)
    assert ["Secret" in email.text for email in read(person, superuser, "email")] == [True, True]
    assert read(hospital, colleague, "email") == []
    assert ["direction@" in email.text for email in read(hospital, administrator, "email")] == [True]


def test_search_finds_the_words_that_the_user_may_read(administrator, colleague, create_staff_user):
    person = create_person(email="anne@chu.invalid")
    letter = add_note(record=person, letter=LETTER, user=administrator)
    text = f"{'Début. ' * 40}Amphithéâtre refusé."
    add_note(record=OrganisationFactory(), text=text, is_confidential=True, user=administrator)
    send(PEOPLE, [person], administrator)

    note, email = search(administrator, "AMPHITHEATRE")
    assert note.details[-1].startswith("… Début.")
    assert note.details[-1].endswith("Amphithéâtre refusé.")
    assert (email.url, str(person) in email.title) == (letter.get_backoffice_url(), True)
    assert search(colleague, "amphi") == search(administrator, "amphi reserve") == [email]
    assert search(create_staff_user(Role.ACCOUNTANT), "amphi") == []
    assert len(search(administrator, "venez")) == 1
    person.correspondence.clear()
    assert search(administrator, "venez") == []
