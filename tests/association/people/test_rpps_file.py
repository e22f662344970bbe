"""Tests of loading the RPPS register file: columns matched by name, streaming filter, full replacement."""

import contextlib
import io
import tracemalloc
import zipfile
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command
from hypothesis import given
from hypothesis import strategies as st

from association.organisations.models import Region, TerritorySettings
from association.people.models import Person, Profession, RppsEntry, RppsLoad
from association.people.rules.rpps_comparison import capitalize_name, get_register_differences
from association.people.rules.rpps_file import (
    COLUMN_HEADINGS,
    MissingColumns,
    get_column_positions,
    parse_activity_line,
)
from association.people.services.rpps_file import check_header, get_file_date, load_rpps
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from demo.people import rpps
from tests import factories, files
from tests.association.people.rpps_lines import HEADER, NAMES, line, lines

pytestmark = pytest.mark.django_db

ANNE = {"number": rpps(1), "title": "Docteur", "last_name": "LE GOFF", "first_name": "Anne", "skill": "SM36"}


def text(*rows, header=HEADER):
    return "\n".join([header, *rows, ""]).encode()


def load(*rows, departments=("31",), header=HEADER):
    return load_rpps(
        stream=io.BytesIO(text(*rows, header=header)), departments=departments, file_date=date(2026, 10, 8)
    )


def zipped(name="PS_LibreAcces_Personne_activite_202610080904.txt", content=b"", **others):
    output = io.BytesIO()
    with zipfile.ZipFile(output, "w", zipfile.ZIP_DEFLATED) as archive:
        for filename, body in {name: content, **others}.items():
            archive.writestr(filename, body)
    return output.getvalue()


def test_rows_of_one_person_form_one_entry_with_skills_and_workplaces():
    counts = load(
        line(**ANNE, workplace="CHU"),
        line(number=rpps(2), last_name="PETIT", first_name="Hugo"),
        line(**ANNE | {"skill": "SM54"}, workplace="Clinique"),
        line(**ANNE, workplace="CHU"),
    )
    assert (counts.line_count, counts.professional_count, counts.unreadable_count) == (4, 2, 0)
    anne = RppsEntry.objects.get(number=rpps(1))
    assert (anne.specialty_codes, [workplace["name"] for workplace in anne.workplaces]) == (
        ["SM36", "SM54"],
        ["CHU", "Clinique"],
    )
    assert anne.file_date == date(2026, 10, 8)


def test_only_the_departments_of_the_network_are_kept():
    load(
        line(**ANNE),
        line(number=rpps(2), last_name="LYON", first_name="Hugo", department="69", postcode="69003"),
        line(number=rpps(3), last_name="SANS", first_name="Code", department="", postcode="31400"),
    )
    assert set(RppsEntry.objects.values_list("last_name", flat=True)) == {"LE GOFF", "SANS"}


def test_corsican_workplace_without_department_is_placed_by_its_postcode():
    load(line(**ANNE, department="", postcode="20000"), departments=("2A",))
    assert RppsEntry.objects.get().last_name == "LE GOFF"


def test_emails_and_phone_numbers_are_not_stored():
    load(line(**ANNE, email="secret@exemple.invalid", phone="0561999999"))
    stored = str(list(RppsEntry.objects.values()))
    assert "secret@" not in stored
    assert "0561999999" not in stored


def test_columns_are_found_by_their_name_in_any_order():
    names = list(reversed(NAMES))
    cells = dict(zip(NAMES, line(**ANNE).split("|"), strict=True))
    load("|".join(cells[name] for name in names), header="\ufeff" + "|".join(names))
    assert RppsEntry.objects.get().first_name == "Anne"


@given(st.sets(st.sampled_from(sorted(COLUMN_HEADINGS.values())), min_size=1, max_size=4))
def test_missing_columns_are_named_in_error(lacking):
    with pytest.raises(MissingColumns) as excinfo:
        get_column_positions("|".join(name for name in NAMES if name not in lacking))
    assert set(excinfo.value.names) == lacking
    assert all(f"« {name} »" in str(excinfo.value) for name in lacking)


@given(st.text(max_size=300))
def test_no_row_aborts_the_import(junk):
    with contextlib.suppress(ValueError):
        parse_activity_line(junk, get_column_positions(HEADER), {"31"})


