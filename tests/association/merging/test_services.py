"""Tests of the merge services: effects on accounts, posts and mandates, refusals, and undo."""

from datetime import date
from functools import partial

import pytest
from django.utils import timezone

from association.membership.document_kinds import CERTIFICATE
from association.membership.representatives.models import Representative
from association.merging.models import Merge, PossibleDuplicate
from association.merging.personal_data import erase_from_merges, get_subject_merges, get_subject_suspicions
from association.merging.services.detection import scan
from association.merging.services.lookups import get_absorbed_pks, resolve_merged_pk
from association.merging.services.merging import merge
from association.merging.services.possible_duplicates import dismiss
from association.merging.services.undoing import UndoBlockedError, preview_undo, undo
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person, PersonEmail, PublicProfile, User
from association.people.services.staff import close_account, grant_role, reopen_account
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.documents.services import add_version
from cms.mail.models import Message
from cms.mail.services import queue_raw_email
from cms.privacy.subjects import Subject
from cms.security.models import SecurityEvent
from tests import factories
from tests.association.merging.snapshots import diff_snapshots, take_snapshot
from tests.concurrency import run_concurrently

pytestmark = pytest.mark.django_db

#: Tables changed by creating the user who merges.
ACCOUNTS = {"people.User", "account.EmailAddress", "outbox.Message"}


def absorb(survivor, absorbed, **chosen):
    return merge(
        model=type(survivor),
        survivor_id=survivor.pk,
        absorbed_id=absorbed.pk,
        user=factories.UserFactory(),
        chosen=chosen,
    )


def with_balance(person, **fields):
    person.user = factories.UserFactory(**fields)
    person.save()
    PersonEmail.objects.create(person=person, address="commune@exemple.invalid", verified_at=timezone.now())
    return person.user


@pytest.mark.parametrize("stays", ["survivor", "absorbed"])
def test_second_account_is_closed_by_merge_and_reopened_by_undo(duplicate_people, stays):
    accounts = [with_balance(person) for person in duplicate_people]
    merge_record = absorb(*duplicate_people, user=stays)
    linked, closed = accounts if stays == "survivor" else accounts[::-1]
    assert Person.objects.get().user == linked
    closed.refresh_from_db()
    assert not closed.is_active
    undo(merge=merge_record, user=None)
    assert User.objects.get(pk=closed.pk).is_active
    assert SecurityEvent.objects.get(kind="account_reopened").user == closed
    assert [Person.objects.get(pk=person.pk).user for person in duplicate_people] == accounts


def test_merge_never_closes_staff_account(duplicate_people):
    accounts = [with_balance(person) for person in duplicate_people]
    grant_role(user=accounts[1], role=Role.TRAINING_MANAGER, by=None, start_on=date(2030, 1, 1))
    with pytest.raises(BusinessRuleError, match="a un rôle dans l’équipe"):
        absorb(*duplicate_people, user="survivor")
    absorb(*duplicate_people, user="absorbed")
    assert Person.objects.get().user == accounts[1]


def test_two_rpps_numbers_are_refused(duplicate_people):
    for person, number in zip(duplicate_people, ("10001234567", "10001234575"), strict=True):
        Person.objects.filter(pk=person.pk).update(rpps=number)
    with pytest.raises(BusinessRuleError, match="deux personnes"):
        absorb(*duplicate_people)


def test_duplicate_posts_merge_with_earliest_start(duplicate_people):
    survivor, absorbed = duplicate_people
    post = factories.create_affiliation(survivor, function="Interne", start_on=date(2023, 1, 1), main=True)
    factories.create_affiliation(
        absorbed, post.organisation, function="Interne", start_on=date(2021, 1, 1), service="A"
    )
    absorb(survivor, absorbed)
    (result,) = Affiliation.objects.all()
    assert (result.pk, result.start_on, result.end_on, result.service, result.main) == (
        post.pk,
        date(2021, 1, 1),
        None,
        "A",
        True,
    )


def test_merge_keeps_one_public_profile(duplicate_people):
    for rank, person in enumerate(duplicate_people):
        PublicProfile.objects.create(person=person, slug=f"eva-{rank}")
    absorb(*duplicate_people)
    assert PublicProfile.objects.get().slug == "eva-0"


def test_surviving_record_lists_emails_sent_to_both(duplicate_people):
    survivor, absorbed = duplicate_people
    queue_raw_email(
        kind="people.account_notice", to="x@exemple.invalid", subject="Bonjour", text="…", recipient=absorbed
    )
    merge_record = absorb(survivor, absorbed)
    assert Message.objects.sent_to(survivor).filter(subject="Bonjour").exists()
    Message.objects.update(state=Message.State.ACCEPTED)
    undo(merge=merge_record, user=None)
    assert Message.objects.sent_to(absorbed).get(subject="Bonjour").state == Message.State.ACCEPTED


def create_two_organisations():
    return factories.OrganisationFactory(), factories.OrganisationFactory()


