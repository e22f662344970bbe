"""Tests of the organisations spreadsheet: identifiers, links and the export/import round trip."""

import csv
from datetime import date, timedelta
from decimal import Decimal

import pytest
from django.urls import reverse

from association.finance.services.invoices import Customer
from association.organisations.models import Department, Organisation, TerritorySettings
from cms.core.dated import today
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from tests.association.finance.factories import make_invoice
from tests.cms.imports.helpers import count_states, get_row_messages, upload
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


def stage_single_row(**cells):
    batch = upload("organisations", [list(cells), list(cells.values())])
    return batch.rows.get()


def imported(**cells):
    batch = upload("organisations", [list(cells), list(cells.values())])
    confirm(batch=batch, user=None)
    return Organisation.objects.get(pk=batch.rows.get().effect.object_id)


BASE = {"Raison sociale": "CLINIQUE D’ESSAI", "Nature": "Entité juridique"}


def test_every_column_is_imported():
    network = OrganisationFactory()
    site = imported(
        **BASE | {"Nature": "site géographique"},
        **{
            "N° FINESS": "31 078 140 6",
            "N° SIRET": "443 061 841 00047",
            "Nom affiché": "Clinique d’Essai",
            "Sigle": "CE",
            "Entité juridique": network.reference,
            "Secteur": "prive",
            "Statut en cancérologie": "AUTORISÉ",
            "Pôle régional de recours": "oui",
            "Code postal": "9110",
            "Commune": "Ax-les-Thermes",
            "Latitude": "42,72005",
            "Longitude": "1.83945",
            "Téléphone": "561022400",
            "Adresse e-mail": "accueil@Exemple.INVALID",
            "Site internet": "www.exemple.invalid",
            "Fermé le": "31/12/2020",
        },
    )
    assert (site.finess, site.siret, site.short_name) == ("310781406", "44306184100047", "CE")
    assert (site.parent, site.sector, site.cancer_status) == (network, "private", "authorised")
    assert site.is_regional_referral_centre is True
    assert (site.postcode, site.department) == ("09110", Department.objects.get(code="09"))
    assert (site.latitude, site.longitude) == (Decimal("42.72005"), Decimal("1.83945"))
    assert (site.phone, site.email) == ("05 61 02 24 00", "accueil@exemple.invalid")
    assert (site.website, site.closed_on) == ("https://www.exemple.invalid", date(2020, 12, 31))


def test_town_without_postcode_is_located_in_region():
    TerritorySettings.objects.create(region=Department.objects.get(code="14").region)
    clinic = imported(**BASE, Commune="BAYEUX")
    assert (clinic.department_id, clinic.town) == ("14", "Bayeux")
    assert clinic.map_position


def test_two_digit_postcode_is_read_as_department():
    league = imported(**BASE, **{"Code postal": "44", "Commune": "Nantes"})
    assert (league.postcode, league.department_id) == ("", "44")
    assert league.map_position


def test_missing_display_name_is_the_name_as_typed():
    assert imported(**BASE).display_name == "CLINIQUE D’ESSAI"


@pytest.mark.parametrize("key", ["Référence", "N° FINESS", "N° SIRET"])
def test_row_matches_record_by_any_identifier(key):
    existing = OrganisationFactory(finess="310781406", siret="44306184100047", phone="")
    value = {"Référence": existing.reference, "N° FINESS": existing.finess, "N° SIRET": existing.siret}[key]
    row = stage_single_row(**{key: value, "Raison sociale": "", "Téléphone": "0561000000"})
    assert (row.state, row.object_id) == ("changed", existing.pk)
    assert row.changes == {"phone": ["", "05 61 00 00 00"]}


def test_row_without_identifier_matches_by_name_and_town():
    existing = OrganisationFactory(name="LIGUE", city="Albi")
    assert stage_single_row(**BASE | {"Raison sociale": "LIGUE"}, Commune="ALBI").object_id == existing.pk
    assert stage_single_row(**BASE | {"Raison sociale": "LIGUE"}, Commune="Foix").state == "new"


def test_two_identifiers_of_two_organisations_are_refused():
    OrganisationFactory(finess="310781406")
    other = OrganisationFactory(siret="44306184100047")
    row = stage_single_row(**BASE, **{"N° FINESS": "310781406", "N° SIRET": other.siret})
    assert row.state == "refused"
    assert f"« {other} »" in str(get_row_messages(row))


@pytest.mark.parametrize(
    ("cells", "message"),
    [
        ({"Référence": "O99999"}, "Aucune organisation ne porte cette référence."),
        ({"Référence": "douze"}, "Une référence s’écrit O suivi du numéro : O00012."),
    ],
)
def test_invalid_row_is_refused_with_reason(cells, message):
    row = stage_single_row(**BASE | cells)
    assert message in get_row_messages(row)
    assert get_format("organisations").describe_rows([row])[0], "the preview shows its cells"


