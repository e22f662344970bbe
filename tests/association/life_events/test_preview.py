"""Tests of what « Signaler un changement » lists, and of how it reads the user's choices."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from association.involvements.events import EventKind
from association.life_events.backoffice.choices import MAX_CHOOSERS
from association.life_events.backoffice.preview import Preview
from association.life_events.backoffice.report import Report
from association.life_events.models import Step
from association.life_events.services import Choice
from tests.association.life_events.helpers import build_event, create_user, enter_event
from tests.factories import PersonFactory, UserFactory, create_affiliation

pytestmark = pytest.mark.django_db


def read_sentences(groups):
    return [line.sentence.text for group in groups for line in group.lines if line.sentence]


def test_row_that_the_user_may_not_read_is_only_counted_before_and_after(simple_event):
    person = create_affiliation(function="public").person
    create_affiliation(person, function="secret", service="confidentiel")
    user = create_user("people.view_person", "people.change_person")
    preview = Preview(build_event(simple_event, person), user, {}, {})
    assert read_sentences(preview.parts[0].groups) == ["Poste public"]
    assert (len(preview.rows.hidden), preview.told) == (1, ["chef-public@exemple.invalid"])

    event = enter_event(simple_event, person)
    done = Report(event, event.steps.all(), user).select(Step.State.DONE)
    assert (read_sentences(done.groups), done.hidden_count) == (["Poste public"], 1)
    person.affiliations.filter(function="secret").delete()
    assert Report(event, event.steps.all(), user).select(Step.State.DONE).hidden_count == 1
    done = Report(event, event.steps.all(), create_user()).select(Step.State.DONE)
    assert (done.groups, done.hidden_count) == ([], 3)


def test_rows_that_do_not_change_are_listed_to_those_who_may_read_them():
    person = create_affiliation(function="Pharmacienne").person
    event = build_event(EventKind.NAME, person, details={"last_name": "Neuf"})

    def read_unchanged(user):
        [part] = Preview(event, user, {}, {}).parts
        return " ".join(sentence.text for kind in part.unchanged for sentence in kind.sentences)

    assert "Pharmacienne" in read_unchanged(create_user("people.view_person"))
    assert read_unchanged(create_user()) == ""


def test_row_passes_only_to_somebody_else_who_is_named(simple_event):
    post = create_affiliation()
    successor = PersonFactory()
    user = UserFactory(is_superuser=True)
    name = f"suite-post-{post.pk}"

    def read(chosen):
        data = {name: "pass", f"{name}-successor": chosen}
        return Preview(build_event(simple_event, post.person), user, data, {}).rows

    assert [read(chosen).has_errors for chosen in ("", "abc", post.person_id)] == [True] * 3
    assert not read(successor.pk).has_errors
    assert read(successor.pk).choices[f"post-{post.pk}"] == Choice("pass", successor)


def test_long_list_has_one_chooser_and_makes_as_many_queries_as_a_short_one(simple_event):
    person = PersonFactory()
    user = UserFactory(is_superuser=True)

    def read(added):
        for _ in range(added):
            create_affiliation(person)
        with CaptureQueriesContext(connection) as queries:
            preview = Preview(build_event(simple_event, person), user, {}, {})
        return len(queries), len(preview.rows.choosers)

    query_count, chooser_count = read(2)
    assert chooser_count == 2
    assert read(MAX_CHOOSERS) == (query_count, 1)
