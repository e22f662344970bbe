"""Crosses every event with every kind of involvement, and with each of its outcomes.

Each time, the books balance, no issued document changes, nobody keeps an access that they lost, and an undo
restores the rows. A new kind or outcome needs a row in life_events/busy_records.py.
"""

from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta
from unittest.mock import patch

import pytest
from wagtail.signal_handlers import disable_reference_index_auto_update

from association.finance import documents
from association.involvements.events import EventKind
from association.involvements.registry import get_all_involvements
from association.life_events.plans import plan_event
from association.life_events.registry import get_event_type
from association.life_events.services import record_event
from cms.documents import pdf
from tests.association.life_events.helpers import build_event
from tests.association.membership.rows import reload
from tests.association.row_factories import days_from_today
from tests.clock import advance_clock
from tests.cms.site.search.files import make_pdf
from tests.project.life_events import busy_records
from tests.project.life_events.accesses import DELEGATIONS, make_links
from tests.project.life_events.busy_records import ADDRESS, DIRECTOR_ADDRESS, TAKEN_ADDRESS
from tests.project.life_events.trials import LATE, ON_ITS_DAY, TODAY, WITHDRAWN, Trial, list_rows
from tests.search_index import indexing_disabled
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.slow

DUPLICATE = "duplicate"
#: The outcomes of the end of a post that only the arrival of a new director offers.
HANDOVER = {"contact_address pass_to_director", "general_address pass_to_director", "representative follow"}


#: After its first play, an event meets only the involvements that have an outcome left to try, and these:
#: its own actions, those on which they depend, and all by which a person acts for their employer.
ALWAYS_PLAYED = DELEGATIONS | {"", "college", "invoice_address", "post", "signing_link"}


@contextmanager
def without_slow_sequels():
    """Leave out the typesetting of documents, and the indexes that follow each save."""
    with (
        patch.object(pdf, "compile", return_value=make_pdf("Document")),
        patch.object(documents, "embed_invoice_data", lambda document, *data: document),
        disable_reference_index_auto_update(),
        indexing_disabled(),
    ):
        yield


@shared_fixture
def shared_cast(site):
    with without_slow_sequels():
        return busy_records.populate(site)


@shared_fixture
def links(shared_cast):
    return make_links(reload(shared_cast.doctor))


@shared_fixture
def holdings(shared_cast):
    records = (shared_cast.doctor, shared_cast.hospital, shared_cast.clinic, shared_cast.partner)
    return {record: list_rows(reload(record), shared_cast.user) for record in records}


@pytest.fixture
def cast(shared_cast):
    """Read the records again, because the copy of a person keeps its addresses in memory."""
    records = {name: value for name, value in vars(shared_cast).items() if name != "twins"}
    return replace(shared_cast, **{name: reload(record) for name, record in records.items()})


@pytest.fixture
def trial(cast, links, holdings):
    with without_slow_sequels():
        yield Trial(cast, links, holdings)


def list_scenarios(kind, cast):
    """Return (record, fields of the event) for each way in which an event happens, the usual one first."""
    doctor, hospital, clinic = cast.doctor, cast.hospital, cast.clinic
    leaves = {"organisation": hospital}
    hired = {"new_organisation": cast.absorber, "details": {"function": "Médecin"}}
    promotion = {"post": doctor.affiliations.get().pk, "function": "Cheffe de pôle"}
    handover = {"person": doctor, "successor": cast.successor, "new_organisation": cast.absorber}
    director = {"function": "Directrice", "becomes_holder": True}
    resignation = {"details": {"cause": "resignation"}}
    scenarios = {
        EventKind.EMPLOYER: [(doctor, leaves | hired)],
        EventKind.POST_END: [(doctor, leaves)],
        EventKind.FUNCTION: [(doctor, leaves | {"details": promotion})],
        EventKind.NAME: [(doctor, {"details": {"last_name": "Nouveau"}})],
        EventKind.EMAIL: [
            (doctor, {"details": {"former": ADDRESS, "address": "docteur@ailleurs.invalid"}}),
            (doctor, {"details": {"former": ADDRESS, "address": TAKEN_ADDRESS}}),
            (doctor, {"details": {"former": DIRECTOR_ADDRESS, "address": "direction@ailleurs.invalid"}}),
        ],
        EventKind.RETIREMENT: [(doctor, {})],
        EventKind.DEATH: [(doctor, {})],
        EventKind.DIRECTOR: [
            (hospital, handover | {"details": director}),
            (hospital, handover | {"details": director | {"inherited_email": DIRECTOR_ADDRESS}}),
        ],
        EventKind.RENAMING: [(hospital, {"details": {"name": "NOUVEAU NOM", "display_name": "Nouveau nom"}})],
        EventKind.COLLEGE: [(hospital, {"details": {"college": cast.other_college.pk}})],
        EventKind.LEAVING: [(hospital, resignation), (clinic, resignation)],
        EventKind.ABSORPTION: [
            (hospital, {"new_organisation": cast.absorber, "details": {"close": False}}),
            (clinic, {"new_organisation": cast.absorber, "details": {"close": True}}),
            (cast.partner, {"new_organisation": cast.outsider, "details": {"close": True}}),
        ],
    }
    return scenarios[kind]


