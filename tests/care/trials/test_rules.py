"""The pure rules of trials, and the reader of the register's records."""

import json
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from care.trials import register, rules
from care.trials.rules import Recruitment
from cms.core.errors import BusinessRuleError
from tests.care.trials.factories import PARIS, RODEZ, build_location, build_record

OCCITANIE = ("09", "11", "12", "30", "31", "32", "34", "46", "48", "65", "66", "81", "82")
statuses = st.sampled_from(Recruitment.values)


def read(*locations, departments=OCCITANIE, **fields):
    return register.read_study(build_record(1, *locations, **fields), departments)


@given(local=st.just("") | statuses, old=statuses, new=statuses)
def test_new_stop_always_applies_and_other_news_never_hide_a_local_status(local, old, new):
    status = rules.get_refreshed_status(shown=local or old, local=local, old=old, new=new)
    if new != old and new in rules.STOPPED:
        assert status in rules.STOPPED
    else:
        assert status == (local or new)


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("Institut Exemple ( Site 3105)", "Institut Exemple"),
        ("CHU Exemple /ID# 251234", "CHU Exemple"),
        ("Centre Exemple - 0012", "Centre Exemple"),
        ("Hôpital Exemple 2", "Hôpital Exemple 2"),
        ("Institut Exemple - Site de Rodez", "Institut Exemple - Site de Rodez"),
        ("Research Site", ""),
        ("Example Investigative Site", ""),
        ("Local Institution - 0042", ""),
        ("Investigational Site Number : 2500001", ""),
    ],
)
def test_site_name_loses_its_number_in_the_trial(written, name):
    assert rules.clean_site_name(written) == name


@pytest.mark.parametrize(
    ("condition", "codes"),
    [
        ("Anaplastic Lymphoma Kinase-positive NSCLC", ["thorax"]),
        ("Breast Cancer With Brain Metastases and Lung Metastases", ["senologie"]),
        ("Gallbladder Cancer", ["digestif"]),
        ("Upper Aerodigestive Tract Carcinoma", ["orl-cmf"]),
        ("Uveal Melanoma", ["ophtalmologie"]),
        ("Advanced Solid Tumors", ["polyvalente"]),
        ("Solid Tumor; Ovarian Carcinosarcoma", ["gynecologie", "polyvalente"]),
        ("Solid Tumor; Lymphoma", ["hematologie", "polyvalente"]),
        ("Neoplasms", []),
    ],
)
def test_organs_are_proposed_from_the_conditions(condition, codes):
    assert rules.propose_organs([condition], "A Study") == codes


@pytest.mark.parametrize(
    ("query", "criterion", "is_found"),
    [
        ("egfr", "EGFRm tumour", True),
        ("EGFR", "eGFR above 30 mL/min", False),
        ("ALK", "Alkaline phosphatase", False),
        ("MET", "All criteria are met", False),
        ("MET", "c-MET amplification", True),
        ("HER2", "HER-2-negative", True),
        ("HER-2", "HER2+", True),
        ("pdl1", "PD-L1 expression", True),
        ("BRCA", "gBRCA1/2 variant", True),
        ("métasta", "Metastatic disease", True),
        ("leucémie", "Acute leukaemia", True),
        ("V600", "BRAF V600E", True),
        ("KRAS G12C", "KRAS G12D", False),
    ],
)
def test_word_is_found_as_a_doctor_means_it(query, criterion, is_found):
    words = rules.index_words(criterion)
    assert all(pattern in words for pattern in rules.get_search_patterns(query)) == is_found


def test_excerpt_says_when_it_is_an_exclusion():
    criteria = read().values["criteria"]
    assert rules.find_excerpt(criteria, [" egfr "]) == rules.Criterion(
        "Documented EGFR mutation", "inclusion"
    )
    assert rules.find_excerpt(criteria, [" alk "]) == rules.Criterion("Known ALK fusion", "exclusion")
    assert rules.find_excerpt("Critères de non-inclusion :\n- ALK", [" alk "]).kind == "exclusion"
    assert rules.find_excerpt("* Absence of ALK fusion", [" alk "]).kind == "negation"
    assert (
        rules.find_excerpt("Exclusion Criteria:\nX\nCohort B inclusion criteria:\nALK", [" alk "]).kind
        == "inclusion"
    )


