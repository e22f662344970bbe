"""Undoing an import restores the database exactly."""

import pytest
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from association.involvements.events import EventKind
from association.life_events.undoing import cancel_event
from association.organisations.models import Organisation, OrganisationContact
from cms.core.errors import BusinessRuleError
from cms.imports.cell_texts import DITTO_MARKS, EMPTY_CELL_MARKERS
from cms.imports.confirmation import confirm
from cms.imports.models import ImportEffect
from cms.imports.tasks import undo_import
from cms.imports.undo import ImportUndoBlockedError, undo
from tests.association.life_events.helpers import enter_event
from tests.association.row_factories import days_from_today
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import upload
from tests.examples import few_examples
from tests.factories import create_candidate
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("unbounded_reader")

NUMBERS = ["310781406", "310000484", "340000199", "300782117", "090000019"]
HEADINGS = [
    "N° FINESS",
    "Raison sociale",
    "Nom affiché",
    "Nature",
    "Commune",
    "Téléphone",
    "Latitude",
    "Longitude",
    "Fermé le",
]

words = st.text("aZéŒß中7٣² \u00a0", min_size=1, max_size=20).filter(
    lambda text: text.strip().lower() not in {"", *EMPTY_CELL_MARKERS, *DITTO_MARKS}
)
cells = st.fixed_dictionaries(
    {
        "Raison sociale": words,
        "Nom affiché": st.one_of(st.just(""), words),
        "Nature": st.sampled_from(["Entité juridique", "Site géographique", "Sans personnalité morale"]),
        "Commune": st.one_of(st.just(""), st.just("(vide)"), words),
        "Téléphone": st.sampled_from(["", "0561000000", "561000001", "(vide)"]),
        "place": st.sampled_from([("", ""), ("43,6", "1,44"), ("(vide)", "(vide)")]),
        "Fermé le": st.sampled_from(["", "31/12/2020", "(vide)"]),
    }
)
files = st.dictionaries(st.sampled_from(NUMBERS), cells, min_size=1, max_size=5)


def as_rows(file):
    lines = [HEADINGS]
    for finess, row_cells in file.items():
        columns = row_cells | {
            "N° FINESS": finess,
            "Latitude": row_cells["place"][0],
            "Longitude": row_cells["place"][1],
        }
        lines.append([columns[heading] for heading in HEADINGS])
    return lines


def dump_organisations():
    return list(Organisation.objects.order_by("pk").values())


@pytest.mark.django_db
@few_examples
@given(files, files, files)
@pytest.mark.slow
def test_undo_restores_original_state(before, first, second):
    Organisation.objects.all().delete()
    confirm_if_any(upload("organisations", as_rows(before)))
    snapshots = []
    confirmed_batches = []
    for file in (first, second):
        snapshots.append(dump_organisations())
        batch = upload("organisations", as_rows(file))
        if confirm_if_any(batch):
            confirmed_batches.append(batch)
        else:
            snapshots.pop()
    for batch, snapshot in zip(reversed(confirmed_batches), reversed(snapshots), strict=True):
        undo(batch=batch, user=None)
        assert dump_organisations() == snapshot
    assert ImportEffect.objects.filter(row__batch__in=confirmed_batches).count() == 0
    repeated_batch = upload("organisations", as_rows(first))
    assert not repeated_batch.rows.filter(state="refused").exists()


def confirm_if_any(batch):
    if not batch.rows.filter(state__in=["new", "changed"]).exists():
        return False
    confirm(batch=batch, user=None)
    return True


@shared_fixture
def imported():
    rows = [
        HEADINGS[:4],
        [NUMBERS[0], "A", "", "Entité juridique"],
        [NUMBERS[1], "B", "", "Site géographique"],
    ]
    batch = upload("organisations", rows)
    confirm(batch=batch, user=None)
    return batch


def test_import_can_be_undone_only_once(imported):
    undo(batch=imported, user=None)
    with pytest.raises(BusinessRuleError, match="ne peut pas être annulé"):
        undo(batch=imported, user=None)


def test_only_an_event_that_stands_blocks_the_undo(imported):
    site = Organisation.objects.get(name="A")
    event = enter_event(EventKind.RENAMING, site, on=days_from_today(10), details={"name": "C"})
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé"):
        undo(batch=imported, user=None)
    cancel_event(event=event, user=None)
    undo(batch=imported, user=None)
    assert not Organisation.objects.filter(pk=site.pk).exists()


def changed(site):
    site.save()


def deleted(site):
    site.delete()


def joined_the_network(site):
    create_candidate(site)


def given_a_site(site):
    Organisation.objects.create(name="SITE", kind="site", parent=site)


def given_a_contact(site):
    OrganisationContact.objects.create(organisation=site, label="Secrétariat")


@pytest.mark.parametrize(
    ("touch", "expected_message"),
    [
        (changed, "a été modifiée depuis"),
        (deleted, "a été supprimée depuis"),
        (joined_the_network, "a de nouveaux éléments liés : adhésion"),
        (given_a_site, "a de nouveaux éléments liés : organisation"),
        (given_a_contact, "les contacts de"),
    ],
)
def test_undo_is_refused_after_record_changes(imported, touch, expected_message):
    touch(Organisation.objects.get(name="A"))
    before = dump_organisations()
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis") as blocked:
        undo(batch=imported, user=None)
    assert any("Ligne 2" in reason and expected_message in reason for reason in blocked.value.reasons)
    assert dump_organisations() == before


def test_background_undo_is_refused_if_record_changed_meanwhile(imported, secretary_client, monkeypatch):
    monkeypatch.setattr("cms.imports.tasks.MAX_INLINE_UNDO_RECORDS", 1)
    url = reverse("imports:undo", args=[imported.pk])
    assert "Annulation de l’import…" in get_html(secretary_client.post(url, follow=True))
    assert secretary_client.get(reverse("imports:progress", args=[imported.pk])).json()["waiting"]
    Organisation.objects.get(name="A").save()
    undo_import.call(imported.pk)
    page = get_html(secretary_client.get(reverse("imports:batch", args=[imported.pk])))
    assert "ne peut plus être annulé" in page
    assert "Ligne 2" in page
    assert Organisation.objects.count() == 2


def test_background_undo_is_idempotent_and_records_requester(imported, secretary_client, monkeypatch):
    monkeypatch.setattr("cms.imports.tasks.MAX_INLINE_UNDO_RECORDS", 1)
    secretary_client.post(reverse("imports:undo", args=[imported.pk]))
    undo_import.call(imported.pk)
    undo_import.call(imported.pk)
    assert not Organisation.objects.exists()
    imported.refresh_from_db()
    assert imported.status == "undone"
    assert imported.undone_by, "who asked for it, not the worker"
