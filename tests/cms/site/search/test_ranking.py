"""Tests of search matching and ranking, identical on both databases."""

from datetime import date

import pytest

from care.search import BOARD_SEARCH_KIND, SERVICE_SEARCH_KIND
from cms.site.pages.audiences import Audience
from cms.site.pages.indexing.search_kinds import NEWSLETTER_SEARCH_KIND
from cms.site.pages.indexing.search_text import Passage
from cms.site.search.models import SearchEntry, SearchSettings
from cms.site.search.ranking import run_search
from cms.site.search.views import SearchParameters
from knowledge.search_kinds import CANCER_SEARCH_KIND
from tests.cms.site.search.helpers import GUIDELINES, NEWS_SEARCH_KIND, search_items, search_titles

pytestmark = pytest.mark.both_databases


@pytest.fixture
def library(search_source):
    search_source.put("Dépistage organisé", "La mammographie est proposée tous les deux ans.")
    search_source.put("Préparer une consultation", "L’hôpital d’Évry et le réseau régional vous accueillent.")
    search_source.put("Cancer du sein", "Un parcours de soins.", kind=GUIDELINES)
    search_source.put("Le cancer du sein en chiffres", "Une nouvelle campagne.", kind=NEWS_SEARCH_KIND)
    search_source.put("Soins de support", "Après un cancer du sein, la fatigue se soigne.", kind=GUIDELINES)
    search_source.put("Oncogériatrie", "Les personnes âgées et leurs traitements.")
    search_source.store()
    return search_source


def test_accents_plurals_prefixes_and_apostrophes_are_ignored(library):
    for asked, title in [
        ("depistage", "Dépistage organisé"),
        ("DÉPISTAGE", "Dépistage organisé"),
        ("dépistages", "Dépistage organisé"),
        ("mammographies", "Dépistage organisé"),
        ("régionaux", "Préparer une consultation"),
        ("traitement", "Oncogériatrie"),
        ("oncogér", "Oncogériatrie"),
        ("mammo", "Dépistage organisé"),
        ("téléconsultation", "Préparer une consultation"),
        ("l'hôpital", "Préparer une consultation"),
        ("l’hopital d’evry", "Préparer une consultation"),
        ("hopital EVRY !", "Préparer une consultation"),
    ]:
        assert search_titles(q=asked) == [title], asked


def test_everyday_words_find_results(search_source):
    search_source.put("Instances", "Une assemblée, un conseil, un bureau.")
    search_source.put("Financement des formations", "Combien, et pour quoi.")
    search_source.put("Se faire aider", "Un lieu d’écoute à Rodez.")
    search_source.put("Un traitement par voie orale")
    search_source.put("Le président reçoit une subvention", kind=NEWS_SEARCH_KIND)
    search_source.store()
    for asked, title in [
        ("qui dirige", "Instances"),
        ("président", "Instances"),
        ("subvention", "Financement des formations"),
        ("qui paie ?", "Financement des formations"),
        ("aide rodez", "Se faire aider"),
        ("chimiothérapie orale", "Un traitement par voie orale"),
    ]:
        assert title in search_titles(q=asked)[:2], asked


def test_patients_wording_finds_only_fitting_content(search_source):
    for title in ("Vivre avec la fatigue", "Cancer du sein", "Cancers du sang", "RCP pédiatrique"):
        search_source.put(title)
    search_source.put("Démotinib : fiche patients", "Prendre ce médicament.")
    search_source.put("Saint-Gaudens", "Le plan suit.")
    search_source.put("Clinique", "Chirurgie (pancréas)")
    search_source.put("Préserver sa fertilité")
    search_source.store()
    for asked, titles in [
        ("je suis fatiguée", {"Vivre avec la fatigue"}),
        ("cancer du sain", {"Cancer du sein"}),
        ("cancer du sien", {"Cancer du sein"}),
        ("chimio effets secondaires", {"Démotinib : fiche patients"}),
        ("opération pancréas", {"Clinique"}),
        ("leucémie enfant", {"Cancers du sang", "RCP pédiatrique"}),
    ]:
        assert set(search_titles(q=asked)) == titles, asked
    assert search_titles(q="avoir un enfant après un cancer")[0] == "Préserver sa fertilité"


def test_valid_word_absent_from_site_is_not_corrected(search_source, client):
    search_source.put("Présentation du réseau")
    search_source.put("Fertilité et cancer")
    search_source.store()
    assert search_titles(q="préservation de la fertilité") == ["Fertilité et cancer"]
    page = client.get("/recherche/", {"q": "préservation de la fertilité"}).text
    assert "Aucun contenu ne mentionne «&nbsp;préservation&nbsp;»" in page
    assert search_titles(q="présentasion") == ["Présentation du réseau"]
    assert search_titles(q="préservations") == []
    assert search_titles(q="mon fer") == []