def test_empty_cell_changes_nothing_and_vide_keyword_clears_field():
    existing = OrganisationFactory(finess="310781406", phone="05 61 00 00 00", city="Albi")
    row = stage_single_row(
        **{"N° FINESS": existing.finess, "Raison sociale": "", "Téléphone": "(vide)", "Commune": ""}
    )
    assert row.changes == {"phone": ["05 61 00 00 00", ""]}


def test_only_a_site_has_a_legal_entity():
    network = OrganisationFactory()
    row = stage_single_row(**BASE, **{"Entité juridique": network.reference})
    assert get_row_messages(row) == ["Seul un site peut dépendre d’une entité juridique."]
    site = OrganisationFactory(kind="site")
    assert "Aucune entité juridique" in str(
        get_row_messages(
            stage_single_row(**BASE | {"Nature": "Site géographique"}, **{"Entité juridique": site.reference})
        )
    )


def test_correcting_one_of_two_duplicates_frees_the_other():
    from cms.imports.uploads import correct_row

    rows = [["N° FINESS", "Raison sociale", "Nature"]]
    rows += [["310781406", name, "Entité juridique"] for name in ("A", "B")]
    batch = upload("organisations", rows)
    assert count_states(batch) == {"new": 1, "refused": 1}
    correct_row(batch=batch, line=2, cells={"N° FINESS": "310000484"})
    assert count_states(batch) == {"new": 2}
    row = correct_row(batch=batch, line=3, cells={"N° FINESS": "310000484"})
    assert "Même identifiant que la ligne 2" in str(get_row_messages(row))


@pytest.mark.parametrize("kind", ["csv", "xlsx"])
def test_reimporting_export_changes_nothing(backoffice_client, kind):
    entity = OrganisationFactory(
        name="=FORMULE(1)",
        short_name="@CH",
        finess="090000019",
        siret="44306184100047",
        latitude=Decimal("42.72005"),
        longitude=Decimal("-1.83945"),
        department=Department.objects.get(code="09"),
        phone="+376 871 000",
        email="a@exemple.invalid",
        website="https://exemple.invalid/?a=1;b=2",
        closed_on=date(2020, 12, 31),
        notes="- une ligne\n- « deux » ; trois\ttrois",
        cancer_status="associated",
        is_regional_referral_centre=True,
    )
    # Enough rows for the N+1 query check to detect one query per row.
    OrganisationFactory.create_batch(7, kind="site", parent=entity, name="'GUILLEMET", sector="non_profit")
    OrganisationFactory(kind="other", rna="W311234567", name='LIGUE "D’ESSAI"')
    content = backoffice_client.get(reverse("imports:export", args=["organisations", kind])).content
    batch = upload("organisations", content, name=f"f.{kind}")
    assert [(row.changes, get_row_messages(row)) for row in batch.rows.all()] == [({}, [])] * 9
    assert count_states(batch) == {"unchanged": 9}
    Organisation.objects.filter(kind="site").delete()
    Organisation.objects.all().delete()
    second_batch = upload("organisations", content, name=f"f.{kind}")
    assert set(count_states(second_batch)) == {"refused"}, "references that no longer exist are not reused"


def test_buyer_references_are_exported_and_imported(backoffice_client):
    references = {"service_code": "DAF", "order_number": "EJ-12", "requires_order_number": True}
    OrganisationFactory(**references)
    export = (
        backoffice_client.get(reverse("organisation:index"), {"export": "csv", "question": "[]"})
        .getvalue()
        .decode("utf-8-sig")
    )
    Organisation.objects.update(
        service_code="", order_number="", order_year=None, requires_order_number=False
    )
    [row] = csv.DictReader(export.splitlines(), delimiter=";")
    headings = ("Référence", "Code service Chorus Pro", "N° d’engagement", "Exige un n° d’engagement")
    imported(**{heading: row[heading] for heading in ("Raison sociale", *headings)})
    assert Organisation.objects.filter(**references).exists()


def test_old_spreadsheet_never_gives_this_year_a_former_order_number():
    hospital = OrganisationFactory(order_number="EJ-NEW")
    line = {
        "Référence": hospital.reference,
        "Raison sociale": hospital.name,
        "Sigle": "CH",
        "N° d’engagement": "EJ-OLD",
    }
    imported(**line)
    hospital.refresh_from_db()
    assert hospital.get_order_number(today().year) == "EJ-NEW"
    make_invoice(
        customer=Customer("CH", organisation=hospital, order_number="EJ-OLD"), on=today() - timedelta(366)
    )
    Organisation.objects.update(order_number="", order_year=None)
    imported(**line | {"Sigle": "CHE"})
    assert Organisation.objects.get().order_number == ""
