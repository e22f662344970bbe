"""Parsing of patients' search text, and geographic coverage of care needs."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.organisations.models import SupportiveCare
from care.care_services.areas import clean_area, get_area_departments
from care.care_services.kinds import SERVICE_KINDS_BY_CODE
from care.care_services.needs import NEEDS_BY_CODE, detect_needs
from care.coverage.rules import count_unreached, find_towns_within
from care.facilities.rules import distance_km
from care.models import CareService

PHRASES = {
    "parler": (
        "parler à quelqu'un", "j'ai besoin d'un psy", "psycologue",
        "sicologue", "je dors pas",
        "psychologe gratuit",
        "je n'ai pas le moral",
        "je suis angoissée", "je pleure tout le temps", "je me sens seule", "je n'arrive plus à dormir",
        "déprimé", "j'ai envie de mourir", "idées noires", "je veux en finir",
    ),
    "fatigue": ("je suis épuisé", "EPUISEE", "très fatiguée", "fatige", "je n'ai plus de force", "crevé"),
    "douleur": ("j'ai mal", "douleurs", "douleure", "je souffre", "soulager la douleur"),
    "manger": ("je n'ai plus d'appétit", "dieteticiene", "je perds du poids", "nutritioniste"),
    "bouger": ("faire du sport", "activité physique", "activite phisique", "yoga"),
    "image": ("perruque", "peruque", "je perds mes cheveux", "mes ongles"),
    "demarches": ("problèmes d'argent", "assistante sociale", "je ne peux plus payer mon loyer",
                  "assurence"),
    "transport": ("un taxi", "quelqu'un pour m'emmener à la radiothérapie", "hébergement", "où dormir"),
    "quotidien": ("crèche pendant la chimio", "garder mes enfants", "aide à domicile", "le ménage"),
    "travail": ("reprendre le travail", "mi-temps thérapeutique", "le dire à mon employeur"),
    "proches": ("mon mari est malade", "je suis aidante", "comment en parler aux enfants",
                "comment le dire à mes enfants", "ma mère a un cancer"),
    "rencontrer": ("groupe de parole", "assosiation", "rencontrer d'autres malades"),
    "intimite": ("sexualité", "plus de libido"),
    "fertilite": (
        "préservation de la fertilité", "preservation fertilite", "fertilitée", "fertillité",
        "avoir un enfant après", "congeler mes ovocytes",
    ),
    "domicile": ("HAD", "rester à la maison"),
    "chimio-domicile": ("chimio à domicile", "faire ma chimio chez moi", "chimiotherapie a la maison"),
    "heredite": ("est-ce héréditaire", "BRCA", "oncogenetique",
                 "ma mère et ma sœur ont eu un cancer du sein"),
    "second-avis": ("deuxième avis", "cancer rare"),
    "essai": ("essais cliniques", "un nouveau traitement"),
    "effets": ("effets secondaires",),
    "": (
        "présentation", "chimio", "bonjour", "couleur", "", "?",
        # Symptoms select no service: the visitor is given people to call.
        "j'ai de la fièvre", "je saigne", "envie de vomir", "diarrhée", "gros bras", "fourmis dans les pieds",
        "essoufflée et fatiguée, douleur dans la poitrine", "39 de température et très fatiguée",
        "j'ai mal dans la poitrine", "mollet gonflé et douloureux", "j'ai pris trop de morphine",
        "je n'arrive plus à bouger le bras", "je ne marche plus", "j'ai un poids sur la poitrine",
        "essoufflé je ne mange plus, vomis du sang",
    ),
}  # fmt: skip


@pytest.mark.parametrize(
    ("need", "typed"), [(need, detected) for need, its in PHRASES.items() for detected in its]
)
def test_needs_are_recognized_in_everyday_words_with_typos(need, typed):
    assert [detected.code for detected in detect_needs(typed)] == ([need] if need else [])


def test_two_needs_are_detected_in_one_sentence():
    assert [need.code for need in detect_needs("épuisée et j'ai peur")] == ["parler", "fatigue"]


@given(st.text(max_size=120))
def test_need_parser_accepts_any_text(text):
    assert set(detect_needs(text)) <= set(NEEDS_BY_CODE.values())


def test_needs_and_kinds_have_valid_references(db):
    care_types = set(SupportiveCare.objects.values_list("code", flat=True))
    assert {code for need in NEEDS_BY_CODE.values() for code in need.care_types} == care_types
    assert {code for need in NEEDS_BY_CODE.values() for code in need.kinds} <= set(SERVICE_KINDS_BY_CODE)
    field_names = {name for kind in SERVICE_KINDS_BY_CODE.values() for name in (*kind.fields, *kind.required)}
    assert field_names <= {*CareService.SUPPLY_FIELDS, *CareService.PRACTICAL_FIELDS}


def test_service_area_is_normalised_and_gives_its_departments():
    area = clean_area("48 ; 12100,\nmeyrueis 48150, 2a, 48")
    assert area == clean_area(area) == "48, 12100, Meyrueis (48150), 2A"
    assert get_area_departments(area) == {"48", "12", "2A"}


@pytest.mark.parametrize("typed", ["Mende", "99", "00000", "Nulle-Part 48000"])
def test_invalid_place_is_rejected(typed):
    with pytest.raises(ValueError, match="n’est pas reconnu"):
        clean_area(typed)


def test_coverage_counts_towns_and_population_beyond_60_km():
    towns = [(44 + km / 111.1951, 3) for km in (20, 59, 60, 75)]
    assert count_unreached(
        dict(enumerate((1000, 2000, 3000, 4000))), find_towns_within(towns, (44, 3), 60)
    ) == (1, 4000)


@given(st.floats(41, 51), st.floats(-1, 1), st.floats(-1, 1))
def test_planar_distance_matches_spherical_distance(north, up, across):
    place, town = (north, 3), (north + up, 3 + across)
    distance = distance_km(place, town)
    assert bool(find_towns_within([town], place, 60)) == (distance <= 60) or abs(distance - 60) < 0.3
