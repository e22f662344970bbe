"""The spreadsheet import of trials."""

import pytest

from care.models import Trial, TrialSite
from cms.imports.undo import undo
from tests.care.factories import MENDE, create_facility
from tests.care.trials.factories import build_record, load
from tests.cms.imports.helpers import join_row_messages, run_import, stage_rows
from tests.public_site import make_territory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("facilities")
LINE = {
    "NCT": "nct 90000001",
    "Titre": "Un titre long " * 20,
    "Localisation": "Thorax",
    "Phase": "1/2",
    "Critères": "Mutation EGFR. " * 200,
    "Établissement": "Hôpital Exemple",
    "Commune": "Toulouse",
    "Statut": "Ouvert",
}


@shared_fixture
def facilities():
    make_territory()
    create_facility("Hôpital Exemple")
    create_facility("Clinique du Causse", **MENDE)


def test_lines_of_one_number_are_its_sites_and_namesakes_stay_apart():
    second_site = LINE | {"Établissement": "Clinique du Causse", "Commune": "Mende", "Statut": "à venir"}
    batch = run_import("trials", LINE, second_site, LINE | {"NCT": "NCT90000002", "Localisation": ""})
    trial = Trial.objects.public().matching("EGFR").get()
    assert (trial.nct_number, trial.phase) == ("NCT90000001", "I/II")
    assert dict(trial.sites.values_list("town", "status")) == {"Toulouse": "open", "Mende": "soon"}
    assert Trial.objects.to_confirm().count() == 1
    undo(batch=batch, user=None)
    assert not Trial.objects.exists()


def test_import_leaves_the_text_of_the_register_and_can_be_undone():
    load(build_record(1))
    batch = run_import("trials", LINE | {"Statut": "Fermé", "Localisation": "Os"})
    assert (Trial.objects.get().title, TrialSite.objects.count()) == ("A Study of Exemplinib", 2)
    undo(batch=batch, user=None)
    assert (Trial.objects.get().tumour_sites.get().code, TrialSite.objects.get().status) == ("thorax", "open")


@pytest.mark.parametrize(
    ("cells", "message"),
    [({"NCT": ""}, "un numéro"), ({"NCT": "NCT1"}, "huit chiffres"), ({"Statut": ""}, "recrute")],
)
def test_line_needs_a_number_and_a_status(cells, message):
    assert message in join_row_messages(stage_rows("trials", LINE | cells).rows.get())


def test_coordinator_words_are_understood_and_a_child_trial_is_not_for_adults(monkeypatch):
    monkeypatch.setattr("cms.imports.confirmation.CHUNK_SIZE", 1)
    line = LINE | {"Localisation": "Poumon, Pédiatrie", "Phase": "IIb", "Statut": "En cours d'inclusion"}
    second_site = dict.fromkeys(LINE, "") | {
        "NCT": LINE["NCT"],
        "Établissement": "Clinique du Causse",
        "Commune": "Mende",
        "Statut": "Clos aux inclusions",
    }
    run_import("trials", line, second_site)
    trial = Trial.objects.get()
    assert (trial.audience, trial.phase) == ("Enfants", "II")
    assert {organ.code for organ in trial.tumour_sites.all()} == {"thorax", "pediatrie"}
    assert dict(trial.sites.values_list("town", "status")) == {"Toulouse": "open", "Mende": "closed"}


def test_european_number_may_be_in_the_nct_column_and_an_old_file_reopens_nothing():
    line = LINE | {"NCT": "2024-512345-12-00"}
    run_import("trials", line | {"Statut": "Fermé"})
    assert Trial.objects.get().numbers == [Trial.objects.get().eu_number]
    assert not stage_rows("trials", line).rows.get().is_included


def test_list_of_services_is_read_with_the_headings_that_the_changelog_gives():
    line = {
        "Référence": "S00012", "Titre": "Essai du poumon", "Nature": "Essais cliniques",
        "Organisation": "Hôpital Exemple", "Commune": "Toulouse", "En deux phrases": "Deux phrases.",
        "Commune de l’offre": "", "Téléphone public": "05 36 49 00 01", "Numéro NCT": "2024-512345-12-00",
        "Phase": "I/II", "Localisations": "Thorax ; Digestif", "Recrutement": "Non", "Critères": "EGFR",
        "Pour les enfants": "", "Organisation : référence": "",
    }  # fmt: skip
    run_import(
        "trials", line, line | {"Nature": "Soins de support", "Titre": "Psychologue", "Numéro NCT": ""}
    )
    trial = Trial.objects.public().get()
    assert (trial.title, trial.eu_number, trial.criteria) == ("Essai du poumon", "2024-512345-12-00", "EGFR")
    assert (trial.phase, trial.tumour_sites.count(), trial.sites.get().status) == ("I/II", 2, "closed")