def list_declared(kind):
    """Return {(involvement code, outcome): its name} for all that the plays of an event must reach."""
    declared = {("", action): action.code for action in get_event_type(kind).actions}
    for involvement in get_all_involvements():
        for declared_kind, outcomes in involvement.outcomes.items():
            for outcome in outcomes:
                name = f"{involvement.code} {outcome.code}"
                if kind == (EventKind.DIRECTOR if name in HANDOVER else declared_kind):
                    declared[involvement.code, outcome] = name
    return declared


def take_untried(item, untried):
    """Return an outcome of an item that has not had its turn. Failing that, return the usual one."""
    for outcome in (item.usual, *item.outcomes):
        if (item.involvement_code, outcome) in untried:
            untried.remove((item.involvement_code, outcome))
            return outcome
    return item.usual


def list_offered(items):
    return {(item.involvement_code, outcome) for item in items for outcome in item.outcomes}


def play_event(kind, cast, trial):
    """Play an event today on all that its record holds, then at each timing and with each outcome."""
    declared = list_declared(kind)
    untried = set(declared)
    can_be_planned = get_event_type(kind).can_be_planned
    timings = [TODAY, ON_ITS_DAY, LATE] if can_be_planned else [TODAY, LATE]
    records = set()
    for record, fields in list_scenarios(kind, cast):
        items = plan_event(build_event(kind, reload(record), **fields), cast.user)
        is_whole = record not in records
        records.add(record)
        if timings and can_be_planned:
            event = build_event(kind, reload(record), on=days_from_today(WITHDRAWN.days), **fields)
            trial.play_event(WITHDRAWN, event, [(item, item.usual) for item in items])
        while timings or untried & list_offered(items):
            timing = timings.pop(0) if timings else TODAY
            codes = ALWAYS_PLAYED | {code for code, _ in untried & list_offered(items)}
            played = [item for item in items if is_whole or item.involvement_code in codes]
            event = build_event(kind, reload(record), on=days_from_today(timing.days), **fields)
            decisions = [(item, take_untried(item, untried)) for item in played]
            trial.play_event(timing, event, decisions, is_whole=is_whole)
            is_whole = False
    trial.note(f"no row reaches {name}" for key, name in declared.items() if key not in trial.reached)


def play_merges(cast, trial):
    for record, twin in cast.twins.items():
        # The clinic's membership has a planned college, so a merge refuses to drop it.
        chosen = {"membership": "absorbed"} if record == cast.clinic else None
        trial.play_merge(f"{record} is absorbed", twin, record, chosen)
        trial.play_merge(f"{record} survives", record, twin)


@pytest.mark.parametrize("kind", [*EventKind, DUPLICATE])
def test_event_keeps_books_documents_and_accesses_right_and_is_undone(kind, cast, trial):
    if kind == DUPLICATE:
        play_merges(cast, trial)
    else:
        play_event(kind, cast, trial)
    assert not trial.faults, trial.describe_faults()


@pytest.mark.parametrize("kind", [EventKind.EMPLOYER, EventKind.DEATH, EventKind.ABSORPTION])
def test_event_is_accepted_when_what_was_to_come_on_its_day_has_passed(kind, cast):
    record, fields = list_scenarios(kind, cast)[0]
    event = build_event(kind, record, **fields)
    advance_clock(timedelta(days=90))
    with without_slow_sequels():
        assert record_event(event=event, user=cast.user).state == "done"


def test_busy_records_hold_a_row_of_every_kind(cast, links, holdings):
    assert links
    by_person = holdings[cast.doctor].keys()
    by_organisation = {code for record in holdings.keys() - {cast.doctor} for code in holdings[record]}
    involvements = get_all_involvements()
    assert [kind.code for kind in involvements if kind.person and kind.code not in by_person] == []
    assert [
        kind.code for kind in involvements if kind.organisation and kind.code not in by_organisation
    ] == []
