"""Tests of the detection of patient identifiers in free text."""

import pytest

from association.records.social_security import contains_nir
from observatory.uploads.rules.identifiers import find_patient_identifier


def test_social_security_number_is_detected_by_its_checksum():
    assert contains_nir("2 55 08 14 168 025 38")
    assert not contains_nir("2 55 08 14 168 025 39")
    assert contains_nir(f"255082A168025{97 - 2550819168025 % 97:02}")


@pytest.mark.parametrize(
    "text", ["Mme Durand attend", "une patiente de 54 ans", "homme, 71 ans", "née le 3 mai", "vu 07/03/1948"]
)
def test_sentence_about_a_person_is_detected(text):
    assert find_patient_identifier(text)


@pytest.mark.parametrize(
    "text", ["Bloc fermé depuis le 12/11/2026", "Poste vacant depuis 2 ans", "3 patients attendent un PET"]
)
def test_sentence_about_a_ward_is_not_flagged(text):
    assert not find_patient_identifier(text)


def test_sentence_with_a_social_security_number_is_detected():
    assert "sécurité sociale" in find_patient_identifier("dossier 255081416802538 en attente")
