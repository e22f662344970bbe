"""The recognition of health companies in free text."""

import pytest

from tests.training.billing.helpers import SIRET
from training.charter.rules.company_names import (
    find_companies,
    get_short_name,
    get_usual_name,
    identify_employer,
)

COMPANY = "Laboratoires Fictiva"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Soirée offerte par Laboratoires Fictiva", [COMPANY]),
        ("Merci à FICTIVA.", [COMPANY]),
        ("Merci à Fictivа", [COMPANY]),
        ("avec les laboratoires fictiva", [COMPANY]),
        ("Avec le soutien institutionnel de Roche et de MSD France", ["MSD", "Roche"]),
        ("Keytruda en première ligne : soirée MSD", ["MSD"]),
        ("Dîner d’AstraZeneca, de bioMérieux et de Sanofi-Aventis", ["AstraZeneca", "Sanofi", "bioMérieux"]),
        ("Merci aux laboratoires Pierre Fabre", ["Pierre Fabre"]),
        ("Dr Anne Petit, Roche", ["Roche"]),
        ("Inscription sur https://www.msd-france.invalid/soiree?a=1", ["MSD"]),
        ("compta@fictiva.invalid", [COMPANY]),
        ("Claire.Roche@chu.invalid ; https://visio.invalid/Roche/BMS", []),
        ("Dr Roche, Pr Anne Servier, Mme Bayer, avenue Pierre Fabre, CHD de LA ROCHE SUR YON", []),
        ("Buffet offert par Toulouse Métropole", []),
        ("Buffet offert par les Laboratoires Inconnua", ["Inconnua"]),
        ("Une approche solide comme la roche, à La Roche-sur-Yon", []),
        ("Repas offert par le réseau aux laboratoires de biologie", []),
    ],
)
def test_companies_are_found_in_text(text, expected):
    assert find_companies(text, [COMPANY, "Roche"]) == expected


@pytest.mark.parametrize(
    ("name", "siret", "expected"),
    [
        ("roche sas", "", "Roche"),
        ("Autre nom", SIRET, "Roche"),
        ("Clinique de la Roche", "", ""),
        ("Pfizer France", "", "Pfizer"),
        ("Fictiva SAS", "", COMPANY),
    ],
)
def test_employer_is_a_company_by_whole_name_or_siren(name, siret, expected):
    assert identify_employer(name, siret, {"Roche": SIRET[:9], COMPANY: None}) == expected


def test_name_loses_its_generic_words_unless_it_has_no_other():
    assert [get_short_name(name) for name in (COMPANY, "Groupe Santé")] == ["fictiva", "groupe sante"]


def test_known_company_has_its_usual_name():
    assert [get_usual_name(name) for name in ("Merck Sharp & Dohme SAS", COMPANY)] == ["MSD", COMPANY]


@pytest.fixture(autouse=True)
def _names_are_not_remembered():
    for function in (get_short_name, get_usual_name):
        function.cache_clear()
