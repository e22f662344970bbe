"""Letters and labels follow the list, and only a letter that was confirmed leaves a trace."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from django.utils.datastructures import MultiValueDict
from pypdf import PdfReader

from association.correspondence import notes
from association.correspondence.models import Correspondence
from association.correspondence.printed_letters import record_printed_letter
from association.membership.postal import list_actions
from association.membership.postal.forms import LabelsForm
from association.organisations.models import Organisation
from association.people.models import Person
from cms.backoffice.list_actions import runs
from cms.backoffice.list_actions.registry import ActionFile
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role
from cms.backoffice.saved_lists.opening import open_list
from cms.core.errors import BusinessRuleError
from tests.cms.backoffice.list_actions.helpers import run_action, run_queued_tasks
from tests.effects import record_effects
from tests.factories import OrganisationFactory, PersonFactory, create_affiliation, create_representative

LETTER = {"subject": "Vœux", "body": "Bonne année.", "signer_name": "Paul Roy"}


def build_action(action_class, list_name, user, data):
    action = action_class(open_list(SavedList(list_name=list_name, parameters={}), user))
    form = action.get_form(data=MultiValueDict({name: [value] for name, value in data.items()}))
    assert form.is_valid(), form.errors
    action.data = form.cleaned_data
    return action


def read(file):
    return " ".join(page.extract_text() for page in PdfReader(BytesIO(file.content)).pages)


def test_letter_is_noted_on_the_records_once_it_is_made(create_staff_user, monkeypatch, empty_storages):
    monkeypatch.setattr(runs, "MAX_INLINE_LINES", 0)
    clinic = OrganisationFactory(street="2 rue Haute")
    holder = create_representative(organisation=clinic).person
    OrganisationFactory()
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    action = build_action(list_actions.PrintLetters, "organisation", user, LETTER)
    targets = action.get_targets(Organisation.objects.order_by("pk"))
    assert [bool(target.refusal) for target in targets] == [False, True]
    assert (len(action.get_sample_images()), Correspondence.objects.count()) == (1, 0)
    run = run_action(user, "organisation", "courriers", LETTER, {"question": ["[]"]})
    assert run.status_label == "En cours"
    run_queued_tasks()
    run.refresh_from_db()
    assert holder.last_name in read(ActionFile(run.file_name, run.file.read()))
    run.file.close()
    letter = clinic.correspondence.get()
    assert (letter.kind, letter.people.get()) == ("printed", holder)
    assert letter.plain_text == "Bonne année.\n\nPaul Roy"


def test_trace_is_stored_once_for_its_readers_and_can_be_deleted(create_staff_user):
    person = PersonFactory()
    author = create_staff_user(Role.TRAINING_MANAGER)
    with record_effects() as effects:
        for _ in range(2):
            letter = record_printed_letter(subject="Vœux", text="<b>", person_ids=[person.pk], user=author)
    assert (effects.actions, effects.emails) == (["correspondence.print"], [])
    assert person.correspondence.get().body == "<p>&lt;b&gt;</p>"
    users = [author, *map(create_staff_user, [Role.MEMBERSHIP_ADMINISTRATOR, Role.NEWSLETTER_MANAGER])]
    assert [Correspondence.objects.visible_to(user).exists() for user in users] == [True, True, False]
    with record_effects() as effects:
        notes.delete_note(note=letter, user=author)
    assert (effects.actions, person.correspondence.count()) == (["correspondence.delete_printed"], 0)


def test_labels_keep_the_order_of_the_list_and_refuse_a_record_that_changed(create_staff_user):
    clinic = OrganisationFactory(street="2 rue Haute")
    people = [create_affiliation(PersonFactory(last_name=name), clinic).person for name in ("Abel", "Zola")]
    data = {"sheet": "L7159", "first_position": "24"}
    action = build_action(list_actions.PrintLabels, "person", create_staff_user(Role.TRAINING_MANAGER), data)
    text = read(action.build_file([people[1].pk, people[0].pk]))
    assert text.index("Zola") < text.index("Abel")
    assert not Correspondence.objects.exists()
    people[0].affiliations.all().delete()
    with pytest.raises(BusinessRuleError, match="ont changé"):
        action.build_file([person.pk for person in people])
    assert "first_position" in LabelsForm(data | {"sheet": "L7160"}).errors


@pytest.mark.parametrize("limit", ["MAX_ROWS", "MAX_PAGES"])
def test_too_many_letters_are_refused_at_the_preview(create_staff_user, monkeypatch, limit):
    create_affiliation(organisation=OrganisationFactory(street="2 rue Haute"))
    monkeypatch.setattr(list_actions, limit, 0)
    action = build_action(
        list_actions.PrintLetters, "person", create_staff_user(Role.TRAINING_MANAGER), LETTER
    )
    with pytest.raises(BusinessRuleError, match="en plusieurs fois"):
        action.get_targets(Person.objects.all())


def test_long_mailing_is_an_archive_with_one_trace(create_staff_user, monkeypatch):
    clinics = OrganisationFactory.create_batch(3, street="2 rue Haute")
    monkeypatch.setattr(list_actions, "MAX_PAGES_PER_FILE", 2)
    user = create_staff_user(Role.TRAINING_MANAGER)
    action = build_action(list_actions.PrintLetters, "organisation", user, LETTER)
    file = action.build_file([clinic.pk for clinic in clinics])
    archive = ZipFile(BytesIO(file.content))
    assert [len(PdfReader(archive.open(name)).pages) for name in archive.namelist()] == [2, 1]
    assert not Correspondence.objects.exists()  # The run may have been stopped meanwhile.
    file.on_stored()
    assert Correspondence.objects.get().organisations.count() == 3
