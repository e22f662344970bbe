"""Model resolutions for the usual agenda items, and their blanks."""

from datetime import date

import pytest

from association.governance.votes.rules.model_resolutions import (
    fill_blanks,
    get_model_resolutions,
    read_minutes_approval,
    write_minutes_approval,
)

DAYS = [date(2026, 1, 9), date(2026, 8, 1), date(2026, 8, 21)]


@pytest.mark.parametrize(
    ("title", "month", "expected"),
    [
        ("Approbation des comptes, quitus et affectation du résultat", 6, ["exercice 2025"] * 3),
        ("Budget et cotisations", 3, ["exercice 2026", "année 2027"]),
        ("Budget", 6, ["exercice 2026"]),
        ("Budget", 7, ["exercice 2027"]),
        ("Approbation du procès-verbal", 6, ["séance précédente"]),
        ("Rapport d’activité", 6, ["rapport d’activité"]),
        ("Élection du bureau", 6, ["élit"]),
        ("Sélection d’un prestataire", 6, []),
    ],
)
def test_models_follow_title_and_date(title, month, expected):
    texts = get_model_resolutions(title, body="Le bureau", day=date(2026, month, 1))
    assert all(words in text for words, text in zip(expected, texts, strict=True))


@pytest.mark.parametrize("days", [[], DAYS[1:2], DAYS[2:], DAYS[:2], DAYS])
def test_proposed_approval_gives_back_its_days(days):
    assert read_minutes_approval(write_minutes_approval(days), DAYS) == days


@pytest.mark.parametrize(
    "text",
    [
        "Le procès-verbal du 1er août 2025 est approuvé.",
        "Le procès-verbal du 1er août 2026 n’est pas approuvé.",
        "Le procès-verbal du 1er août 2026 est approuvé à condition de retirer un nom.",
        "Le procès-verbal du 1er août 2026 est approuvé. Mme Corre s’abstient.",
        "Le procès-verbal sera approuvé à la prochaine séance.",
        "Le bureau n’approuve aucun procès-verbal.",
        "Le procès-verbal de la commission des finances est approuvé.",
    ],
)
def test_other_wordings_are_not_read_as_an_approval(text):
    assert read_minutes_approval(text, DAYS) is None


def test_only_a_bare_amount_is_written_the_french_way():
    printed = {
        "-4250.5": "\u22124\u202f250,50",
        "612000": "612\u202f000",
        "612.000": "612.000",
        "1200 HT": "1200 HT",
    }
    assert {typed: fill_blanks("[montant]", [typed]) for typed in printed} == printed


def test_models_quote_the_known_facts_and_leave_a_blank_for_the_others():
    def write(**facts):
        return " ".join(
            get_model_resolutions(
                "Procès-verbal, cotisations et cooptations", body="Le bureau", day=DAYS[0], **facts
            )
        )

    assert "[montant par collège]" in write()
    assert "de [noms]" in write()
    text = write(minutes="Il est approuvé.", dues="300 euros", co_opted=["Anne Roux"])
    assert text.startswith("Il est approuvé.")
    assert "300 euros" in text
    assert "d’Anne Roux" in text


def test_approval_is_singular_for_one_day_and_plural_for_several():
    assert write_minutes_approval(DAYS[:1]).startswith("Le procès-verbal du 9")
    assert write_minutes_approval(DAYS[:2]).startswith("Les procès-verbaux du 9")


@pytest.mark.parametrize(
    ("text", "values", "filled"),
    [
        ("[nom] paie [montant]", ["", "12"], "[nom] paie 12"),
        ("[nom]", ["1200"], "1200"),
        ("[montant] €", ["12 €"], "12 €"),
        ("[montant]", ["12€"], "12\u00a0€"),
    ],
)
def test_blank_stays_without_a_value_and_an_amount_has_one_euro_sign(text, values, filled):
    assert fill_blanks(text, values) == filled
