"""Tests of importing the two FINESS+ JSON files, with synthetic data."""

import gzip
import json
from datetime import date
from decimal import Decimal

import pytest
from django.urls import reverse

from association.organisations.imports.finess_values import get_finess_department
from association.organisations.models import CancerActivity, Organisation, TreatmentLicence
from cms.imports import analysis, streams
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from cms.imports.models import ImportBatch
from cms.imports.undo import undo
from tests.association.organisations.finess_files import (
    build_ege,
    build_holder,
    build_json_file,
    build_licence,
    build_pmej,
    build_site_activity,
    make_finess,
    make_siret,
)
from tests.association.organisations.import_helpers import post_file, stage_file
from tests.cms.imports.helpers import count_states, get_row_messages
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db


def stage_structures(*entities, departments=("31",), scope="facilities", name="s.json", content=None, **root):
    content = build_json_file(*entities, **root) if content is None else content
    return stage_file("finess-plus", name, content, departments=list(departments), scope=scope)


def stage_activities(*entities, departments=("31",), name="a.json", content=None, **root):
    content = build_json_file(*entities, **root) if content is None else content
    return stage_file("finess-activites", name, content, departments=list(departments))


def run_import(batch):
    assert batch.error == ""
    confirm(batch=batch, user=UserFactory(), is_question_accepted=True)
    return batch


def create_known_organisation(rank, **fields):
    fields = {"kind": "site", "department_id": "31", "name": f"CLINIQUE SYNTHETIQUE {rank}"} | fields
    return Organisation.objects.create(finess=make_finess(rank), **fields)


# --- structures ---------------------------------------------------------------------------


@pytest.mark.parametrize("zipped", [False, True])
def test_site_is_imported_with_its_geographical_address(zipped):
    name = "s.json.gz" if zipped else "s.json"
    batch = run_import(stage_structures(build_pmej(1, build_ege(1)), name=name, zipped=zipped))
    assert "Fichier FINESS+ du 20/05/2026 : 1 site lu, 1 ligne retenue." in batch.notes
    site = Organisation.objects.get()
    assert (site.finess, site.siret, site.kind) == (make_finess(1), make_siret(1), "site")
    assert site.name == "CLINIQUE SYNTHETIQUE NUMERO 1"
    assert (site.street, site.postcode, site.city) == ("12 rue de l’Exemple", "31000", "Ville-Exemple")
    assert (site.latitude, site.longitude) == (Decimal("43.60450"), Decimal("1.44400"))
    assert (site.phone, site.email) == ("05 61 00 00 00", "accueil@exemple.invalid")
    assert str(site.department) == "Haute-Garonne (31)"


@pytest.mark.parametrize(
    ("place", "expected"),
    [
        ({"coordonneeX": "43.60450", "coordonneeY": "1.44400"}, ("43.60450", "1.44400")),
        ({"coordonneeX": 1.444, "coordonneeY": 43.6045}, ("43.60450", "1.44400")),
        ({"coordonneeX": "0", "coordonneeY": "0"}, None),
        ({"coordonneeX": "0.0", "coordonneeY": 0}, None),
        ({"coordonneeX": "574357", "coordonneeY": "6279642"}, ("43.60455", "1.44419")),
        ({"coordonneeX": "120", "coordonneeY": "35"}, None),
        ({"coordonneeX": "ailleurs", "coordonneeY": None}, None),
        ({}, None),
    ],
)
def test_swapped_coordinates_are_fixed_and_zeros_ignored(place, expected):
    site = build_ege(1)
    site["adresse"][1]["coordonneesGeographique"] = place
    run_import(stage_structures(build_pmej(1, site)))
    site = Organisation.objects.get()
    position = (site.latitude, site.longitude) if site.has_position else None
    assert position == (expected and pytest.approx(tuple(map(Decimal, expected)), abs=Decimal("0.0005")))


def test_overseas_position_is_read_from_the_degrees_not_from_the_local_projection():
    site = build_ege(1)
    site["adresse"][1] |= {"cogCommune": "97105", "codePostal": "97100"}
    site["adresse"][1]["coordonneesGeographique"] = {
        "coordonneeX": "635900.5", "coordonneeY": "1769300.5",
        "directionLatitude": "16.0", "directionLongitude": "-61.73",
    }  # fmt: skip
    run_import(stage_structures(build_pmej(1, site), departments=["971"]))
    assert Organisation.objects.get().longitude == Decimal("-61.73000")


