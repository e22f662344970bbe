"""Tests of the bundled vocabularies and of staff changes to them."""

import csv
from pathlib import Path

import pytest
from django.conf import settings
from django.core.management import call_command

from association.organisations import vocabularies
from association.organisations.imports.finess_activities import FORMER_MODALITIES
from association.organisations.models import (
    Authority,
    CancerActivity,
    Department,
    FinessCategory,
    OrganisationType,
    Region,
    SupportiveCare,
    TumourSite,
)
from association.people.models import Profession, Specialty
from association.reference.loading import Vocabulary, load_vocabularies, load_vocabulary

pytestmark = pytest.mark.django_db


def shipped(model, tmp_path, **changes):
    """Return a model's vocabulary as a later release would bundle it.

    Args:
        changes: Maps an entry's code (underscores for hyphens) to `{column: text}`.
    """
    vocabulary = next(v for v in vocabularies.VOCABULARIES if v.model is model)
    with vocabulary.path.open(encoding="utf-8", newline="") as file:
        rows = list(csv.DictReader(file, delimiter=";"))
    for row in rows:
        row.update(changes.get(row["code"].replace("-", "_"), {}))
    path = tmp_path / "next.csv"
    with path.open("w", encoding="utf-8", newline="") as file:
        writer = csv.DictWriter(file, rows[0].keys(), delimiter=";")
        writer.writeheader()
        writer.writerows(rows)
    return Vocabulary(model, path)


def test_all_french_territories_are_loaded():
    assert Region.objects.count() == 18
    assert Department.objects.count() == 101
    assert Department.objects.exclude(prefecture="").count() == 101
    occitanie = Department.objects.filter(region__name="Occitanie").values_list("code", "prefecture")
    assert dict(occitanie) == {
        "09": "Foix", "11": "Carcassonne", "12": "Rodez", "30": "Nîmes", "31": "Toulouse", "32": "Auch",
        "34": "Montpellier", "46": "Cahors", "48": "Mende", "65": "Tarbes", "66": "Perpignan",
        "81": "Albi", "82": "Montauban",
    }  # fmt: skip


def test_each_region_has_health_agency_and_old_authorities_are_retired():
    agencies = Authority.objects.filter(short_name__startswith="ARS", end_on=None)
    assert set(agencies.values_list("region", flat=True)) == set(
        Region.objects.values_list("code", flat=True)
    )
    ended = Authority.objects.filter(end_on__year=2010).values_list("short_name", flat=True)
    assert {"ARH", "URCAM", "MRS"} <= set(ended)


def test_every_category_of_facilities_file_has_default_type():
    with Path(settings.BASE_DIR, "demo/data/facilities-occitanie.csv").open(encoding="utf-8-sig") as file:
        labels = {row["facility_type"] for row in csv.DictReader(file)}
    assert set(FinessCategory.objects.exclude(default_type=None).values_list("label", flat=True)) >= labels


def test_both_cancer_activity_regimes_are_loaded_with_parents():
    assert CancerActivity.objects.filter(regime="2007", parent__code="2007-chirurgie").count() == 7
    pancreas = CancerActivity.objects.get(code="PTS05")
    assert [pancreas.parent.code, pancreas.parent.parent.code] == ["ME032", "MO008"]
    mentions = CancerActivity.objects.filter(regime="2022", level=CancerActivity.Level.MENTION)
    assert mentions.count() == 20
    assert not mentions.filter(parent=None).exists()


def test_licence_labels_keep_what_the_official_ones_include_or_exclude():
    labels = dict(CancerActivity.objects.values_list("code", "label"))
    for codes, words in [
        (("ME040", "ME041"), "de l’adulte, de l’enfant"),
        (("ME043", "ME044"), "y compris"),
        (("PTS01", "PTS07", FORMER_MODALITIES["69"]), "hors"),
    ]:
        for code in codes:
            assert words in labels[code].lower()


def test_other_vocabularies_are_loaded():
    seed = TumourSite.objects.exclude(source__contains="à vérifier")
    assert seed.count() == 11
    assert SupportiveCare.objects.filter(basket="core").count() == 4
    assert Profession.objects.get(code="21").label == "Pharmacien"
    assert Specialty.objects.get(code="SM37").family == Specialty.Family.ONCOLOGY


@pytest.mark.parametrize("model", [OrganisationType, FinessCategory, TumourSite, SupportiveCare, Profession])
def test_every_bundled_value_has_a_source(model):
    assert not model.objects.filter(source="").exists()


def test_loading_again_changes_nothing(django_assert_max_num_queries, capsys):
    with django_assert_max_num_queries(60):
        call_command("load_reference")
    assert "0 ajoutées, 0 mises à jour" in capsys.readouterr().out


def test_a_label_changed_by_staff_survives_the_next_version(tmp_path):
    OrganisationType.objects.filter(code="ch").update(label="Hôpital public")
    new = {"ch": {"label": "Centre hospitalier général", "order": "35"}}
    result = load_vocabulary(shipped(OrganisationType, tmp_path, **new))
    entry = OrganisationType.objects.get(code="ch")
    assert entry.label == "Hôpital public"
    assert entry.order == 35, "what staff did not touch follows the product"
    assert (result.updated, result.customised) == (1, 1)


def test_unedited_label_is_updated_by_new_version(tmp_path):
    load_vocabulary(shipped(TumourSite, tmp_path, thorax={"label": "Cancers thoraciques"}))
    assert TumourSite.objects.get(code="thorax").label == "Cancers thoraciques"


def test_staff_entry_is_kept_when_its_code_is_later_bundled(tmp_path):
    OrganisationType.objects.filter(code="ors").delete()
    OrganisationType.objects.create(code="ors", label="Notre observatoire", family="coordination")
    load_vocabulary(shipped(OrganisationType, tmp_path))
    entry = OrganisationType.objects.get(code="ors")
    assert (entry.label, entry.family) == ("Notre observatoire", "coordination")


def test_an_entry_retired_by_staff_stays_retired(tmp_path):
    SupportiveCare.objects.filter(code="art-therapie").update(in_use=False)
    load_vocabulary(shipped(SupportiveCare, tmp_path, art_therapie={"label": "Art-thérapie (atelier)"}))
    entry = SupportiveCare.objects.get(code="art-therapie")
    assert (entry.in_use, entry.label) == (False, "Art-thérapie (atelier)")


@pytest.mark.django_db
def test_upgrade_adds_new_professions_except_those_that_staff_had_created():
    Profession.objects.filter(
        code__in=("aide-soignant", "cadre-de-sante", "ipa", "interne", "autre")
    ).delete()
    Profession.objects.create(code="as", label="aide-soignant")
    assert load_vocabularies().added == 4
    assert Profession.objects.get(label__iexact="Aide-soignant").code == "as"