def test_damaged_lines_are_counted_and_left_out():
    counts = load(line(**ANNE), "8|123", line(**ANNE | {"number": "10001234568"}))
    assert (counts.professional_count, counts.unreadable_count) == (1, 2)


@pytest.mark.parametrize(
    ("rows", "options", "message"),
    [
        ([], {}, "Ce fichier ne contient aucun professionnel de ces départements"),
        ([line(**ANNE)], {"departments": ()}, "Choisissez d’abord la région"),
        ([line(**ANNE)], {"header": "Nom;Prénom"}, "il manque les colonnes « Type d'identifiant PP »"),
    ],
)
def test_refused_file_keeps_current_register(rows, options, message):
    load(line(**ANNE))
    with pytest.raises(BusinessRuleError, match=message):
        load(*rows, **options)
    assert RppsEntry.objects.count() == 1


def test_new_file_replaces_whole_register():
    load(line(**ANNE))
    load(line(number=rpps(2), last_name="PETIT", first_name="Hugo"))
    assert RppsEntry.objects.get().number == rpps(2)


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (text(line(**ANNE)).decode().encode("latin-1", "replace"), "UTF-8"),
        (text("x" * 200_000), "trop longue"),
        (zipped(content=b"", **{"PS_LibreAcces_Personne_activite_2.txt": b""}), "un seul fichier"),
        (zipped(name="lisezmoi.md"), "un seul fichier"),
        (zipped(content=text(line(**ANNE)))[:-40], "il manque|abîmée|UTF-8"),
    ],
)
def test_non_register_file_is_refused(content, message):
    with pytest.raises(BusinessRuleError, match=message):
        load_rpps(stream=io.BytesIO(content), departments=["31"], file_date=date(2026, 1, 1))


def test_an_archive_of_thousands_of_entries_is_not_opened():
    content = zipped(content=text(line(**ANNE)), **{str(number): b"" for number in range(5001)})
    with pytest.raises(BusinessRuleError, match="endommagée"):
        load_rpps(stream=io.BytesIO(content), departments=["31"], file_date=date(2026, 1, 1))


def test_non_streamable_archive_is_refused():
    bomb = files.bomb("PS_LibreAcces_Personne_activite.txt", zipfile.ZIP_BZIP2)
    tracemalloc.start()
    with pytest.raises(BusinessRuleError, match="endommagée"):
        check_header(io.BytesIO(bomb))
    assert tracemalloc.get_traced_memory()[1] < 5_000_000
    tracemalloc.stop()


def test_open_data_archive_is_read_directly():
    content = zipped(content=text(line(**ANNE)), **{"PS_LibreAcces_SavoirFaire_202610080904.txt": b"x"})
    load_rpps(stream=io.BytesIO(content), departments=["31"], file_date=date(2026, 1, 1))
    assert RppsEntry.objects.count() == 1


def test_file_date_is_read_from_its_name():
    assert get_file_date("PS_LibreAcces_Personne_activite_202610080904.txt") == date(2026, 10, 8)
    assert get_file_date("extrait_20269999.txt") == factories.today()


def test_load_rpps_command_loads_local_file(tmp_path, capsys):
    file = tmp_path / "PS_LibreAcces_Personne_activite_202610080904.txt"
    file.write_bytes(text(line(**ANNE)))
    call_command("load_rpps", str(file), departments=["31"])
    assert "1 professionnels gardés" in capsys.readouterr().out
    assert RppsLoad.objects.get().status == "done"
    with pytest.raises(CommandError, match="Choisissez d’abord la région"):
        call_command("load_rpps", str(file))


@pytest.fixture
def secretary(staff_client):
    territory = TerritorySettings.load()
    territory.region = Region.objects.get(name="Occitanie")
    territory.save()
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)


def test_uploaded_file_is_loaded(secretary):
    file = SimpleUploadedFile("PS_LibreAcces_Personne_activite_202610080904.txt", text(line(**ANNE)))
    page = secretary.post("/admin/rpps/", {"file": file}, follow=True).text
    assert "Le fichier est importé : 1 professionnel" in page
    load = RppsLoad.objects.get()
    assert (load.status, load.file.name, load.professional_count) == ("done", "", 1)
    assert "8 octobre 2026" in page