def test_typo_is_corrected_and_correction_is_shown(library, client):
    for asked in ["mamographie", "mammograhpie", "mammografie", "mamographies"]:
        assert search_titles(q=asked) == ["Dépistage organisé"], asked
        page = client.get("/recherche/", {"q": asked}).text
        assert f"Aucun résultat pour «&nbsp;{asked}&nbsp;»" in page, asked
        assert "pour «&nbsp;mammographie&nbsp;»" in page, asked


def test_title_match_outranks_text_match_and_guideline_outranks_news(library):
    assert search_titles(q="cancer du sein") == [
        "Cancer du sein",
        "Le cancer du sein en chiffres",
        "Soins de support",
    ]


def get_result_kinds(asked):
    entries = SearchEntry.objects.in_bulk()
    return [entries[pk].kind for pk in run_search(SearchParameters(asked)).ids]


def test_ties_are_ordered_by_kind(search_source):
    search_source.put("Chirurgie", kind=NEWS_SEARCH_KIND)
    search_source.put("Chirurgie", "Une page.")
    search_source.put("Chirurgie", kind=GUIDELINES)
    search_source.store()
    assert get_result_kinds("chirurgie") == ["referentiels", "pages", "actualites"]


def test_the_word_cancer_is_not_required(search_source):
    search_source.put("Chirurgie de la prostate")
    search_source.put("Cancer de la prostate")
    search_source.put("Cancer du sein")
    search_source.store()
    for asked in ["prostate", "cancer de la prostate", "k prostate"]:
        assert search_titles(q=asked) == ["Cancer de la prostate", "Chirurgie de la prostate"], asked
    assert len(search_titles(q="cancer")) == 2


def test_synonyms_match_whole_expressions_in_their_direction(search_source):
    SearchSettings.objects.create(synonyms="PAC = chambre implantable\r\npostiche > prothèse capillaire")
    for title in ("Le PAC", "Les chambres implantables", "Chambre seule", "Postiche", "Prothèse capillaire"):
        search_source.put(title)
    search_source.store()
    for asked, titles in [
        ("pac", {"Le PAC", "Les chambres implantables"}),
        ("une chambre implantable", {"Le PAC", "Les chambres implantables"}),
        ("chambre", {"Les chambres implantables", "Chambre seule"}),
        ("postiches", {"Postiche", "Prothèse capillaire"}),
        ("prothèse capillaire", {"Prothèse capillaire"}),
    ]:
        assert set(search_titles(q=asked)) == titles, asked


def test_word_itself_outranks_its_one_way_synonym(search_source):
    search_source.put("Chirurgie digestive")
    search_source.put("Chirurgie du pancréas")
    search_source.store()
    assert search_titles(q="pancréas") == ["Chirurgie du pancréas", "Chirurgie digestive"]


def test_lay_terms_apply_whatever_the_table_of_the_site(search_source):
    SearchSettings.objects.create(synonyms="")
    search_source.put("Le sommeil")
    search_source.store()
    assert search_titles(q="je ne dors plus") == search_titles(q="insomni") == ["Le sommeil"]


def test_conjugated_word_is_not_corrected_and_spelling_by_ear_is(search_source):
    search_source.put("Ce que l’on voit", "Il vient.")
    search_source.put("Nausées", "Des vomissements.")
    search_source.put("Lymphome", "Pharmacie.")
    search_source.store()
    assert search_titles(q="il vomit") == search_titles(q="je vomis depuis hier") == ["Nausées"]
    for asked, corrected in [("je viens", ""), ("limfome", "lymphome"), ("farmassi", "pharmacie")]:
        assert run_search(SearchParameters(asked)).corrected_text == corrected


def test_long_text_is_scored_by_its_best_section(search_source):
    texts = [
        "Le tabac. " * 3,
        "Une diarrhée.",
        "Le diabète et le tabac.",
        *["Un paragraphe. " * 99] * 70,
        "Le zona.",
    ]
    passages = tuple(Passage(f"/essai-1/#s{number}", "", text) for number, text in enumerate(texts))
    search_source.put("Côlon", " ".join(texts), kind=GUIDELINES, passages=passages)
    search_source.put("Fiche", "Une diarrhée, un diabète.")
    search_source.store()
    assert search_titles(q="diarrhée diabète") == ["Fiche"]
    assert run_search(SearchParameters("diarrhée tabac")).has_failed
    for asked, anchor in [("tabac", "#s0"), ("tabac diabète", "#s2"), ("zona côlon", "#s73"), ("côlon", "")]:
        assert search_items(q=asked)[0]["url"] == f"/essai-1/{anchor}", asked


def test_keywords_rank_between_title_and_text_however_many_they_are(search_source):
    search_source.put("Gliome")
    search_source.put("Cerveau", keywords="gliome " + " ".join(f"nom{number}" for number in range(500)))
    search_source.put("Brève", "Un gliome.")
    search_source.store()
    assert search_titles(q="gliome") == ["Gliome", "Cerveau", "Brève"]


