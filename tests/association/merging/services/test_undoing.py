"""The undo of a merge, and what stands in its way."""

from datetime import date

import pytest
from django.contrib.contenttypes.models import ContentType
from django.utils import timezone

from association.merging.models import Merge
from association.merging.services import undoing
from association.merging.services.undoing import UndoBlockedError, get_undo_blockers, preview_undo, undo
from association.organisations.models import Organisation
from association.people.addresses.doors import change_address
from association.people.models import Affiliation, Person, PublicProfile
from association.people.services.emails import (
    add_email,
    remove_email,
    send_account_notice,
    set_preferred_email,
)
from cms.core import audit
from cms.core.models import AuditEntry
from cms.mail.models import Message, State
from tests.association.merging.services.helpers import absorb, get_pairs, store_merge, store_pair
from tests.association.people.services.helpers import add_address, get_addresses, reload
from tests.association.privacy.services.factories import create_row
from tests.effects import record_effects
from tests.factories import OrganisationFactory, UserFactory, create_affiliation, create_person, today
from tests.shared_fixtures import shared_fixture

RPPS = "10001234567"


@shared_fixture
def survivor():
    person = create_person(first_name="Éva", last_name="Durand", email="eva@chu.invalid")
    PublicProfile.objects.create(person=person, slug="eva-durand")
    create_affiliation(person, function="Chef")
    return person


@shared_fixture
def absorbed(survivor):
    """A duplicate with a number, a profile, two posts of its own and one that the survivor has too."""
    person = create_person(first_name="EVA", last_name="DURAND", rpps=RPPS)
    PublicProfile.objects.create(person=person, slug="eva")
    create_affiliation(person, survivor.affiliations.get().organisation, function="Chef")
    for _ in range(2):
        create_affiliation(person, function="Interne")
    store_pair(survivor.pk, person.pk)
    return person


@shared_fixture
def merge(survivor, absorbed):
    return absorb(survivor, absorbed)


def test_preview_counts_what_returns_and_what_was_added_since(merge, survivor, absorbed):
    add_address(survivor, "ajoutee@chu.invalid")
    create_affiliation()
    for model in (Person, Organisation):
        kind = ContentType.objects.get_for_model(model)
        create_row("outbox.Message", recipient_type=kind, recipient_id=survivor.pk)
    create_row("governance.Meeting", president=survivor)

    preview = preview_undo(merge)

    assert (preview.blockers, preview.record["last_name"]) == ([], "DURAND")
    assert set(preview.restored_counts) == {(3, "postes"), (1, "fiche publique")}
    assert set(preview.added_counts) == {(1, "adresse e-mail"), (1, "e-mail envoyé")}


def test_undo_restores_the_record_and_forgets_the_values_that_were_copied(merge, survivor, absorbed):
    add_address(survivor, "ajoutee@chu.invalid")
    Person.objects.update(profile_confirmed_on=today())
    changes = {"phone": ["", "05"]}
    kept_entries = {
        audit.record(survivor, "merging.merge", data={"merge": merge.pk + 1}, changes=changes),
        audit.record(survivor, "wagtail.edit", data={"merge": merge.pk}, changes=changes),
    }
    user = UserFactory()

    with record_effects() as effects:
        assert undo(merge=merge, user=user) == absorbed

    assert (reload(survivor).rpps, reload(absorbed).rpps) == (None, RPPS)
    assert reload(absorbed).updated_at == absorbed.updated_at
    assert (survivor.affiliations.count(), absorbed.affiliations.count()) == (1, 3)
    assert get_addresses(survivor).keys() == {"eva@chu.invalid", "ajoutee@chu.invalid"}
    assert get_pairs() == {(survivor.pk, absorbed.pk, "waiting")}
    assert set(AuditEntry.objects.for_instance(survivor).filter(values__isnull=False)) == kept_entries
    assert (effects.actions, effects.emails) == (["merging.undo"] * 2, [])

    merge = reload(merge)
    assert (merge.journal, merge.undone_by) == (None, user)
    assert preview_undo(merge).blockers == [undoing.ALREADY_UNDONE_MESSAGE]
    with pytest.raises(UndoBlockedError, match="déjà été annulée"):
        undo(merge=merge, user=user)


def test_merge_whose_journal_was_erased_is_final(merge):
    Merge.objects.update(journal=None)

    assert preview_undo(reload(merge)).blockers == [undoing.JOURNAL_ERASED_MESSAGE]