def test_invalid_upload_is_refused_by_form(secretary):
    cases = [
        ("registre.csv", text(line(**ANNE)), "Seuls les fichiers .txt et .zip"),
        ("registre.txt", b"Nom|Pr\xc3\xa9nom\n", "il manque"),
        ("registre.zip", b"PK\x03\x04cass\xc3\xa9", "il manque"),
    ]
    for name, content, message in cases:
        page = secretary.post("/admin/rpps/", {"file": SimpleUploadedFile(name, content)}).text
        assert message in page, name
        assert not RppsLoad.objects.exists(), name


def test_register_search_result_prefills_person_form(secretary):
    load(line(**ANNE))
    for query in ("goff anne", rpps(1), "ANNE"):
        page = secretary.get("/admin/rpps/chercher/", {"q": query}).text
        assert "Oncologie (option médicale)" in page
    entry = RppsEntry.objects.get()
    form = secretary.get("/admin/person/new/", {"rppsentry": entry.pk}).context["form"]
    assert (form["last_name"].value(), form["title"].value(), form["rpps"].value()) == (
        "Le Goff",
        "dr",
        rpps(1),
    )
    assert form["professions"].value() == [Profession.objects.get(code="10").pk]
    assert not Person.objects.exists()


def test_register_search_links_to_existing_person(secretary):
    load(line(**ANNE))
    person = factories.person(rpps=rpps(1))
    page = secretary.get("/admin/rpps/chercher/", {"q": "goff"}).text
    assert f"/admin/person/inspect/{person.pk}/" in page
    assert "rppsentry" not in page


def test_search_returns_many_results(secretary):
    load(*(line(number=rpps(rank), last_name="GOFF", first_name=f"N{rank}") for rank in range(7)))
    assert len(secretary.get("/admin/rpps/chercher/", {"q": "goff"}).context["results"]) == 7


def test_detail_page_shows_differences_and_offers_update(secretary):
    load(line(**ANNE))
    person = factories.person(first_name="Anne", last_name="Martin", rpps=rpps(1))
    detail_page = secretary.get(f"/admin/person/inspect/{person.pk}/").text
    for expected in ("Au RPPS", "Le Goff", "Médecin", "Oncologie (option médicale)"):
        assert expected in detail_page
    entry = RppsEntry.objects.get()
    form = secretary.get(f"/admin/person/edit/{person.pk}/", {"rppsentry": entry.pk}).context["form"]
    assert form["last_name"].value() == "Le Goff"
    person.refresh_from_db()
    assert person.last_name == "Martin"


def test_detail_page_hides_register_without_permission(staff_client):
    load(line(**ANNE))
    person = factories.person(first_name="Anne", last_name="Martin", rpps=rpps(1))
    detail_page = staff_client(Role.TRAINING_MANAGER).get(f"/admin/person/inspect/{person.pk}/")
    assert "Au RPPS" not in detail_page.text


def test_upper_case_names_are_proposed_in_title_case():
    assert [capitalize_name(name) for name in ("LE GOFF", "D'ARTAGNAN", "MARTIN-ROQUES", "McDonald")] == [
        "Le Goff", "D'Artagnan", "Martin-Roques", "McDonald",
    ]  # fmt: skip


def test_comparison_ignores_case_and_accents():
    record = {
        "last_name": "Lévy",
        "first_name": "Éva",
        "professions": {"10": "Médecin", "x": "Autre"},
        "specialties": {},
    }
    register = {"last_name": "LEVY", "first_name": "Eva", "professions": {"10": "Médecin"}, "specialties": {}}
    assert get_register_differences(record, register) == []


@pytest.mark.slow
def test_loading_sixty_thousand_lines_peaks_under_40_mb(tmp_path):
    peaks = {}
    for number in (2_000, 60_000):
        path = tmp_path / "long.txt"
        with path.open("w") as file:
            file.writelines(f"{row}\n" for row in [HEADER, *lines(number)])
        tracemalloc.start()
        with path.open("rb") as stream:
            counts = load_rpps(stream=stream, departments=["31", "34", "81"], file_date=date(2026, 1, 1))
        peaks[number] = tracemalloc.get_traced_memory()[1] / 1024**2
        tracemalloc.stop()
        assert counts.line_count == number
    assert RppsEntry.objects.count() == counts.professional_count > 15_000
    assert peaks[60_000] < 40
