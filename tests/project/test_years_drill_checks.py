"""The drill's checks report what differs, and do not pass when they find nothing to read."""

from collections import Counter
from decimal import Decimal

import pytest
from django.http import HttpResponse, HttpResponseNotFound

from benchmarks.years_drill.checks import documents, screens
from benchmarks.years_drill.checks.agreement.closed_years import read_again
from benchmarks.years_drill.checks.agreement.figures import Figure, check_all_were_read, compare
from benchmarks.years_drill.checks.issued import PREFECTURE_FILE, Document
from benchmarks.years_drill.pages import Page
from benchmarks.years_drill.probe import Observation


class FakeDrill:
    """A drill, and its browser, on a site that serves `site`: a text as a page, and bytes as a file."""

    def __init__(self):
        self.site = {}
        self.month = 1
        self.notes = {}
        self.comparisons = Counter()
        self.violations = []

    def report(self, kind, detail):
        self.violations.append((kind, detail))

    def as_role(self, role):
        return self

    def get(self, url):
        if url not in self.site:
            return Page(url, HttpResponseNotFound(), Observation())
        content_type = "application/pdf" if isinstance(self.site[url], bytes) else "text/html"
        return Page(url, HttpResponse(self.site[url], content_type=content_type), Observation())


@pytest.fixture
def drill():
    return FakeDrill()


def test_record_that_one_place_omits_differs_unless_it_is_zero(drill):
    readings = {"the list": {"O1": 5, "O2": 0, "O3": 7}, "the export": {"O1": 5, "O4": 7}}

    compare(drill, Figure.DUES_OWED, readings)

    kind = "dues owed by an organisation differs between the list and the export"
    assert drill.violations == [(kind, "O3: 7 against 0\nO4: 0 against 7")]


def test_figure_with_nothing_to_compare_is_reported_from_its_month(drill):
    for figure in set(Figure) - {Figure.SEATS_TAKEN}:
        compare(drill, figure, {"here": {"a": 1}, "there": {"a": 1}})
    compare(drill, Figure.SEATS_TAKEN, {"here": {}, "there": {}})
    check_all_were_read(drill)
    assert drill.violations == []

    drill.month = Figure.SEATS_TAKEN.first_month
    check_all_were_read(drill)

    assert [kind for kind, _ in drill.violations] == ["number of seats taken was never read"]


def test_figure_that_left_its_screen_is_not_read_as_zero(drill):
    drill.site["/"] = "<main><p>Reste dû\u00a0: <b>1\u202f200,50\u00a0€</b></p></main>"
    page = drill.get("/")

    assert screens.read_number(page, "Reste dû") == Decimal("1200.50")
    with pytest.raises(screens.Unreadable):
        screens.read_number(page, "Reçu")
    with pytest.raises(screens.Unreadable):
        screens.read_table(page, "Balance âgée")


def test_closed_year_changes_only_with_a_correction(drill):
    read_again(drill, Figure.CLOSED_ACTIVITY, 2029, {"Sein": 460}, basis=0)
    read_again(drill, Figure.CLOSED_ACTIVITY, 2029, {"Sein": 470}, basis=1)
    read_again(drill, Figure.CLOSED_ACTIVITY, 2029, {"Sein": 470, "Peau": 470}, basis=1)

    assert [detail for _, detail in drill.violations] == ["Peau: 0 against 470"]


@pytest.mark.parametrize(("kept", "violations"), [(b"first", []), (b"other", ["quote has changed"])])
def test_new_version_needs_the_first_to_stay_on_the_record(drill, monkeypatch, kept, violations):
    monkeypatch.setattr(documents, "list_documents", lambda: [Document("quote", "D1", "/pdf/", "/record/")])
    drill.site["/pdf/"] = b"first"
    documents.check_documents(drill)

    drill.site = {"/pdf/": b"second", "/record/": '<a href="/1/">Devis, version 1</a>', "/1/": kept}
    documents.check_documents(drill)
    assert [kind for kind, _ in drill.violations] == violations

    drill.violations.clear()
    drill.site["/pdf/"] = b"third"
    documents.check_documents(drill)
    assert drill.violations == [("quote has changed", "D1: /pdf/")]


def test_copy_that_was_handed_out_must_stay_on_its_record(drill):
    documents.note_copy(drill, "receipt", "/record/", b"first")
    drill.site = {"/record/": '<a href="/1/">Reçu, version 1</a>', "/1/": b"first"}
    documents.check_copies(drill)
    assert drill.violations == []

    drill.site["/1/"] = b"second"
    documents.check_copies(drill)

    assert [kind for kind, _ in drill.violations] == ["receipt is not kept as it left"]


def test_only_a_declaration_may_be_deleted(drill, monkeypatch):
    issued = [Document("quote", "D1", "/pdf/"), Document(PREFECTURE_FILE, "declaration 1", "/pdf/")]
    monkeypatch.setattr(documents, "list_documents", lambda: issued)
    drill.site["/pdf/"] = b"first"
    documents.check_documents(drill)

    issued.clear()
    documents.check_documents(drill)

    assert drill.violations == [("quote is gone", "D1")]
