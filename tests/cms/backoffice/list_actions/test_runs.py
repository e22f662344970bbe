"""Tests of the runs of list actions, with the action that adds a tag."""

from datetime import timedelta

import pytest
from django.db import OperationalError
from django_tasks_db.models import DBTaskResult

from association.custom_fields import services
from association.custom_fields.list_actions import AddTag
from association.custom_fields.models import CustomField
from association.people.models import Person
from association.privacy.services.erasure import erase_person
from cms.backoffice.list_actions import runs
from cms.backoffice.models import ListActionLine, ListActionRun
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.ops.backup import excluded_data
from cms.security.models import SecurityEvent
from tests import factories
from tests.clock import advance_clock
from tests.cms.backoffice.list_actions.helpers import read_lines, run_action, run_queued_tasks
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

State = ListActionLine.State
LISTED = {"q": ["Zed"]}


class Crash(BaseException):
    """What a killed process looks like from inside: nothing catches it."""


@shared_fixture
def people():
    return [factories.create_person(first_name=name, last_name="Zed") for name in ("Ada", "Bea", "Cyd")]


@shared_fixture
def tag():
    return CustomField.objects.create(target="people.person", label="Vœux", kind=CustomField.Kind.TAG)


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


@pytest.fixture
def tag_all(user, people, tag):
    return lambda **options: run_action(user, "person", "etiqueter", {"tag": tag.key}, LISTED, **options)


@pytest.fixture
def queued_run(tag_all, monkeypatch):
    monkeypatch.setattr(runs, "MAX_INLINE_LINES", 2)
    return tag_all()


def count_tagged(tag):
    return Person.objects.filter(custom_values__has_key=tag.key).count()


def test_run_acts_in_the_request_and_reports_who_was_left_out(tag_all, people, tag, user):
    services.change_tags(record=people[1], added=[tag.key], user=user)
    with record_effects() as effects:
        run = tag_all()
    assert read_lines(run) == {
        "Ada Zed": State.DONE,
        "Bea Zed": "A déjà cette étiquette.",
        "Cyd Zed": State.DONE,
    }
    assert (run.status_label, count_tagged(tag)) == ("Terminée", 3)
    assert (effects.actions, effects.emails) == (["backoffice.edit"] * 2, [])
    assert {entry.user for entry in effects.entries} == {user}


@pytest.mark.parametrize(("count", "status"), [(200, "Terminée"), (201, "En cours")])
def test_run_is_left_to_the_worker_past_200_rows(user, tag, monkeypatch, count, status):
    Person.objects.bulk_create(Person(last_name="Foule", search_text="foule") for _ in range(count))
    keys = []
    monkeypatch.setattr(AddTag, "perform", lambda action, key: keys.append(key))
    run = run_action(user, "person", "etiqueter", {"tag": tag.key}, {"q": ["foule"]})
    assert run.status_label == status
    assert DBTaskResult.objects.get().args_kwargs == {"args": [run.pk], "kwargs": {}}
    run_queued_tasks()
    run.refresh_from_db()
    assert (run.status_label, len(keys), len(set(keys))) == ("Terminée", count, count)


def test_repeated_confirmation_gives_the_first_run(tag_all):
    assert tag_all(token="same") == tag_all(token="same") == ListActionRun.objects.get()
    assert ListActionLine.objects.count() == 3


def test_run_resumes_after_a_crash_without_doing_a_row_twice(tag_all, people, tag, monkeypatch):
    perform = AddTag.perform

    def crash_on_second(action, key):
        perform(action, key)
        if key == people[1].pk:
            raise Crash

    with monkeypatch.context() as patch, pytest.raises(Crash):
        patch.setattr(AddTag, "perform", crash_on_second)
        tag_all()
    assert count_tagged(tag) == 1
    run_queued_tasks()
    assert set(read_lines(ListActionRun.objects.get()).values()) == {State.DONE}


def test_long_run_goes_by_slices(queued_run, tag, monkeypatch):
    monkeypatch.setattr(runs, "SLICE_SECONDS", -1)
    assert (run_queued_tasks(), count_tagged(tag)) == (4, 3)


def test_refused_or_deleted_row_is_undone_and_the_others_go_on(queued_run, people, tag, monkeypatch):
    perform = AddTag.perform

    def refuse_first(action, key):
        perform(action, key)
        if key == people[0].pk:
            raise BusinessRuleError("Une règle l’interdit.")

    monkeypatch.setattr(AddTag, "perform", refuse_first)
    Person.objects.filter(pk=people[1].pk).delete()
    run_queued_tasks()
    assert list(read_lines(queued_run).values()) == [
        "Une règle l’interdit.",
        runs.DELETED_MESSAGE,
        State.DONE,
    ]
    assert count_tagged(tag) == 1


