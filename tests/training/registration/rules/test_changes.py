"""What a participant reads of the changes of their session, and which are always announced."""

import pytest

from training.registration.rules.changes import (
    describe_session_changes,
    describe_workshop_changes,
    format_session_days,
    must_be_announced,
)


def squeeze(text):
    return " ".join(text.split())


def test_change_description_includes_previous_value():
    before = {
        "half_days": [["2027-01-28", "13:30", "17:00"], ["2027-01-28", "09:00", "12:30"]],
        "where": "Salle Garonne, Albi",
        "price": "320.00",
        "session_hours": "14.00",
    }
    now = before | {
        "half_days": [["2027-02-05", "09:00", "12:30"]],
        "price": "390.00",
        "session_hours": "7.00",
    }
    descriptions = [
        sentence.replace("\u00a0", " ")
        for sentence in describe_session_changes(before, now | {"link": "https"})
    ]
    assert descriptions == [
        "Dates : vendredi 5 février 2027, de 9 h à 12 h 30, au lieu de jeudi 28 janvier 2027, de 9 h à 17 h.",
        "Prix : 390,00 €, au lieu de 320,00 €.",
        "Durée : 7 heures, au lieu de 14 heures.",
    ]
    assert describe_session_changes({}, now) == [], "nobody is told of what was never noted"


@pytest.mark.parametrize(
    ("name", "before", "now", "words"),
    [
        ("link", ["a"], [], "plus valable"),
        ("link", ["a"], ["b"], "nouveau lien"),
        ("link", [], ["b"], "Le lien de la visioconférence est"),
        ("online", False, True, "de nouveau sur le site"),
        ("online", True, False, "plus sur le site"),
        ("session_hours", "1.50", "2.00", "2 heures, au lieu de 1 heure 30 minutes."),
        ("price", "10.00", "0.00", "gratuit"),
    ],
)
def test_each_change_has_its_sentence(name, before, now, words):
    [sentence] = describe_session_changes({name: before}, {name: now})
    assert words in squeeze(sentence)


def test_change_that_reads_the_same_is_not_described():
    assert describe_session_changes({"price": "10", "online": True}, {"price": "10.00", "online": True}) == []


def test_days_name_their_place_and_may_be_unknown():
    day = [["2027-01-28", "09:00", "12:00", "Albi"], ["2027-01-28", "14:00", "17:00", "Albi"]]
    assert squeeze(format_session_days(day)) == "jeudi 28 janvier 2027, de 9 h à 17 h (Albi)"
    assert format_session_days([]) == "à fixer"


def test_only_chosen_workshops_that_changed_are_described():
    before = {"workshops": {"1": "Salle A", "2": "Salle A", "3": "Salle A"}}
    now = {"workshops": {"1": "Salle B", "2": "Salle A", "3": "Salle B", "4": "Salle C"}}
    chosen = {"1": "Douleur", "2": "Sommeil", "4": "Nutrition"}
    assert [squeeze(sentence) for sentence in describe_workshop_changes(before, now, chosen)] == [
        "« Douleur » : Salle B, au lieu de Salle A.",
        "« Nutrition » : Salle C.",
    ]
    assert describe_workshop_changes({}, now, chosen) == []


def test_place_and_schedule_of_a_chosen_workshop_are_always_announced_but_not_the_rest():
    before = {"where": "Albi", "online": True, "workshop_schedules": {"1": "A", "2": "A"}}
    moved = before | {"workshop_schedules": {"1": "A", "2": "B"}}
    assert must_be_announced(before, before | {"where": "Rodez"})
    assert not must_be_announced(before, before | {"online": False})
    assert [must_be_announced(before, moved, chosen) for chosen in (["1"], ["1", "2"])] == [False, True]
    assert not must_be_announced({"where": "Albi"}, moved, ["2"])
