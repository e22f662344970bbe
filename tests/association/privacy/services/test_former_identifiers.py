"""The former names, addresses and numbers that are searched for after an erasure."""

from association.privacy.services.former_identifiers import add_former_identifiers, get_former_phone_numbers
from cms.core import audit
from tests.association.privacy.services.erasure_helpers import EMAIL
from tests.association.privacy.services.factories import create_row


def log(person, **changes):
    audit.record(person, "wagtail.edit", changes=changes)


def absorb(survivor, absorbed_id, **values):
    entry = {"action": "drop", "model": "people.person", "pk": absorbed_id, "before": values}
    create_row(
        "merging.Merge", survivor_id=survivor.pk, absorbed_id=absorbed_id, journal={"entries": [entry]}
    )


def create_colleague():
    """Return somebody else, who has a history, an account and a merged record of their own."""
    user = create_row("people.User", first_name="Paul", last_name="Merle")
    colleague = create_row("people.Person", last_name="Abel", rpps="10003456786", user=user)
    log(colleague, last_name=["Autre", "Abel"], emails=["abel@chu.invalid", None], phone=["01", ""])
    absorb(colleague, 9_000_002, first_name="P.", last_name="Abel", phone="02")
    return colleague


def test_names_come_from_the_history_the_accounts_and_the_merged_records(subject, person):
    create_colleague()
    log(person, first_name=[None, "Zoe"])
    log(person, first_name=["Zoe", "Zoé"], last_name=["Serin", "Canari"])
    log(person, phone=["", "03"])
    closed = create_row("people.User", first_name="Z", last_name="Compte")
    absorb(person, 9_000_001, first_name="Zoé", last_name="Double", user_id=closed.pk)

    completed = add_former_identifiers(subject)

    assert set(completed.names) - {("", "")} == {
        ("Zoé", "Canari"),
        ("Zoe", "Serin"),
        ("", "Serin"),
        ("Zoé", "Double"),
        ("Z", "Compte"),
    }
    assert completed.rpps == ""


def test_addresses_are_the_former_and_unverified_ones_that_nobody_else_has(subject, person):
    colleague = create_colleague()
    log(person, emails=["avant@chu.invalid", None])
    log(person, emails=[["liste@chu.invalid, à utiliser de préférence", "reprise@chu.invalid", "Aucune"], []])
    log(person, emails=[None, "ajoutee@chu.invalid"])
    for owner, name in (
        (person, "tapee"),
        (person, "commune"),
        (colleague, "commune"),
        (colleague, "reprise"),
    ):
        create_row("people.PersonEmail", person=owner, address=f"{name}@chu.invalid", source="Mon espace")

    assert add_former_identifiers(subject).emails == (
        "avant@chu.invalid",
        "liste@chu.invalid",
        "tapee@chu.invalid",
        EMAIL,
    )


def test_phone_numbers_come_from_the_merged_records_and_the_history(person):
    create_colleague()
    absorb(person, 9_000_001, phone="04")
    log(person, phone=["", "05"])
    log(person, phone=["05", "06"])
    log(person, last_name=["Serin", "Canari"])

    assert get_former_phone_numbers(person.pk) == ["04", "05"]