@pytest.mark.parametrize("change", ["role", "account", "form", "stop"])
def test_worker_does_nothing_that_is_no_longer_allowed(queued_run, user, tag, change):
    if change == "role":
        user.groups.clear()
    elif change == "account":
        type(user).objects.filter(pk=user.pk).update(is_active=False)
    elif change == "form":
        CustomField.objects.filter(pk=tag.pk).delete()
    else:
        runs.stop_run(run_id=queued_run.pk, reason="Vous l’avez arrêtée.")
    run_queued_tasks()
    queued_run.refresh_from_db()
    assert (queued_run.status_label, count_tagged(tag)) == ("Interrompue", 0)


def test_unexpected_error_stops_the_run(queued_run, monkeypatch):
    monkeypatch.setattr(AddTag, "perform", lambda action, key: 1 / 0)
    with pytest.raises(ZeroDivisionError):
        run_queued_tasks()
    assert ListActionRun.objects.get().error == runs.UNEXPECTED_ERROR_MESSAGE


def test_failure_of_the_database_leaves_the_run_to_be_resumed(queued_run, tag, monkeypatch):
    def fail(action, key):
        raise OperationalError("database is locked")

    with monkeypatch.context() as patch, pytest.raises(OperationalError):
        patch.setattr(AddTag, "perform", fail)
        run_queued_tasks()
    runs.advance_run.call(queued_run.pk)
    assert count_tagged(tag) == 3


def test_export_keeps_the_confirmed_rows_and_goes_with_an_erasure(user, people, monkeypatch, empty_storages):
    monkeypatch.setattr(runs, "MAX_INLINE_LINES", 2)
    run = run_action(user, "person", "exporter", {"format": "csv", "shown": "on"}, LISTED)
    factories.create_person(first_name="Late", last_name="Zed")
    run_queued_tasks()
    run.refresh_from_db()
    with run.file.open("rb") as file:
        lines = file.read().decode().splitlines()[1:]
    assert [name in line for name, line in zip(("Ada", "Bea", "Cyd"), lines, strict=True)] == [True] * 3

    storage, name = run.file.storage, run.file.name
    with record_effects():
        erase_person(person=people[0])
    assert list(read_lines(run)) == ["Bea Zed", "Cyd Zed"]
    assert not storage.exists(name)


def export_organisations(user):
    return run_action(user, "organisation", "exporter", {"format": "csv"}, {"question": ["[]"]})


def test_erasure_reaches_the_files_that_cite_a_person_in_a_column(user, monkeypatch, empty_storages):
    person = factories.create_representative().person
    stored = export_organisations(user)
    monkeypatch.setattr(runs, "MAX_INLINE_LINES", 0)
    unfinished = export_organisations(user)
    erase_person(person=factories.PersonFactory(), is_purge=True)
    assert ListActionRun.objects.exclude(file="").get() == stored
    erase_person(person=person)
    run_queued_tasks()
    unfinished.refresh_from_db()
    assert (unfinished.status_label, ListActionRun.objects.exclude(file="").count()) == ("Interrompue", 0)


def test_file_is_logged_with_its_list_and_needs_the_rights_that_made_it(
    user, create_staff_user, client, empty_storages
):
    factories.OrganisationFactory()
    url = f"{export_organisations(user).get_backoffice_url()}fichier/"
    client.force_login(user)
    assert client.get(url, follow=True).getvalue()
    logged = SecurityEvent.objects.get(kind=SecurityEvent.Kind.EXPORTED)
    assert logged.details["filters"] == {"list": ["organisation"], "action": ["exporter"], "question": ["[]"]}
    user.groups.set(create_staff_user(Role.TRAINING_MANAGER).groups.all())
    assert "Relancez l’action" in client.get(url, follow=True).text


def test_backups_hold_no_run_that_a_restore_would_do_again():
    assert {ListActionRun._meta.db_table, ListActionLine._meta.db_table} <= set(excluded_data.excluded_tables)
    assert ("private", ListActionRun.file.field.upload_to.strip("/")) in excluded_data.excluded_folders


def test_runs_are_deleted_after_a_week(tag_all):
    tag_all()
    advance_clock(timedelta(days=6))
    recent = tag_all()
    advance_clock(timedelta(days=1, minutes=1))
    runs.purge_old_runs()
    assert list(ListActionRun.objects.all()) == [recent]