def test_record_is_read_whole():
    values = read(title="T" * 300, eligibilityCriteria="* Age \\>= 18\n  * Fit" + "." * 5000).values
    assert values["criteria"].startswith("* Age >= 18\n  * Fit")
    assert (len(values["title"]), len(values["criteria"])) == (300, 5019)
    assert (values["eu_number"], values["phase"], values["treatments"]) == (
        "2024-500001-12-00",
        "I/II",
        "Exemplinib",
    )


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({}, (True, False)),
        ({"minimumAge": "12 Years"}, (True, True)),
        ({"minimumAge": "6 Months", "maximumAge": "17 Years"}, (False, True)),
        ({"minimumAge": ""}, (True, False)),
        ({"minimumAge": "", "title": "A Pediatric Study"}, (True, True)),
    ],
)
def test_study_that_omits_its_minimum_age_is_not_taken_for_a_paediatric_one(fields, expected):
    values = read(**fields).values
    assert (values["for_adults"], values["for_children"]) == expected


@pytest.mark.parametrize(
    ("overall", "own", "status"),
    [
        ("RECRUITING", "NOT_YET_RECRUITING", "soon"),
        ("RECRUITING", None, "unknown"),
        ("UNKNOWN", "RECRUITING", "unknown"),
        ("SUSPENDED", "RECRUITING", "suspended"),
        ("ACTIVE_NOT_RECRUITING", None, "closed"),
        ("NOT_YET_RECRUITING", None, "soon"),
    ],
)
def test_site_is_open_only_if_both_it_and_the_study_are(overall, own, status):
    assert read(build_location(status=own), status=overall).locations[0].status == status


@pytest.mark.parametrize(
    ("place", "departments", "town"),
    [
        (RODEZ | {"city": "RODEZ Cedex 9"}, OCCITANIE, "Rodez"),
        (RODEZ | {"zip": "21027"}, OCCITANIE, "Rodez"),
        ({"city": "Rodez"}, OCCITANIE, "Rodez"),
        ({"city": "Boulogne"}, OCCITANIE, None),
        ({"city": "Valence"}, OCCITANIE, None),
        (
            {"city": "Saint-Pierre", "country": "Reunion", "geoPoint": {"lat": -21.3393, "lon": 55.4781}},
            ["974"],
            "Saint-Pierre",
        ),
        (PARIS, OCCITANIE, None),
        (RODEZ | {"country": "Spain"}, OCCITANIE, None),
        ({"city": "Avignon", "geoPoint": {"lat": 43.94834, "lon": 4.80892}}, OCCITANIE, None),
        ({"city": "Saint-Denis", "geoPoint": {"lat": 48.93564, "lon": 2.35387}}, OCCITANIE, None),
        ({"city": "Pierre-Bénite", "geoPoint": {"lat": 45.70359, "lon": 4.82424}}, ["69"], "Pierre-Bénite"),
        ({"city": "Pierre-Bénite", "zip": "69495"}, ["69"], "Pierre-Bénite"),
    ],
)
def test_only_sites_of_the_region_are_kept(place, departments, town):
    locations = read(build_location(place=place), departments=departments).locations
    assert [location.town.name for location in locations] == ([town] if town else [])


@pytest.mark.parametrize(
    ("contact", "phone"),
    [
        ({"phone": "+33 (0)5 36 49 00 01"}, "05 36 49 00 01"),
        ({"phone": "536490001", "phoneExt": "+33"}, "05 36 49 00 01"),
        ({"phone": "0536490001", "phoneExt": "12"}, "05 36 49 00 01 poste 12"),
        ({"phone": "202-555-0100"}, ""),
    ],
)
def test_only_a_french_telephone_is_kept(contact, phone):
    assert read(build_location(contacts=[contact])).locations[0].phone == phone