def test_a_site_and_its_legal_entity_do_not_merge():
    entity = factories.OrganisationFactory()
    site = factories.OrganisationFactory(kind="site", parent=entity)
    for pair in ((entity, site), (site, entity)):
        with pytest.raises(BusinessRuleError, match="un site et son entité"):
            absorb(*pair)


def test_identifier_moves_to_surviving_record_and_returns_on_undo():
    survivor, absorbed = create_two_organisations()
    Organisation.objects.filter(pk=absorbed.pk).update(finess="310781406")
    merge_record = absorb(survivor, absorbed)
    survivor.refresh_from_db()
    assert survivor.finess == "310781406"
    assert "310781406" in survivor.search_text
    undo(merge=merge_record, user=None)
    assert Organisation.objects.get(finess="310781406") == absorbed


@pytest.mark.parametrize(
    ("theirs", "written"),
    [
        ((2024, None), [("holder", 2023, None), ("deputy", 2024, None)]),
        ((2022, None), [("holder", 2022, 2023), ("holder", 2023, None), ("deputy", 2023, None)]),
        ((2021, 2022), [("holder", 2021, 2022), ("holder", 2023, None)]),
    ],
)
def test_overlapping_holder_becomes_deputy(theirs, written):
    survivor, absorbed = create_two_organisations()
    for organisation, (start, end) in ((survivor, (2023, None)), (absorbed, theirs)):
        Representative.objects.create(
            organisation=organisation,
            person=factories.create_person(),
            kind="holder",
            start_on=date(start, 1, 1),
            end_on=end and date(end, 1, 1),
        )
    before = list(Representative.objects.order_by("pk").values())
    merge_record = absorb(survivor, absorbed)
    terms = [
        (term.kind, term.start_on.year, term.end_on and term.end_on.year)
        for term in Representative.objects.filter(organisation=survivor).order_by("start_on", "-kind")
    ]
    assert terms == written
    undo(merge=merge_record, user=None)
    assert list(Representative.objects.order_by("pk").values()) == before


def test_merge_is_undone_although_an_upgrade_removed_a_table_of_its_journal(duplicate_people):
    merge_record = absorb(*duplicate_people)
    merge_record.journal["entries"].append({"act": "move", "model": "steering.participant", "pk": 1})
    merge_record.journal["row_hashes"].append(["steering.participant", 1, {}])
    merge_record.save()
    assert preview_undo(merge_record).blockers == []
    undo(merge=merge_record, user=None)
    assert Person.objects.count() == 2


def test_chained_merges_are_undone_in_reverse_order(duplicate_people):
    survivor, absorbed = duplicate_people
    final_survivor = factories.create_person(first_name="Éva", last_name="Durand-Petit")
    before = take_snapshot()
    first = absorb(survivor, absorbed)
    second = absorb(final_survivor, survivor)
    assert resolve_merged_pk(Person, absorbed.pk) == final_survivor.pk
    assert get_absorbed_pks(final_survivor) == sorted([survivor.pk, absorbed.pk])
    (reason,) = preview_undo(first).blockers
    assert "plus récente" in reason
    with pytest.raises(UndoBlockedError, match="Une fusion plus récente"):
        undo(merge=first, user=None)
    undo(merge=second, user=None)
    undo(merge=first, user=None)
    assert {table for table, *_ in diff_snapshots(before, take_snapshot())} <= ACCOUNTS
    assert resolve_merged_pk(Person, absorbed.pk) is None


def test_erasing_person_clears_their_merge_details(duplicate_people):
    survivor, absorbed = duplicate_people
    final_survivor = factories.create_person()
    first = absorb(survivor, absorbed)
    second = absorb(final_survivor, survivor)
    other = absorb(factories.create_person(), factories.create_person())
    subject = Subject(person_id=final_survivor.pk)
    assert set(get_subject_merges(subject)) == {first, second}
    erase_from_merges(get_subject_merges(subject), subject)
    assert Merge.objects.get(pk=other.pk).journal
    assert preview_undo(Merge.objects.get(pk=second.pk)).blockers[0].startswith("Le détail")


def test_erasing_person_clears_organisation_merges_naming_them():
    survivor, absorbed = create_two_organisations()
    person = factories.create_person()
    for organisation in (survivor, absorbed):
        factories.create_affiliation(person, organisation, function="Interne")
    merge_record = absorb(survivor, absorbed)
    assert list(get_subject_merges(Subject(person_id=person.pk))) == [merge_record]
    assert not get_subject_merges(Subject(person_id=factories.create_person().pk)).exists()
    erase_from_merges(Merge.objects.all(), Subject(person_id=person.pk))
    merge_record.refresh_from_db()
    assert "Interne" not in str(merge_record.journal)
    assert preview_undo(merge_record).blockers[0].startswith("Le détail")