@pytest.mark.parametrize(
    ("number", "code"), [("970400001", "974"), ("980500001", "976"), ("2A0000001", "2A")]
)
def test_finess_number_gives_its_department(number, code):
    assert get_finess_department(number) == code


def test_site_in_an_unknown_state_is_reported():
    row = stage_structures(build_pmej(1, build_ege(1) | {"etatObjet": "S"})).rows.get()
    assert row.state == "refused" and "État inconnu" in str(get_row_messages(row))


def test_non_geographical_address_is_ignored():
    site = build_ege(1)
    site["adresse"] = site["adresse"][:1]
    run_import(stage_structures(build_pmej(1, site)))
    site = Organisation.objects.get()
    assert (site.street, site.city, site.department_id) == ("", "", "31")


def test_2025_schema_keys_are_supported():
    entity = build_pmej(1, build_ege(1))
    entity["informationsGeneralesPmej"] = entity.pop("informationsGeneralesPMEJ")
    site = entity["ege"][0]
    site["informationsGeneralesEge"] = site.pop("informationsGeneralesEGE")
    site["categorieEntiteGeographiqueExercice"] = {
        "code": site.pop("categorieentiteGeographiqueExercice"), "system": "TRE_R66",
    }  # fmt: skip
    site["etatObjet"] = {"code": "A", "system": "TRE_G"}
    run_import(stage_structures(entity))
    assert Organisation.objects.get().type.code == "clinique"


def test_closure_updates_known_site_and_skips_unknown_site():
    closed_site = create_known_organisation(1)
    active = create_known_organisation(3)
    closed = [build_ege(rank, dateFermeture="2026-03-31") for rank in (1, 2)]
    inactive = build_ege(3) | {"etatObjet": "I"}
    batch = run_import(stage_structures(build_pmej(1, *closed, inactive)))
    closed_site.refresh_from_db()
    active.refresh_from_db()
    assert closed_site.closed_on == date(2026, 3, 31)
    assert active.closed_on is None
    assert "Inactif dans le fichier, sans date de fermeture" in str(
        [get_row_messages(row) for row in batch.rows.all()]
    )
    assert Organisation.objects.count() == 2
    undo(batch=batch, user=UserFactory())
    closed_site.refresh_from_db()
    assert closed_site.closed_on is None


def test_a_recorded_legal_entity_is_updated_and_none_is_created():
    entity = Organisation.objects.create(
        name="ENTITE D’AVANT", finess=make_finess(500_001), kind="legal_entity", street="1 rue du Siège"
    )
    batch = stage_structures(build_pmej(1, build_ege(1)), build_pmej(2, build_ege(2)))
    assert count_states(batch) == {"new": 2, "changed": 1}
    run_import(batch)
    entity.refresh_from_db()
    assert (entity.name, entity.kind, entity.street) == (
        "ENTITE SYNTHETIQUE 1", "legal_entity", "1 rue du Siège",
    )  # fmt: skip
    assert Organisation.objects.filter(kind="legal_entity").count() == 1
    assert not Organisation.objects.exclude(parent=None).exists(), "attaching is an act of the staff"


def test_reimporting_same_file_changes_nothing():
    run_import(stage_structures(build_pmej(1, build_ege(1), build_ege(2))))
    assert count_states(stage_structures(build_pmej(1, build_ege(1), build_ege(2)))) == {"unchanged": 2}


# --- bad files ----------------------------------------------------------------------------

