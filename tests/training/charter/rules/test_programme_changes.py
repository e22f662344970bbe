"""What registered people read of a new signed programme."""

from training.charter.rules.programme_changes import describe_programme_changes

BEFORE = {
    "title": "Annoncer",
    "objectives": ["Écouter"],
    "team": [{"name": "Roux"}, {"name": "Rey"}],
    "funding": [{"payer": payer, "amount": "10"} for payer in ("Alpha", "Bêta", "Gamma")],
}


def describe(**changes):
    return [" ".join(sentence.split()) for sentence in describe_programme_changes(BEFORE, BEFORE | changes)]


def test_new_title_objectives_and_team_are_described():
    assert describe() == []
    assert describe(title="Dire") == ["Le titre devient « Dire »."]
    assert describe(objectives=["Parler"]) == ["Les objectifs deviennent : Parler."]
    assert describe(team=[{"name": "Rey"}, {"name": "Petit"}]) == [
        "Roux n’intervient plus.",
        "Petit rejoint les intervenants.",
    ]


def test_funders_who_come_leave_or_give_another_total_are_named():
    funding = [
        {"payer": "Alpha", "amount": "10", "withdrawn": True},
        {"payer": "Bêta", "amount": "11"},
        {"payer": "Gamma", "amount": "4"},
        {"payer": "Gamma", "amount": "6"},
        {"payer": "Delta", "amount": "1"},
    ]
    assert describe(funding=funding) == [
        "Delta rejoint les financeurs.",
        "Alpha ne fait plus partie des financeurs.",
        "Le financement de Bêta a changé.",
    ]
