"""Notes and letters: who reads them, and the services that add, correct and delete them."""

from datetime import UTC, date, datetime, timedelta

import pytest

from association.correspondence.models import Correspondence
from association.correspondence.notes import Letter, add_note, correct_note, delete_note
from association.correspondence.received_emails import ReceivedEmail
from association.organisations.services.deletion import check_unused
from association.people.models import Person
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.models import Attachment
from cms.mail.services import AttachmentFile
from tests.effects import record_effects
from tests.factories import OrganisationFactory, create_person

pytestmark = pytest.mark.django_db
FILE = AttachmentFile("Accord.eml", "application/octet-stream", b"Original")
NIR = "2 55 08 14 168 025 38"


@pytest.fixture
def author(create_staff_user):
    return create_staff_user(Role.TRAINING_MANAGER)


@pytest.fixture
def colleague(create_staff_user):
    return create_staff_user(Role.NEWSLETTER_MANAGER)


@pytest.fixture
def administrator(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


def build_letter(text="Bonjour", sent_at=None):
    return Letter(FILE, ReceivedEmail("Anne <a@chu.invalid>", "Accord", sent_at, text))


@pytest.mark.parametrize("create_record", [create_person, OrganisationFactory])
def test_note_is_added_once_and_read_by_colleagues_unless_confidential(
    create_record, author, colleague, administrator, create_staff_user
):
    record = create_record()
    with record_effects() as effects:
        shared, repeated = (add_note(record=record, text="Visite", user=author) for _ in range(2))
        confidential = add_note(record=record, text="Litige", is_confidential=True, user=author)

    assert shared == repeated
    assert list(record.correspondence.values_list("kind", "note", "dated_on", "author")) == [
        ("note", text, today(), author.pk) for text in ("Litige", "Visite")
    ]
    assert (effects.actions, effects.emails) == (["correspondence.add_note"] * 2, [])
    read = Correspondence.objects.visible_to
    assert list(read(author)) == list(read(administrator)) == [confidential, shared]
    assert list(read(colleague)) == [shared]
    assert not read(create_staff_user(Role.ACCOUNTANT))
    assert not Correspondence.objects.sent()


def test_author_who_can_no_longer_open_the_record_loses_their_note(create_staff_user):
    accountant = create_staff_user(Role.ACCOUNTANT)
    add_note(record=create_person(), text="Litige", is_confidential=True, user=accountant)
    assert not Correspondence.objects.visible_to(accountant)


@pytest.mark.parametrize(
    ("sent_at", "expected"),
    [
        (datetime(2024, 5, 2, 23, 30, tzinfo=UTC), date(2024, 5, 3)),
        (datetime(1970, 1, 1, tzinfo=UTC), None),
        (datetime(9999, 12, 31, 23, 59, tzinfo=UTC), None),
        (None, None),
    ],
)
def test_email_is_filed_once_at_its_own_date_with_its_original(sent_at, expected, author):
    person = create_person()
    with record_effects() as effects:
        for _ in range(2):
            add_note(record=person, letter=build_letter(sent_at=sent_at), user=author)

    letter = person.correspondence.get()
    assert (letter.kind, letter.subject, letter.received_text) == ("received", "Accord", "Bonjour")
    assert (letter.sender, letter.dated_on) == ("Anne <a@chu.invalid>", expected or today())
    assert bytes(letter.files.get().content) == b"Original"
    assert (effects.actions, effects.emails) == (["correspondence.file_letter"], [])


@pytest.mark.parametrize(
    ("arguments", "refusal"),
    [
        ({}, "vide"),
        ({"text": "Demain", "dated_on": date.max}, "futur"),
        ({"text": f"Dossier {NIR}"}, "sécurité sociale"),
        ({"letter": build_letter(f"Dossier {NIR}")}, "sécurité sociale"),
    ],
)
def test_note_is_refused(arguments, refusal, author):
    with pytest.raises(BusinessRuleError, match=refusal):
        add_note(record=create_person(), user=author, **arguments)


def test_erased_person_takes_no_note(author):
    person = create_person()
    Person.objects.update(source=Person.ERASED)
    with pytest.raises(BusinessRuleError, match="effacée"):
        add_note(record=person, text="Visite", user=author)


def test_note_is_corrected_by_its_author_or_whoever_changes_the_record(author, colleague, administrator):
    person = create_person()
    note = add_note(record=person, text="Visite", user=author)
    values = {"note": note, "text": "Appel", "dated_on": today() - timedelta(days=1)}
    with pytest.raises(BusinessRuleError, match="auteur"):
        correct_note(**values, is_confidential=False, user=colleague)

    with record_effects() as effects:
        correct_note(**values, is_confidential=False, user=author)
        for _ in range(2):
            correct_note(**values, is_confidential=True, user=administrator)

    note.refresh_from_db()
    assert (note.note, note.dated_on, note.author) == ("Appel", values["dated_on"], author)
    assert list(Correspondence.objects.visible_to(author).matching("appel")) == [note]
    assert not Correspondence.objects.visible_to(colleague)
    assert (effects.actions, effects.emails) == (["correspondence.correct_note"] * 2, [])
    assert add_note(record=person, text="Visite", user=author) != note


def test_note_and_letter_are_deleted_once_and_free_their_organisation(author, colleague, administrator):
    organisation = OrganisationFactory()
    note = add_note(record=organisation, text="Visite", user=author)
    letter = add_note(record=organisation, letter=Letter(FILE), user=author)
    with pytest.raises(BusinessRuleError, match="auteur"):
        delete_note(note=note, user=colleague)
    with pytest.raises(BusinessRuleError, match="rattachées"):
        check_unused(organisation)

    with record_effects() as effects:
        for row, user in ((note, author), (note, author), (letter, administrator)):
            delete_note(note=row, user=user)

    check_unused(organisation)
    assert not Attachment.objects.exists()
    assert effects.actions == ["correspondence.delete_note", "correspondence.delete_letter"]
    assert effects.emails == []
