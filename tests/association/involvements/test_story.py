"""Tests of how declarations are read, with one of their own on the table of posts."""

from datetime import date, timedelta

import pytest

from association.involvements import registry
from association.involvements.presence import find_absent_codes
from association.involvements.registry import Action, Involvement, Line, Reading, Sentence, Topic
from association.involvements.story import Story
from association.people.models import Affiliation
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.modules import Module
from tests.factories import OrganisationFactory, UserFactory, create_affiliation, create_person
from tests.queries import CapturedQueries


class Posts(Involvement[Affiliation]):
    code = "post"
    label = "Postes"
    model = Affiliation
    permissions = ("people.view_person",)
    topic = Topic.ROLES
    person = ("person",)
    organisation = ("organisation",)
    start = "start_on"
    end = "end_on"
    line = Line.SEATS
    related = ("person",)

    def filter_readable(self, rows, user):
        return rows.exclude(function="Secret")

    def describe(self, row, reading):
        return Sentence(row.function, details=[str(row.person)])


@pytest.fixture
def posts(monkeypatch):
    involvement = Posts()
    monkeypatch.setattr(registry, "_involvements", {"post": involvement})
    return involvement


@pytest.fixture
def reader(db, posts):
    return UserFactory(is_superuser=True)


def read_thread(record, user):
    story = Story(record, user)
    entries = story.get_entries(story.get_events())
    return [(entry.day, " ".join(entry.sentence.text.split())) for entry in entries]


def test_thread_tells_starts_and_last_days_newest_first(reader):
    person = create_person()
    create_affiliation(person, function="Interne", start_on=date(2015, 1, 5), end_on=date(2020, 3, 1))
    create_affiliation(person, function="Oncologue", start_on=date(2020, 3, 1))
    create_affiliation(function="Ailleurs")
    assert read_thread(person, reader) == [
        (date(2020, 3, 1), "Oncologue"),
        (date(2020, 2, 29), "Fin : Interne"),
        (date(2015, 1, 5), "Interne"),
    ]


def test_what_has_not_happened_is_held_but_not_told(reader):
    person = create_person()
    tomorrow = today() + timedelta(days=1)
    create_affiliation(person, function="Fini", start_on=date(2020, 1, 1), end_on=today())
    create_affiliation(person, function="Dernier jour", start_on=today(), end_on=tomorrow)
    create_affiliation(person, function="Demain", start_on=tomorrow)
    assert [text for _, text in read_thread(person, reader)] == ["Dernier jour", "Fin : Fini", "Fini"]
    assert Story(person, reader).get_lines() == {Line.SEATS: ["Demain", "Dernier jour"]}


@pytest.mark.parametrize(("includes_sites", "expected"), [(True, ["Au site"]), (False, [])])
def test_legal_entity_shows_the_rows_of_its_sites(reader, posts, includes_sites, expected):
    posts.includes_sites = includes_sites
    entity = OrganisationFactory()
    create_affiliation(organisation=OrganisationFactory(kind="site", parent=entity), function="Au site")
    assert [text for _, text in read_thread(entity, reader)] == expected


def test_unreadable_row_is_nowhere_not_even_counted(reader):
    person = create_person()
    create_affiliation(person, function="Secret")
    story = Story(person, reader)
    assert story.get_events() == []
    assert story.count_by_topic() == {}
    assert story.get_lines() == {Line.SEATS: []}
    assert story.get_holdings() == []


def test_line_of_an_unreadable_kind_is_left_out_rather_than_empty(posts, create_staff_user):
    post = create_affiliation()
    story = Story(post.organisation, create_staff_user(Role.COMMUNICATION_OFFICER))
    assert story.get_events() == []
    assert story.get_lines() == {}


def test_kind_of_a_module_that_is_off_is_left_out(reader, monkeypatch, disable_modules):
    monkeypatch.setattr(Posts, "__module__", "training.involvements")
    post = create_affiliation()
    disable_modules(Module.TRAINING)
    assert read_thread(post.person, reader) == []


def test_kind_with_an_action_is_listed_without_any_row(reader, posts):
    action = Action("Ajouter", "/ajouter/")
    posts.get_actions = lambda reading: [action]
    [holding] = Story(create_person(), reader).get_holdings()
    assert (holding.sentences, holding.actions) == ([], [action])


def test_queries_do_not_grow_with_the_record(reader):
    counts = []
    for size in (1, 1, 12):
        organisation = OrganisationFactory()
        for _ in range(size):
            create_affiliation(organisation=organisation)
        with CapturedQueries() as captured:
            read_thread(organisation, reader)
        counts.append(len(captured))
    assert counts[1] == counts[2]


def test_kind_is_absent_only_from_the_records_that_have_no_row(reader):
    post = create_affiliation()
    assert find_absent_codes(Reading(post.person, reader)) == set()
    assert find_absent_codes(Reading(create_person(), reader)) == {"post"}


@pytest.mark.parametrize(("only_narrows", "absent_codes"), [(False, set()), (True, {"post"})])
def test_kind_with_its_own_filter_is_absent_only_if_it_narrows(
    reader, monkeypatch, only_narrows, absent_codes
):
    monkeypatch.setattr(Posts, "filter_by_record", lambda self, rows, reading: rows)
    monkeypatch.setattr(Posts, "only_narrows", only_narrows)
    assert find_absent_codes(Reading(create_person(), reader)) == absent_codes