def test_scan_reports_pair_once_and_drops_stale_pairs(duplicate_people):
    factories.create_person(first_name="Paul", last_name="Petit")
    assert scan("people.Person") == 1
    assert scan("people.Person") == 0
    duplicate = PossibleDuplicate.objects.get()
    assert {duplicate.first_id, duplicate.second_id} == {person.pk for person in duplicate_people}
    assert duplicate.reasons == ["same_name"]
    dismiss(duplicate=duplicate, user=None)
    assert scan("people.Person") == 0
    assert PossibleDuplicate.objects.get().state == PossibleDuplicate.State.DISMISSED
    assert get_subject_suspicions(Subject(person_id=duplicate_people[0].pk)).count() == 1
    duplicate_people[1].delete()
    scan("people.Person")
    assert not PossibleDuplicate.objects.exists()


@pytest.mark.parametrize("number", [5, 300])
def test_scan_query_count_is_constant(django_assert_max_num_queries, number):
    hospital = factories.OrganisationFactory()
    people = [Person(first_name=f"Prénom{n}", last_name=f"Nom{n // 2}") for n in range(number)]
    for person in people:
        person.prepare_for_save()
    people = Person.objects.bulk_create(people)
    Affiliation.objects.bulk_create(Affiliation(person=p, organisation=hospital) for p in people)
    with django_assert_max_num_queries(12):
        scan("people.Person")
    with django_assert_max_num_queries(12):
        scan("organisations.Organisation")


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("crossed", [False, True], ids=["same way", "each the other way"])
def test_concurrent_merges_apply_once(crossed):
    survivor = factories.create_person(email="a@chu.invalid")
    absorbed = factories.create_person(email="b@chu.invalid")
    pairs = [(survivor, absorbed), (absorbed, survivor) if crossed else (survivor, absorbed)]
    calls = (
        partial(merge, model=Person, survivor_id=first.pk, absorbed_id=second.pk, user=None)
        for first, second in pairs
    )
    assert run_concurrently(*calls) == ["done", "refused"]
    assert Merge.objects.count() == 1
    assert Person.objects.get().emails.count() == 2


def test_undo_does_not_reopen_account_closed_by_administrator(duplicate_people, create_staff_user):
    admin = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    (_, closed) = [with_balance(person) for person in duplicate_people]
    merge_record = absorb(*duplicate_people, user="survivor")
    close_account(user=reopen_account(user=closed, by=admin), by=admin)
    undo(merge=merge_record, user=None)
    assert not User.objects.get(pk=closed.pk).is_active


def test_undoing_closes_no_account_that_the_merge_left_open(duplicate_people):
    """The security log is not reliable here: Wagtail's form reopens an account without logging it."""
    account = with_balance(duplicate_people[0])
    grant_role(user=account, role=Role.NETWORK_ADMINISTRATOR, by=None)
    SecurityEvent.objects.create(kind=SecurityEvent.Kind.ACCOUNT_CLOSED, user=account)
    undo(merge=absorb(*duplicate_people), user=None)
    assert User.objects.get(pk=account.pk).is_active


def test_email_changed_or_removed_since_merge_blocks_undo():
    survivor, absorbed = (factories.create_person(email="commune@exemple.invalid") for _ in range(2))
    merge_record = absorb(survivor, absorbed)
    survivor.emails.update(address="sienne@exemple.invalid")
    assert "a changé depuis" in preview_undo(merge_record).blockers[0]
    survivor.emails.all().delete()
    with pytest.raises(UndoBlockedError, match="n’existe plus"):
        undo(merge=merge_record, user=None)


def test_trusted_email_stays_trusted_when_merged_with_unverified_copy():
    survivor = factories.create_person()
    absorbed = factories.create_person(email="sure@exemple.invalid")
    PersonEmail.objects.create(
        person=survivor, address="sure@exemple.invalid", source=PersonEmail.THIRD_PARTY_SOURCES[0]
    )
    absorb(survivor, absorbed)
    assert PersonEmail.objects.reliable().get().preferred


def test_representative_term_ended_since_merge_blocks_undo():
    survivor, absorbed = create_two_organisations()
    person = factories.create_person()
    for organisation in (survivor, absorbed):
        Representative.objects.create(
            organisation=organisation, person=person, kind="holder", start_on=date(2023, 1, 1)
        )
    merge_record = absorb(survivor, absorbed)
    Representative.objects.filter(person=person).update(end_on=date(2025, 1, 1))
    with pytest.raises(UndoBlockedError, match="a changé depuis"):
        undo(merge=merge_record, user=None)


def test_documents_issued_on_one_day_to_both_organisations_outlive_the_merge_and_its_undoing():
    survivor, absorbed = factories.OrganisationFactory.create_batch(2)
    for organisation, content in ((survivor, b"Albi"), (absorbed, b"Rodez")):
        add_version(kind=CERTIFICATE, record=organisation, content=content, key="2026-05-04")

    def list_documents(organisation):
        return [(row.read(), row.subject) for row in organisation.issued_documents.all()]

    done = absorb(survivor, absorbed)
    assert list_documents(survivor) == [(b"Albi", ""), (b"Rodez", str(absorbed))]

    undo(merge=done, user=factories.UserFactory())
    assert [list_documents(row) for row in (survivor, absorbed)] == [[(b"Albi", "")], [(b"Rodez", "")]]