WHOLE = build_json_file(build_pmej(1, *(build_ege(rank) for rank in range(1, 60))))
DAMAGED = bytearray(gzip.compress(WHOLE))
DAMAGED[len(DAMAGED) // 2] ^= 0xFF


@pytest.mark.parametrize(
    ("name", "content", "sentence"),
    [
        ("s.json.gz", gzip.compress(WHOLE)[:-400], "Ce fichier compressé est incomplet ou endommagé"),
        ("s.json.gz", bytes(DAMAGED), "endommagé"),
        ("s.json", WHOLE[:-400], "Ce fichier JSON est incomplet ou endommagé"),
        ("s.json", b"ce n'est pas du JSON", "Ce fichier JSON est incomplet ou endommagé"),
        ("s.json", WHOLE.decode().replace("SYNTHETIQUE", "É").encode("latin-1"), "incomplet ou endommagé"),
        ("s.json", b'{"type": "FeatureCollection", "features": []}', "n’est pas celui des structures"),
        ("s.json", b'{"pmej": [{"autre": 1}]}', "n’est pas celui des structures"),
        ("s.json", b'{"pmej": [1, 2, 3]}', "n’est pas celui des structures"),
        ("s.json", b'{"pmej": {"a": 1}}', "n’est pas celui des structures"),
        (
            "s.json",
            build_json_file(build_holder(1, (1, [build_site_activity("A")]))),
            "n’est pas celui des structures",
        ),
        (
            "s.json",
            build_json_file(build_pmej(1, build_ege(1, "81"))),
            "Aucun établissement de ces départements",
        ),
        (
            "s.json",
            build_json_file(build_pmej(1, build_ege(1)))[:-1] + b', "a": ' + b"[" * 99 + b"]" * 99 + b"}",
            "n’est pas celui",
        ),
        pytest.param(
            "s.json",
            build_json_file(build_pmej(1, build_ege(1)))[:-1] + b', "' + b"a" * 300_000 + b'": 1}',
            "n’est pas celui",
            id="long key",
        ),
        ("s.json", b'{"pmej": [' + b"[" * 1_000_000, "n’est pas celui des structures"),
        ("s.json", b'{"pmej": [' + b'["]\\"]",' * 200_000, "n’est pas celui des structures"),
    ],
)
def test_invalid_file_fails_with_message_and_changes_nothing(name, content, sentence):
    create_known_organisation(1)
    batch = stage_structures(name=name, content=content)
    assert batch.status == "failed"
    assert sentence in batch.error
    assert not batch.rows.exists()
    assert Organisation.objects.count() == 1


def test_structures_file_is_not_accepted_as_activities():
    create_known_organisation(1)
    assert "n’est pas celui des activités" in stage_activities(content=b'{"pmej": [{"autre": 1}]}').error
    assert "Aucun établissement de ces départements" in stage_activities(content=WHOLE).error


def test_invalid_values_in_entry_are_skipped():
    site = build_ege(1, siret=["x"], nomEgeLong={"a": "b"}) | {
        "contact": "x",
        "adresse": [3, None, {"usageAdresse": 3}],
    }
    batch = stage_structures(build_pmej(1, site) | {"ege": [site, 7, None, "x"]})
    assert count_states(batch) == {"new": 1}


def test_decompression_bomb_is_refused(monkeypatch):
    monkeypatch.setattr(streams, "MAX_UNZIPPED_STREAM_BYTES", streams.MEGABYTE)
    bomb = b'{"pmej": [' + b" " * (5 * streams.MEGABYTE)
    batch = stage_structures(name="s.json.gz", content=gzip.compress(bomb))
    assert batch.status == "failed"
    assert "Une fois décompressé, ce fichier dépasse" in batch.error


def test_unterminated_entry_is_refused(monkeypatch):
    monkeypatch.setattr(streams, "MAX_ENTRY_BYTES", streams.MEGABYTE)
    content = b'{"pmej": [' + json.dumps({"a": ["x" * 50] * 100_000}).encode() + b"]}"
    assert "n’est pas celui des structures" in stage_structures(content=content).error


def test_too_many_lines_for_a_preview_are_refused_before_any_is_staged(monkeypatch):
    monkeypatch.setattr(analysis, "MAX_ROWS", 2)
    batch = stage_structures(build_pmej(1, build_ege(1), build_ege(2), build_ege(3)))
    assert "Ce choix retient 3 lignes du fichier : le maximum est de 2." in batch.error
    assert not batch.rows.exists()


def test_interrupted_analysis_resumes(monkeypatch):
    monkeypatch.setattr(analysis, "ANALYSIS_CHUNK_SIZE", 2)

    class Killed(BaseException):
        """A simulated process death: as a BaseException, it bypasses the error handlers."""

    def kill():
        raise Killed

    real_analyse = analysis.analyse
    monkeypatch.setattr(analysis, "analyse", lambda pk, seconds: real_analyse(pk, after_each_chunk=kill))
    with pytest.raises(Killed):
        stage_structures(build_pmej(1, *(build_ege(rank) for rank in range(1, 8))))
    batch = ImportBatch.objects.get()
    assert (batch.status, batch.rows_done) == ("analysing", 2)
    real_analyse(batch.pk)
    batch.refresh_from_db()
    assert (batch.status, batch.rows.count()) == ("ready", 7)


# --- activities ---------------------------------------------------------------------------


def test_authorised_sites_get_their_status_and_their_licences(backoffice_client):
    site = create_known_organisation(1)
    content = build_json_file(
        build_holder(1, (1, [build_site_activity("A"), build_site_activity("B")]), licences=[
            build_licence("A"), build_licence("B", code="ME032", practice="PTS05"),
        ]),
        zipped=True,
    )  # fmt: skip
    post_file(backoffice_client, "finess-activites", "finess-activites.json.gz", content, departments=["31"])
    batch = ImportBatch.objects.get()
    analysis.analyse(batch.pk)
    preview = backoffice_client.get(reverse("imports:batch", args=[batch.pk])).text
    assert "Modifier 1 organisation" in preview
    assert "Autorisé" in preview
    assert "A6 – Mammaire (n° 76-A)" in preview
    backoffice_client.post(reverse("imports:confirm", args=[batch.pk]))
    assert not site.licences.exists(), "the changes must be reviewed first"
    backoffice_client.post(reverse("imports:confirm", args=[batch.pk]), {"answered": "on"})
    site.refresh_from_db()
    assert site.cancer_status == "authorised"
    licences = site.licences.order_by("number")
    assert [(row.activity.code, row.number, row.start_on) for row in licences] == [
        ("ME030", "76-A", date(2024, 6, 1)),
        ("PTS05", "76-B", date(2024, 6, 1)),
    ]
    detail = backoffice_client.get(reverse("organisation:inspect", args=[site.pk])).text
    assert "Autorisations en cancérologie" in detail
    assert "Pancréas" in detail
    assert "76-B" in detail

    backoffice_client.post(reverse("imports:undo", args=[batch.pk]))
    site.refresh_from_db()
    assert site.cancer_status == "unknown"
    assert not TreatmentLicence.objects.exists()


@pytest.mark.parametrize(
    ("what", "granted"),
    [
        (build_site_activity("A", etatObjet="I"), build_licence("A")),
        (build_site_activity("A", events=("010", "012", "015")), build_licence("A")),
        (build_site_activity("A", events=("012", "015", "031")), build_licence("A")),
        (build_site_activity("A", events=("012", "026")), build_licence("A")),
        (build_site_activity("A", events=("010",)), build_licence("A")),
        (build_site_activity("A", events=()), build_licence("A")),
        (build_site_activity("A", dateFinEffectiveActivite="2026-05-19"), build_licence("A")),
        (build_site_activity("A"), build_licence("A", etatObjet="I")),
        (build_site_activity("A"), build_licence("A", dateFinEffectiveActivite="2025-12-31")),
        (
            build_site_activity("A"),
            build_licence("A") | {"evenement": build_site_activity("A", ("010", "013"))["evenement"]},
        ),
        (build_site_activity("autre"), build_licence("A")),
    ],
)
def test_inactive_activity_grants_no_authorisation(what, granted):
    create_known_organisation(1)
    batch = stage_activities(build_holder(1, (1, [what]), licences=[granted]))
    assert "Aucun site autorisé en cancérologie" in batch.error


def test_non_cancer_activities_are_ignored():
    create_known_organisation(1)
    other = build_licence("A")
    equipment = build_licence("B")
    other["nature"]["caracteristiquesSpecifiques"]["typeActiviteAMM"]["activiteAMM"] = "QA001"
    equipment["nature"] = {"codeNature": "EML", "caracteristiquesSpecifiques": {"typeActiviteEML": {}}}
    batch = stage_activities(
        build_holder(
            1, (1, [build_site_activity("A"), build_site_activity("B")]), licences=[other, equipment]
        )
    )
    assert "Aucun site autorisé en cancérologie" in batch.error


def test_licensed_site_that_no_file_names_is_refused_then_named_by_hand():
    batch = stage_activities(build_holder(1, (2, [build_site_activity("A")]), licences=[build_licence("A")]))
    row = batch.rows.get(state="refused")
    assert make_finess(2) in row.title
    assert "finess-structures" in str(get_row_messages(row))
    analysis.reanalyse(
        batch, {row.line: row.raw | {"Nom": "Centre", "Code postal et commune": "31600 Muret"}}
    )
    run_import(batch)
    assert TreatmentLicence.objects.get().organisation.town == "Muret"


def test_licence_brings_in_its_site_whatever_its_category():
    others = [build_ege(rank) | {"categorieentiteGeographiqueExercice": "698"} for rank in (2, 3)]
    run_import(stage_structures(build_pmej(1, build_ege(1), *others)))
    batch = stage_activities(build_holder(1, (2, [build_site_activity("A")]), licences=[build_licence("A")]))
    assert get_format(batch.format).get_confirmation_question(batch)
    run_import(batch)
    site = TreatmentLicence.objects.get().organisation
    assert (site.finess, site.street, site.cancer_status) == (
        make_finess(2),
        "12 rue de l’Exemple",
        "authorised",
    )
    assert Organisation.objects.count() == 2
    undo(batch=batch, user=UserFactory())
    assert Organisation.objects.get().finess == make_finess(1)


def test_only_the_latest_structures_file_is_kept():
    run_import(stage_structures(build_pmej(1, build_ege(1))))
    latest = run_import(stage_structures(build_pmej(1, build_ege(2))))
    run_import(
        stage_activities(build_holder(1, (1, [build_site_activity("A")]), licences=[build_licence("A")]))
    )
    assert ImportBatch.objects.exclude(file="").get() == latest


def test_preview_names_only_the_licences_that_change():
    def stage(**codes):
        activities = [build_site_activity(key) for key in codes]
        licences = [build_licence(key, code=code) for key, code in codes.items()]
        return stage_activities(build_holder(1, (1, activities), licences=licences))

    create_known_organisation(1)
    run_import(stage(A="ME030", B="ME026", C="ME028"))
    batch = stage(A="ME030", D="ME028", E="ME029")
    [changes] = get_format(batch.format).describe_rows(list(batch.rows.all()))
    assert [(label, old[:2], new[:2]) for label, old, new in changes] == [
        ("Autorisations perdues", "A2", ""),
        ("Nouvelles autorisations", "", "A5"),
        ("Numéro ou date de fin", "A4", "A4"),
    ]


def test_next_file_ends_missing_licences_and_starts_new_ones():
    site = create_known_organisation(1)
    run_import(
        stage_activities(build_holder(1, (1, [build_site_activity("A")]), licences=[build_licence("A")]))
    )
    second_batch = stage_activities(
        build_holder(1, (1, [build_site_activity("A")]), licences=[build_licence("A")])
    )
    assert count_states(second_batch) == {"unchanged": 1}
    next_file = build_holder(
        1, (1, [build_site_activity("B")]), licences=[build_licence("B", code="ME042", modality="MO010")]
    )
    batch = run_import(stage_activities(next_file, generatedAt="2026-06-20T02:00:00Z"))
    periods = {row.number: (row.start_on, row.end_on) for row in site.licences.all()}
    assert periods == {
        "76-A": (date(2024, 6, 1), date(2026, 6, 20)),
        "76-B": (date(2024, 6, 1), None),
    }
    assert [row.number for row in site.licences.active(date(2026, 6, 19)).order_by("number")] == [
        "76-A", "76-B",
    ]  # fmt: skip
    undo(batch=batch, user=UserFactory())
    assert [(row.number, row.end_on) for row in site.licences.all()] == [("76-A", None)]


def test_lost_authorisation_ends_licences_and_is_reported():
    site = create_known_organisation(1)
    other = create_known_organisation(2)
    entity = build_holder(
        1, (1, [build_site_activity("A")]), (2, [build_site_activity("A")]), licences=[build_licence("A")]
    )
    run_import(stage_activities(entity))
    batch = stage_activities(build_holder(1, (2, [build_site_activity("A")]), licences=[build_licence("A")]))
    row = batch.rows.get(object_id=site.pk)
    assert "son statut est à revoir" in str(get_row_messages(row))
    run_import(batch)
    site.refresh_from_db()
    assert site.cancer_status == "authorised", "staff decide"
    assert not site.licences.open().exists()
    assert other.licences.open().count() == 1


def test_manual_status_is_kept_and_licences_are_recorded():
    site = create_known_organisation(1, cancer_status="associated", manual_fields=["cancer_status"])
    run_import(
        stage_activities(build_holder(1, (1, [build_site_activity("A")]), licences=[build_licence("A")]))
    )
    site.refresh_from_db()
    assert site.cancer_status == "associated"
    assert site.licences.get().activity == CancerActivity.objects.get(code="ME030")


@pytest.mark.parametrize(
    ("what", "granted"),
    [
        (build_site_activity("B"), build_licence("B", code="ME999")),
        (build_site_activity("B", events=("012", "099")), build_licence("B", code="ME042")),
        (build_site_activity("B", etatObjet="S"), build_licence("B", code="ME042")),
        (build_site_activity("B"), build_licence("B", code="ME042", etatObjet=None)),
    ],
)
def test_unknown_code_is_reported_and_not_published(what, granted):
    create_known_organisation(1)
    batch = stage_activities(
        build_holder(1, (1, [build_site_activity("A"), what]), licences=[build_licence("A"), granted])
    )
    assert "Code inconnu" in str(get_row_messages(batch.rows.get()))
    run_import(batch)
    assert TreatmentLicence.objects.get().activity == CancerActivity.objects.get(code="ME030")


def test_stopped_activity_ends_and_comes_back_when_it_starts_again():
    site = create_known_organisation(1)
    for events, count in [(("012",), 1), (("012", "015"), 0), (("012", "015", "012"), 1)]:
        run_import(
            stage_activities(
                build_holder(1, (1, [build_site_activity("A", events)]), licences=[build_licence("A")])
            )
        )
        assert site.licences.open().count() == count, events


def test_licence_that_has_yet_to_start_is_ended_with_the_others():
    site = create_known_organisation(1)
    granted = build_licence("A", dateDebutActiviteAutorisee="2090-01-01")
    run_import(stage_activities(build_holder(1, (1, [build_site_activity("A")]), licences=[granted])))
    run_import(
        stage_activities(build_holder(1, (1, [build_site_activity("A", ("010",))]), licences=[granted]))
    )
    assert not site.licences.open().exists()


def test_file_without_a_site_of_the_chosen_departments_ends_no_licence():
    create_known_organisation(1)
    run_import(
        stage_activities(build_holder(1, (1, [build_site_activity("A")]), licences=[build_licence("A")]))
    )
    elsewhere = build_holder(1) | {"ege": [{"numFinessEge": "010000001", "activitesExercees": []}]}
    assert "Aucun établissement de ces départements" in stage_activities(elsewhere).error


def test_announced_stop_is_the_end_of_the_licence():
    site = create_known_organisation(1)
    activity = build_site_activity("A")
    activity["evenement"].append({"codeEvenement": "015", "dateEvenement": "2090-01-01"})
    run_import(stage_activities(build_holder(1, (1, [activity]), licences=[build_licence("A")])))
    assert site.licences.get().end_on == date(2090, 1, 1)


def test_licence_of_2007_that_is_still_in_service_is_read():
    site = create_known_organisation(1)
    kind = {"activiteAMF": "18", "modaliteActivite": "91", "formeActivite": "00"}
    nature = {"codeNature": "AMF", "caracteristiquesSpecifiques": {"typeActiviteAMF": kind}}
    run_import(
        stage_activities(
            build_holder(
                1, (1, [build_site_activity("A")]), licences=[build_licence("A") | {"nature": nature}]
            )
        )
    )
    assert site.licences.get().activity.code == "2007-sein"
