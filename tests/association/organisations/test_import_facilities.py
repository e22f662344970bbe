"""Tests of importing the real facilities file, with its published errors."""

import csv
import io
import re
from decimal import Decimal
from pathlib import Path

import pytest
from django.conf import settings

from association.organisations.models import Organisation, OrganisationType
from association.organisations.rules.name_words import ACCENTED_WORDS
from association.records.names import normalize_for_search
from cms.imports.confirmation import confirm
from tests.cms.imports.helpers import count_states, csv_bytes, get_row_messages, upload
from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture

FILE = (Path(settings.BASE_DIR) / "demo/data/facilities-occitanie.csv").read_bytes()
ROWS = list(csv.DictReader(io.StringIO(FILE.decode())))

pytestmark = pytest.mark.django_db


@shared_fixture
def batch():
    return upload("facilities", FILE)


@shared_fixture
def imported(batch):
    confirm(batch=batch, user=UserFactory())
    return batch


def make_single_row_file(**values):
    """Return a CSV file holding the first row of the real file, with the given cells overridden."""
    row = ROWS[0] | values
    return csv_bytes([list(row), list(row.values())], separator=",")


def test_no_row_is_refused_and_nothing_is_lost(batch):
    assert count_states(batch) == {"new": 569}
    assert [row.raw for row in batch.rows.all()] == ROWS


def test_import_reports_repairs_warnings_and_omissions(batch):
    lines_by_message = {}
    for row in batch.rows.all():
        for text in get_row_messages(row):
            lines_by_message.setdefault(text.split(" :")[0].split(" (")[0], []).append(row.line)
    assert len(lines_by_message["Zéro de tête du n° FINESS rétabli"]) == 12
    assert len(lines_by_message["Position hors du département"]) == 6
    assert len(lines_by_message) == 2
    assert not batch.rows.filter(has_warning=True).exists(), "nothing is to be done about them"
    assert "ne contient pas les entités juridiques" in " ".join(batch.notes)


def test_site_is_formatted_for_public_display(imported):
    site = Organisation.objects.get(finess="090000019")
    assert site.name == "CENTRE HOSPITALIER SAINT LOUIS AX LES THERMES"
    assert site.display_name == "Centre hospitalier Saint Louis Ax les Thermes"
    assert (site.kind, site.sector, site.phone) == ("site", "public", "05 61 02 24 00")
    assert (site.street, site.postcode, site.city) == ("Place du Breilh", "09110", "Ax-les-Thermes")
    assert (site.latitude, site.longitude) == (Decimal("42.72005"), Decimal("1.83945"))
    assert str(site.department) == "Ariège (09)"
    assert site.type == OrganisationType.objects.get(code="hopital-proximite")
    assert site.source.startswith("Eurostat GISCO")
    assert f"{site.source_date:%d/%m/%Y}" == "06/03/2020"
    assert site.slug == "centre-hospitalier-saint-louis-ax-les-thermes-090000019"
    assert Organisation.objects.matching("ax thermes").get() == site


def test_street_number_and_locality_are_placed_correctly(imported):
    site = Organisation.objects.get(name__startswith="CHU MONTPELLIER SMUR ANTENNE CH LUNEL")
    row = next(row for row in ROWS if row["hospital_name"] == site.name)
    assert site.address_extra == row["site_name"] == "CH POLE SANTE LUNEL"
    mende = Organisation.objects.get(name="MOYEN SEJOUR HOPITAL LOZERE")
    assert mende.street == "51 avenue du 8 Mai 1945"


def test_a_position_outside_its_department_is_left_empty(imported):
    beziers = Organisation.objects.filter(finess__in=["340000033", "340008069", "340021211"])
    assert beziers.count() == 3
    assert not any(site.has_position for site in beziers)


def test_names_are_kept_and_only_usual_words_get_accents(imported):
    for site in Organisation.objects.all():
        assert normalize_for_search(site.display_name) == normalize_for_search(site.name)
        accented = {word.lower() for word in re.findall(r"\w+", site.display_name) if not word.isascii()}
        assert accented <= {"à", *ACCENTED_WORDS.values()}


def test_staff_corrections_are_kept_or_reported(imported):
    site = Organisation.objects.get(finess="090000019")
    site.display_name = "Hôpital d’Ax-les-Thermes"
    site.city = "Ax-les-Thermes"
    site.phone = "05 61 99 99 99"
    site.save()
    second_batch = upload("facilities", FILE)
    assert count_states(second_batch) == {"unchanged": 568, "changed": 1}
    row = second_batch.rows.get(state="changed")
    assert row.changes == {"phone": ["05 61 99 99 99", "05 61 02 24 00"]}


def test_non_profit_sector_is_not_overwritten_by_private():
    confirm(batch=upload("facilities", make_single_row_file(public_private="private")), user=None)
    Organisation.objects.update(sector="non_profit")
    assert count_states(upload("facilities", make_single_row_file(public_private="private"))) == {
        "unchanged": 1
    }


@pytest.mark.parametrize(
    ("cells", "column", "value", "text"),
    [
        ({"id": "90000018"}, "id", "90000018", "n’est pas valide"),
        ({"id": "12"}, "id", "12", "9 caractères"),
        ({"id": ""}, "id", "", "obligatoire"),
        ({"hospital_name": ""}, "hospital_name", "", "obligatoire"),
        ({"hospital_name": "X" * 201}, "hospital_name", "X" * 200, "201 caractères"),
        ({"lat": "1e1000000"}, "lat", "1e1000000", "pas un nombre"),
        ({"lat": "91"}, "lat", "91", "entre -90 et 90"),
        ({"lat": "NaN"}, "lat", "NaN", "pas un nombre"),
        ({"lon": ""}, "", "", "à la fois la latitude et la longitude"),
        ({"postcode": "9"}, "postcode", "9", "5 chiffres"),
        ({"tel": "12345678"}, "tel", "12345678", "10 chiffres"),
        ({"email": "pas une adresse"}, "email", "pas une adresse", "adresse e-mail"),
        ({"url": "javascript:alert(1)"}, "url", "javascript:alert(1)", "site internet"),
        ({"ref_date": "31/02/2020"}, "ref_date", "31/02/2020", "n’existe pas"),
        ({"ref_date": "01/01/1900"}, "ref_date", "01/01/1900", "doit être comprise entre"),
        ({"ref_date": "01/01/2999"}, "ref_date", "01/01/2999", "doit être comprise entre"),
    ],
)
def test_invalid_cell_is_named_and_rejects_its_row_only_if_required(cells, column, value, text):
    row = upload("facilities", make_single_row_file(**cells)).rows.get()
    is_required = column in ("id", "hospital_name", "postcode")
    assert row.state == ("refused" if is_required else "new")
    message = next(m for m in row.messages if m["level"] == ("error" if is_required else "warning"))
    assert (row.line, message["column"], message["value"]) == (2, column, value)
    assert text in message["text"]


def test_unknown_category_department_or_sector_only_warns():
    cells = {
        "id": "310781406",
        "facility_type": "Soucoupe volante",
        "postcode": "99123",
        "public_private": "martien",
    }
    row = upload("facilities", make_single_row_file(**cells)).rows.get()
    assert (row.state, row.has_warning) == ("new", True)
    assert len(get_row_messages(row)) == 3


def test_finess_leading_zero_is_not_restored_if_postcode_disagrees():
    row = upload("facilities", make_single_row_file(postcode="31000")).rows.get()
    assert row.state == "refused"
    assert "Il manque un chiffre" in str(row.messages)
