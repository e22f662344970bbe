"""What an erasure takes out of the observatory."""

from cms.privacy.subjects import Subject
from observatory.models import Collection, Sentinel, Submission
from observatory.personal_data import erase_from_submissions, erase_sentinels
from observatory.submissions.request_kinds import SubmissionLink
from tests.care.factories import LONG_AGO, create_facility
from tests.care.helpers import read_fields
from tests.observatory.factories import create_sentinel


def test_person_loses_their_role_and_is_no_longer_a_proposed_successor(db):
    own, proposing, other = (create_sentinel() for _ in range(3))
    Sentinel.objects.update(successor_name="Inès", successor_email="ines@x.invalid")
    erase_sentinels(Sentinel.objects.exclude(pk=other.pk), Subject(person_id=own.person_id))
    assert set(Sentinel.objects.values_list("pk", "successor_name", "successor_email")) == {
        (proposing.pk, "", ""),
        (other.pk, "Inès", "ines@x.invalid"),
    }


def test_submission_forgets_the_address_and_the_name_and_its_link_is_revoked(db):
    collection = Collection.objects.create(title="Données", year=2025, due_on=LONG_AGO)
    addressed, citing, other = (
        collection.submissions.create(organisation=create_facility(), address=address, comment="Inès Roux")
        for address in ("ines@x.invalid", "autre@x.invalid", "ines@x.invalid")
    )
    subject = Subject(emails=("ines@x.invalid",), names=(("Inès", "Roux"),))
    erase_from_submissions(Submission.objects.exclude(pk=other.pk), subject)
    assert [read_fields(row, "address") for row in (addressed, citing)] == ["", "autre@x.invalid"]
    assert Submission.objects.get(comment__contains="Roux") == other
    assert [SubmissionLink.get_revocations(row.pk).count() for row in (addressed, citing)] == [1, 0]
