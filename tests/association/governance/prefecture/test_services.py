"""Recording a declaration to the préfecture, and asking the officers for their details."""

from datetime import timedelta

import pytest
from django.core.files.base import ContentFile

from association.governance.models import OfficerDetails, PrefectureDeclaration
from association.governance.personal_data import get_subject_declaration_files
from association.governance.prefecture import services
from association.governance.prefecture.changes import get_pending_changes
from cms.core.dated import today
from cms.documents import pdf
from cms.documents.models import IssuedDocument
from cms.privacy.subjects import Subject
from tests import factories
from tests.association.governance.factories import create_bodies
from tests.association.governance.votes.scenes import (
    create_named_person,
    create_seat,
    hold,
    read_refusal,
    update,
)
from tests.association.row_factories import days_from_today
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

DETAILS = {"profession": "Médecin", "nationality": "Française", "home_address": "3 rue Haute, Albi"}


@shared_fixture
def director():
    """The mandate of Adam, who joined the board ten days ago."""
    create_bodies()
    return hold(create_seat("Adam"), create_named_person("Adam"), start_on=days_from_today(-10))


@pytest.fixture(autouse=True)
def _documents_are_not_typeset(monkeypatch):
    monkeypatch.setattr(pdf, "compile_source", lambda path, data="", *args, **kwargs: data.encode())


def get_declared_versions(declaration):
    return [version for row in declaration.declared_files.all() for version in row.issued_documents.all()]


def test_declaration_keeps_each_version_of_the_file_that_was_downloaded(director):
    with record_effects() as effects:
        first = services.issue_declaration_file()
    assert (effects.actions, effects.emails) == ([], [])
    advance_clock(timedelta(days=1))
    assert services.issue_declaration_file() == first
    services.save_officer_details(person=director.person, **DETAILS)
    second = services.issue_declaration_file()
    OfficerDetails.objects.update(home_address="Ailleurs")

    declaration = services.record_declaration(declared_on=today())

    assert get_declared_versions(declaration) == [first, second]
    assert [text in second.read() for text in (b"3 rue Haute", b"remplace la version")] == [True, True]
    assert services.issue_declaration_file().record.declaration is None


def test_declaration_of_another_day_gets_no_file_that_was_made_since(director):
    services.issue_declaration_file()

    assert get_declared_versions(services.record_declaration(declared_on=days_from_today(-1))) == []

    hold(create_seat("Blanc"), create_named_person("Blanc"), start_on=today())
    (made,) = get_declared_versions(services.record_declaration(declared_on=today()))
    assert ("enregistrement" in made.reason, b"Blanc" in made.read()) == (True, True)
    assert IssuedDocument.objects.count() == 2


def test_list_of_unchanged_officers_bears_the_day_on_which_it_is_asked_for(director):
    services.record_declaration(declared_on=today())
    first = services.issue_declaration_file()
    assert services.issue_declaration_file() == first
    advance_clock(timedelta(days=200))

    later = services.issue_declaration_file()

    assert (later.issued_on, later.version) == (today(), 1)
    assert get_declared_versions(services.record_declaration(declared_on=today())) == [later]


def test_file_is_the_data_of_the_officers_that_it_lists(director):
    former = hold(create_seat("Blanc"), factories.create_person(), start_on=director.start_on, end_on=today())
    record = services.issue_declaration_file().record

    assert list(get_subject_declaration_files(Subject(person_id=director.person_id))) == [record]
    assert not get_subject_declaration_files(Subject(person_id=former.person_id))


def test_declaration_covers_the_changes_up_to_its_day_and_is_completed_on_the_same_day(director):
    day = director.start_on
    later = hold(create_seat("Blanc"), factories.create_person(), start_on=days_from_today(-9))
    with record_effects() as effects:
        services.record_declaration(declared_on=day, file=ContentFile(b"%PDF-1.4", "recu.pdf"))
    assert (effects.actions, effects.emails) == (["governance.record_declaration"], [])
    hold(create_seat("Castan"), factories.create_person(), start_on=day)
    services.record_declaration(declared_on=day)
    declaration = PrefectureDeclaration.objects.get()
    assert (declaration.subject, bool(declaration.file)) == ("Changement de dirigeants", True)
    assert [change.mandate for change in get_pending_changes()] == [later]
    assert "futur" in read_refusal(services.record_declaration, declared_on=days_from_today(1))


def test_details_are_saved_without_their_values_in_the_log(director):
    with record_effects() as effects:
        services.save_officer_details(person=director.person, profession="Juriste")
        services.save_officer_details(person=director.person, **DETAILS)
    assert OfficerDetails.objects.values(*DETAILS).get() == DETAILS
    assert [(entry.action, entry.values) for entry in effects.entries] == [
        ("governance.change_officer_details", None)
    ] * 2
    assert effects.emails == []


def test_officers_whose_details_are_missing_are_asked_once_a_day(director):
    complete = hold(create_seat("Blanc"), create_named_person("Blanc")).person
    OfficerDetails.objects.create(person=complete, **DETAILS)
    hold(create_seat("Sans adresse"), factories.create_person())
    hold(create_seat("Parti"), create_named_person("Faure", departed_on=today()))
    with record_effects() as effects:
        for _ in range(2):
            assert services.request_officer_details() == [director.person]
    assert effects.emails == [("governance.officer_details", "adam@membres.invalid")]
    assert effects.actions[0] == "governance.request_officer_details"
    update(director, end_on=today())
    assert "Personne n’est à relancer" in read_refusal(services.request_officer_details)


def test_link_works_for_current_officers_only(director):
    former = hold(create_seat("Blanc"), factories.create_person(), end_on=today()).person
    assert services.OfficerDetailsLink.load(services.OfficerDetailsLink(director.person).token)
    assert list(services.OfficerDetailsLink.get_queryset()) == [director.person]
    assert former not in services.OfficerDetailsLink.get_queryset()


def test_one_officer_is_asked_for_their_details(director):
    with record_effects() as effects:
        services.request_details(director.person, None)
    assert effects.emails == [("governance.officer_details", "adam@membres.invalid")]
    assert effects.actions == ["governance.request_officer_details"]
