"""Tests of the display names proposed for upper-case names."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.organisations.rules.display_names import recase_facility_name, recase_street, recase_town
from association.records.names import normalize_for_search

CAPITALS = st.text(st.sampled_from("ABCDEFGHIJKLMNOPQRSTUVWXYZÉÈÀÇŒ0123456789 '’-().&\""), max_size=60)


@pytest.mark.parametrize(
    ("received", "shown"),
    [
        ("CENTRE HOSPITALIER DE LA HAUTE BIGORRE", "Centre hospitalier de la Haute Bigorre"),
        ("CENTRE HOSPITALIER D'AUCH - ANTENNE DE CONDOM", "Centre hospitalier d’Auch - antenne de Condom"),
        ("HJ PIJ ENFANTS PURPAN CHU TOULOUSE", "HJ PIJ enfants Purpan CHU Toulouse"),
        ("CHU MONTPELLIER SMUR ANTENNE CH LUNEL", "CHU Montpellier SMUR antenne CH Lunel"),
        ("SSR LES JARDINS DE SOPHIA", "SSR les Jardins de Sophia"),
        ("GCS IGOR 2", "GCS Igor 2"),
        ("CMP PSY SECTEUR 30 G 07 LE VIGAN", "CMP psy secteur 30 G 07 le Vigan"),
        ("HJ GUY MALE PRADES SECTEUR 2 66G02", "HJ Guy Male Prades secteur 2 66G02"),
        ("L'HOPITAL ST LOUP", "L’hôpital St Loup"),
        ("CENTRE DE LUTTE CONTRE LE CANCER", "Centre de lutte contre le cancer"),
        ("HOPITAL PRIVE DE LA RESIDENCE DU PARC", "Hôpital privé de la résidence du Parc"),
        ("CENTRE DE RADIOTHERAPIE DE L AIN", "Centre de radiothérapie de l’Ain"),
        ("HOSPITALISATION A DOMICILE À BLAMONT", "Hospitalisation à domicile à Blamont"),
        ("HOPITAL HENRI IV DU 8EME (SITE DE BDX)", "Hôpital Henri IV du 8eme (Site de BDX)"),
        ("S A CLINIQUE N DAME", "S A clinique N Dame"),
        ("CLINIQUE S A DU PARC", "Clinique S A du Parc"),
        ("CLINIQUE J'AIME", "Clinique J’Aime"),
        ("CMP SECTEUR 2 A ALBI BAT 12A", "CMP secteur 2 à Albi Bat 12A"),
        ("A DOMICILE", "A domicile"),
        ("Hopital  A Domicile", "Hopital A Domicile"),
        ("Clinique du Lac", "Clinique du Lac"),
        ("", ""),
    ],
)
def test_facility_names_are_recased(received, shown):
    assert recase_facility_name(received) == shown


def test_towns_and_streets_are_recased():
    assert recase_town("AX LES THERMES") == "Ax les Thermes"
    assert recase_town("LE VIGAN") == "Le Vigan"
    assert recase_town("Ax  LES Thermes") == "Ax LES Thermes"
    assert recase_street("ROUTE D ALBI") == "Route d Albi"
    assert recase_street("12B RUE DU DR ROUX CS 40001") == "12B rue du Dr Roux CS 40001"
    assert recase_street("PLACE DE L'EGLISE") == "Place de l’Eglise"


@given(st.one_of(CAPITALS, st.text(max_size=60)))
def test_only_letter_case_and_missing_accents_are_changed(name):
    for recase in (recase_facility_name, recase_town, recase_street):
        recased = recase(name)
        assert normalize_for_search(recased) == normalize_for_search(name)
        assert recase(recased) == recased or recased.isupper(), "proposing twice changes nothing more"
        accents = [c for c in name.lower() if ord(c) > 127 and c.isalpha()]
        kept = [c for c in recased.lower() if ord(c) > 127 and c.isalpha()]
        assert kept == accents or (recase is recase_facility_name and len(kept) > len(accents))