def test_directory_entries_do_not_crowd_out_a_page(search_source):
    for number in range(30):
        search_source.put(f"RCP {number}", kind=BOARD_SEARCH_KIND)
    search_source.put("Présenter un dossier", "Une RCP, puis une autre RCP.")
    search_source.store()
    titles = search_titles(q="rcp")
    assert "Présenter un dossier" in titles[:3]
    assert len(titles) == 31


def test_weak_partial_matches_are_left_out_and_the_search_still_fails(search_source):
    for number in range(30):
        search_source.put(f"Brève {number}", "Un atelier.")
    search_source.put("Zona")
    search_source.store()
    assert search_titles(q="atelier zona") == ["Zona"]
    assert run_search(SearchParameters("atelier zona")).has_failed
    assert not run_search(SearchParameters("où trouver un atelier")).has_failed


def test_sentence_in_the_first_person_prefers_texts_for_patients(search_source):
    search_source.put("Zona", audience=Audience.PROFESSIONALS)
    search_source.put("Conseils sur le zona")
    search_source.store()
    assert search_titles(q="zona") == ["Zona", "Conseils sur le zona"]
    assert (
        search_titles(q="j’ai un zona") == search_titles(q="jai un zona") == ["Conseils sur le zona", "Zona"]
    )


def test_cancer_page_comes_first_unless_another_title_has_more_of_the_search(search_source):
    search_source.put("Second avis, côlon", kind=SERVICE_SEARCH_KIND)
    search_source.put("Cancers digestifs", "Demander un avis.", kind=CANCER_SEARCH_KIND, keywords="côlon")
    search_source.store()
    assert search_titles(q="côlon") == ["Cancers digestifs", "Second avis, côlon"]
    assert search_titles(q="avis côlon") == ["Second avis, côlon", "Cancers digestifs"]


def test_patients_come_before_professionals_and_newsletters_come_last(search_source):
    search_source.put("Démotinib", kind=NEWSLETTER_SEARCH_KIND)
    search_source.put("Démotinib : prendre", audience=Audience.PATIENTS)
    search_source.put("Démotinib : prescrire", audience=Audience.PROFESSIONALS)
    search_source.put("Brève", "Le démotinib.", kind=NEWS_SEARCH_KIND)
    search_source.store()
    titles = search_titles(q="démotinib")
    assert titles == ["Démotinib : prendre", "Démotinib : prescrire", "Brève", "Démotinib"]


def test_the_latest_news_come_first(search_source):
    search_source.put("Congrès 2024", kind=NEWS_SEARCH_KIND, date=date(2024, 5, 1))
    search_source.put("Congrès 2026", kind=NEWS_SEARCH_KIND, date=date(2026, 5, 1))
    search_source.put("Congrès 2025", kind=NEWS_SEARCH_KIND, date=date(2025, 5, 1))
    search_source.store()
    assert search_titles(q="congres") == ["Congrès 2026", "Congrès 2025", "Congrès 2024"]


def test_unknown_word_is_reported_and_others_are_searched(library, client):
    assert search_titles(q="mammographie xylophone") == ["Dépistage organisé"]
    page = client.get("/recherche/?q=mammographie+xylophone").text
    assert "Aucun contenu ne mentionne «&nbsp;xylophone&nbsp;»" in page


def test_search_falls_back_to_any_word_when_no_entry_has_all(library, client):
    assert sorted(search_titles(q="mammographie oncogeriatrie")) == ["Dépistage organisé", "Oncogériatrie"]
    page = client.get("/recherche/?q=mammographie+oncogeriatrie").text
    assert "Aucun contenu ne contient tous ces mots" in page


def test_rare_word_close_to_common_one_suggests_it(search_source, client):
    for number in range(12):
        search_source.put(f"Radiothérapie {number}")
    search_source.put("Radiothérapeie", "Une faute dans un titre.")
    search_source.store()
    page = client.get("/recherche/?q=radiotherapeie").text
    assert "Vouliez-vous dire" in page
    assert 'href="?q=radioth%C3%A9rapie"' in page


def test_keywords_match_without_being_displayed(search_source, client):
    search_source.put("Compte rendu", "Un texte.", keywords="sarcome")
    search_source.store()
    assert search_titles(q="sarcome") == ["Compte rendu"]
    assert "sarcome" not in client.get("/recherche/?q=sarcomes").text.replace("sarcomes", "")


def test_numbers_and_short_words_are_found(search_source):
    search_source.put("Protocole 5-FU", "Version 12")
    search_source.store()
    assert search_titles(q="5 fu") == ["Protocole 5-FU"]
    assert search_titles(q="protocole 12") == ["Protocole 5-FU"]
    assert search_titles(q="protocole 13") != []
