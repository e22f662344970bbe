"""The writes of a merge, and their reversal."""

from association.merging.services.journal import UndoJournal, revert_entries
from association.people.models import Person, PersonEmail
from tests.association.people.services.helpers import add_address, reload
from tests.factories import UserFactory, create_person


def read_tables():
    return [list(model.objects.order_by("pk").values()) for model in (Person, PersonEmail)]


def test_changes_deletions_and_additions_are_reverted_and_touch_no_other_row():
    first, second, bystander = (
        create_person(email=f"{name}@chu.invalid") for name in ("un", "deux", "trois")
    )
    Person.objects.filter(pk=second.pk).update(phone="02", custom_values={"custom_1": "oui"})
    before = read_tables()
    journal = UndoJournal()

    journal.change([], {"phone": "03"})
    journal.change([bystander], {})
    assert journal.entries == []
    journal.change([first, reload(second)], {"phone": "03", "custom_values": {}})
    journal.drop(first.emails.get())
    journal.add(PersonEmail(person=first, address="quatre@chu.invalid"))

    assert set(Person.objects.filter(phone="03")) == {first, second}
    assert [email.address[:2] for email in PersonEmail.objects.order_by("pk")] == ["de", "tr", "qu"]

    revert_entries(journal.entries)

    assert read_tables() == before


def test_rows_that_remain_replace_or_cover_another_are_watched():
    person = create_person()
    moved, dropped, replacing, covering = (add_address(person, f"{n}@chu.invalid") for n in range(4))
    journal = UndoJournal()

    journal.change([moved, covering], {"source": "Carte"}, watched=("source",))
    journal.drop(dropped, into=replacing, covered_by=[covering])

    watched = {pk: "address" in hashes for _, pk, hashes in journal.get_row_hashes()}
    assert watched == {moved.pk: False, replacing.pk: True, covering.pk: True}
    assert journal.entries[-1]["into"] == replacing.pk


def test_reference_to_a_row_deleted_since_is_not_restored():
    deleted, kept = (create_person(user=UserFactory()) for _ in range(2))
    journal = UndoJournal()
    journal.change([deleted, kept], {"user_id": None, "phone": "03"})

    revert_entries(journal.entries, missing={("people.user", deleted.user_id)})

    assert (reload(deleted).user, reload(kept).user) == (None, kept.user)
