"""Tests of what the page of a record puts in sight: its lines, and the pages of its thread."""

from datetime import date, timedelta

import pytest
from django.utils.html import format_html

from association.involvements.backoffice import Thread, build_lines, fold_details
from association.involvements.registry import Line, Topic
from association.involvements.story import Story
from cms.backoffice.roles import Role
from cms.core import audit
from tests.association.finance.rows import create_invoice
from tests.association.membership.rows import create_contact
from tests.factories import OrganisationFactory, UserFactory, create_affiliation

pytestmark = pytest.mark.django_db


@pytest.fixture
def story(monkeypatch):
    """An invoice, then older posts, in a thread of two entries a page."""
    monkeypatch.setattr("association.involvements.backoffice.ENTRIES_PER_PAGE", 2)
    hospital = OrganisationFactory()
    create_invoice(organisation=hospital)
    for rank in range(3):
        create_affiliation(organisation=hospital, start_on=date(2020, 1, 9) - timedelta(days=rank))
    return Story(hospital, UserFactory(is_superuser=True))


def get_lines(record, user):
    return {line.line: line for line in build_lines(Story(record, user))}


def test_thread_keeps_its_topic_from_page_to_page(story, rf):
    first = Thread(story, rf.get("/fiche/", {"sujet": "fonctions"}))
    assert [entry.day.day for entry, _ in first.entries] == [9, 8]
    assert (first.newer_url, first.older_url) == ("", "/fiche/?sujet=fonctions&p=2#fil")
    assert [(link.label, link.count, link.url, link.is_current) for link in first.topic_links] == [
        ("Tout", 4, "/fiche/#fil", False),
        ("Factures", 1, "/fiche/?sujet=factures#fil", False),
        ("Fonctions", 3, "/fiche/?sujet=fonctions#fil", True),
    ]
    last = Thread(story, rf.get(first.older_url))
    assert [entry.day.day for entry, _ in last.entries] == [7]
    assert (last.newer_url, last.older_url) == ("/fiche/?sujet=fonctions#fil", "")


def test_changes_say_how_many_of_them_the_whole_thread_tells_otherwise(rf):
    hospital = OrganisationFactory()
    audit.record(hospital, "correspondence.add_note")
    audit.record(hospital, "backoffice.edit", changes={"city": ["Albi", "Toulouse"]})
    story = Story(hospital, UserFactory(is_superuser=True))
    assert Thread(story, rf.get("/", {"sujet": Topic.CHANGES.value})).repeat_count == 1
    assert Thread(story, rf.get("/")).repeat_count == 0


def test_wrong_topic_or_page_is_no_error(story, rf):
    for text, number in {"": 1, "<b>": 1, "²": 1, "1.5": 1, "9" * 5000: 1, "99": 2}.items():
        thread = Thread(story, rf.get("/", {"sujet": text, "p": text}))
        assert (thread.topic, thread.page.number) == (None, number)


def test_topic_without_entries_leads_back_to_the_others(story, rf):
    thread = Thread(story, rf.get("/", {"sujet": "alertes"}))
    assert thread.entries == []
    assert [link.count for link in thread.topic_links] == [4, 1, 3, 0]


def test_empty_line_says_nothing_only_to_whoever_reads_all_of_it(create_staff_user):
    hospital = OrganisationFactory()
    assert get_lines(hospital, UserFactory(is_superuser=True))[Line.OPEN].empty_words == "Rien"
    lines = get_lines(hospital, create_staff_user(Role.DIRECTORY_MANAGER))
    assert lines[Line.OPEN].empty_words == "Rien de visible pour votre rôle"
    assert Line.OWED not in lines


def test_phone_shows_the_first_contact_and_a_number():
    hospital = OrganisationFactory(phone="05 36 49 00 10")
    for name in ("Anne", "Bruno", "Chloé"):
        create_contact(hospital, name=name, email="accueil@ch.invalid")
    line = get_lines(hospital, UserFactory(is_superuser=True))[Line.CALL]
    parts = [line.phone_items, line.wide_items, line.folded_items]
    assert [[item.split()[0] for item in items] for items in parts] == [
        ["Anne", "Standard"],
        ["Bruno"],
        ["Chloé"],
    ]
    assert line.folded_count_on_phone == 2


def test_details_fold_from_the_first_long_one_whatever_their_markup():
    link = format_html('<a href="/{}/">Anne</a>', "x" * 500)
    assert not fold_details([link, "", "Court"]).folded
    details = fold_details([link, "a < b & c\n" * 5, "Fin"])
    assert (details.shown, len(details.folded)) == ([link], 2)
    assert details.excerpt == " ".join(["a < b & c"] * 5)
    assert len(fold_details(["mot " * 100]).excerpt) == 140