@pytest.mark.parametrize(
    ("document", "message"),
    [
        ({"studies": [build_record()], "nextPageToken": "x"}, "qu’une page"),
        ({"studies": [build_record()], "totalCount": 2}, "qu’une page"),
        ([], "aucun essai"),
        ("texte", "pas au format"),
    ],
)
def test_partial_file_is_refused(document, message):
    with pytest.raises(BusinessRuleError, match=message):
        register.read_file(json.dumps(document).encode(), OCCITANIE)


def test_file_may_be_an_answer_a_download_or_one_study():
    for document in ({"studies": [build_record()]}, [build_record()], build_record()):
        assert len(register.read_file(json.dumps(document).encode(), OCCITANIE).studies) == 1
    with pytest.raises(BusinessRuleError, match="pas un fichier JSON entier"):
        register.read_file(b'[{"protocolSection"', OCCITANIE)


def test_numbers_are_normalised_or_refused():
    assert rules.clean_nct_number("nct 0123 4567") == "NCT01234567"
    assert rules.clean_eu_number("2024–512345–12") == "2024-512345-12"
    with pytest.raises(ValueError, match="huit chiffres"):
        rules.clean_nct_number("NCT1")
    with pytest.raises(ValueError, match="EU CT"):
        rules.clean_eu_number("2024-5")


def test_recruitment_of_several_sites_is_that_of_the_most_open():
    assert rules.get_best_status(["closed", "open", "soon"]) == "open"
    assert rules.get_best_status([]) == "unknown"


@pytest.mark.parametrize(
    ("day", "status", "other_day", "is_later"),
    [
        (None, "closed", None, False), (None, "closed", 1, False), (1, "open", None, True),
        (2, "open", 1, True), (1, "closed", 2, False), (1, "closed", 1, True), (1, "open", 1, False),
    ],
)  # fmt: skip
def test_later_word_wins_and_on_the_same_day_a_stop(day, status, other_day, is_later):
    learned_on, other_learned_on = (number and date(2027, 1, number) for number in (day, other_day))
    assert rules.is_later_word(learned_on, status, other_learned_on) is is_later


@pytest.mark.parametrize(
    ("local", "old", "new", "status"),
    [
        ("open", "closed", "closed", "soon"),
        ("closed", "open", "suspended", "closed"),
        ("", "open", "", "unknown"),
    ],
)
def test_status_stands_without_news_and_a_local_closure_outweighs_a_suspension(local, old, new, status):
    assert rules.get_refreshed_status(shown="soon", local=local, old=old, new=new) == status


def test_one_cancer_among_the_conditions_is_enough():
    assert rules.is_about_cancer(["Asthma", "Lung Cancer"])
    assert not rules.is_about_cancer(["Asthma"])


def test_words_are_placed_in_the_heading_the_inclusion_criteria_or_the_rest():
    text = rules.build_search_text("EGFR", "ALK fusion\nExclusion criteria:\nKRAS")
    queries = ("egfr", "egfr alk", "egfr kras")
    assert [rules.get_word_place(text, rules.get_search_patterns(query)) for query in queries] == [0, 1, 2]


def test_search_drops_single_letters_and_takes_five_as_a_beginning():
    assert rules.get_search_patterns("à sein colon") == [" sein ", " colon"]


def test_excerpt_is_the_first_of_the_criteria_that_hold_the_most_words():
    assert rules.find_excerpt("ALK\nALK or EGFR\nEGFR and ALK", [" alk ", " egfr "]).text == "ALK or EGFR"


def test_long_excerpt_is_cut_only_after_the_sentence_that_holds_a_word():
    def shorten(line):
        return rules.find_excerpt(line, [" alk ", " egfr "]).text

    longest = "Known ALK. ".ljust(220, "X")
    assert shorten(longest) == longest
    assert shorten(f"{longest}X") == "Known ALK. […]"
    late = f"{'X' * 220}. Known ALK."
    assert shorten(late) == late