def test_only_later_merges_of_the_same_record_must_be_undone_first(merge, survivor):
    store_merge(survivor.pk, 9_000_001, pk=0)
    store_merge(survivor.pk, 9_000_002, undone_at=timezone.now())
    store_merge(survivor.pk, 9_000_003, model=Organisation)
    store_merge(9_000_004, 9_000_005)
    assert get_undo_blockers(merge) == []

    store_merge(survivor.pk, 9_000_006)
    store_merge(9_000_007, survivor.pk)
    assert ["plus récente" in blocker for blocker in get_undo_blockers(merge)] == [True, True]


def test_changed_and_deleted_rows_are_named_up_to_a_limit(merge, survivor, monkeypatch):
    Person.objects.update(phone="05 36 49 00 09", name_key="autre")
    changed, deleted = Affiliation.objects.filter(function="Interne").order_by("pk")
    Affiliation.objects.filter(pk=changed.pk).update(end_on=date(2025, 1, 1))
    deleted.delete()
    of_post = f"«\u00a0{changed}\u00a0» (poste) a changé depuis (jusqu’au)."
    of_record = "La fiche conservée a changé depuis (téléphone professionnel)."

    monkeypatch.setattr(undoing, "MAX_NAMED_ROWS", 2)
    assert get_undo_blockers(merge) == [of_post, "Une ligne (poste) n’existe plus.", of_record]

    monkeypatch.setattr(undoing, "MAX_NAMED_ROWS", 1)
    assert get_undo_blockers(merge) == [of_post, "Et 1 de plus (postes).", of_record]


def test_changed_row_is_not_named_to_somebody_who_may_not_see_it(merge, monkeypatch):
    monkeypatch.setattr(undoing, "can_view_model", lambda model: False)
    Affiliation.objects.filter(function="Chef").update(function="Cadre")

    assert get_undo_blockers(merge) == ["Une ligne (poste) a changé depuis (fonction)."]


def test_unique_value_taken_since_blocks_the_undo(merge):
    PublicProfile.objects.create(person=create_person(), slug="eva")

    assert ["porte maintenant le même" in blocker for blocker in get_undo_blockers(merge)] == [True]


def test_pending_erasure_request_of_the_survivor_blocks_the_undo(merge, survivor):
    create_row("privacy.ErasureRequest", person=create_person())
    assert get_undo_blockers(merge) == []

    create_row("privacy.ErasureRequest", person=survivor)
    assert ["demande d’effacement" in blocker for blocker in get_undo_blockers(merge)] == [True]


def test_deleted_row_blocks_the_undo_only_if_a_restored_one_cannot_do_without_it(merge, absorbed):
    def dropped(model, **before):
        return {"action": "drop", "model": model, "pk": 0, "before": before}

    entries = [
        dropped("people.person", user_id=0),
        dropped("people.consent", person_id=0, recorded_by_id=None),
        dropped("people.affiliation", organisation_id=0),
        dropped("people.affiliation", organisation_id=OrganisationFactory().pk),
        {"action": "add", "model": "people.affiliation", "pk": 0},
    ]

    missing = undoing.find_missing_references(entries, merge)

    assert missing.blockers == ["Un élément lié (poste, organisation) a été supprimé."]
    assert missing.rows == {("people.user", 0), ("organisations.organisation", 0)}


def test_mailbox_that_was_told_of_the_merge_gets_a_correction(survivor):
    other = create_person(email="eva@clinique.invalid")
    merge = absorb(survivor, other)
    assert preview_undo(merge).told == ["eva@clinique.invalid"]

    with record_effects() as effects:
        undo(merge=merge, user=None)

    assert effects.emails == [("outbox.correction", "eva@clinique.invalid")]


@pytest.mark.parametrize("is_replaced", [False, True])
def test_correction_avoids_a_mailbox_lost_since_the_merge(survivor, is_replaced):
    send_account_notice(survivor, "eva@chu.invalid", "association/people/emails/links_joined.html")
    merge = absorb(survivor, create_person(email="eva@clinique.invalid"))
    Message.objects.update(state=State.ACCEPTED)
    if is_replaced:
        change_address(person=survivor, former="eva@chu.invalid", address="eva@ch.invalid", user=None)
    else:
        set_preferred_email(email=add_email(person=survivor, address="eva@ch.invalid"))
        remove_email(email=survivor.emails.get(address="eva@chu.invalid"))

    with record_effects() as effects:
        undo(merge=merge, user=None)

    corrected = {address for kind, address in effects.emails if kind == "outbox.correction"}
    assert corrected == {"eva@ch.invalid", "eva@clinique.invalid"}


def test_journal_that_lists_no_service_and_no_email_is_undone(survivor, absorbed):
    merge = absorb(survivor, absorbed)
    del merge.journal["services"], merge.journal["message_ids"]
    merge.save()

    assert undo(merge=merge, user=None) == absorbed
