"""Whose candidacies, conflicts of interest and voting codes are exported, erased and purged."""

from datetime import timedelta

from django.utils import timezone

from association.governance.models import Candidate, Interest, RegisterEntry
from association.governance.votes import personal_data
from cms.privacy.retention import get_retention_rules
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import get_table_policies
from tests import factories
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import reload, stand, update


def declare(meeting, participant, **fields):
    item = meeting.items.create(title="Bail", kind="decision")
    return item.interests.create(participant=participant, reason="Bailleur", **fields)


def test_erasure_takes_the_name_out_of_a_candidacy_but_not_out_of_a_list_being_counted(meeting, members):
    adam, blanc, *_ = members
    in_session = scenes.create_election(meeting, [])
    own = stand(in_session, adam, list_name="Avec Alix Adam")
    past = scenes.create_election(scenes.create_meeting(meeting.body, "closed"), [])
    as_deputy = stand(past, blanc, deputy=adam.person, list_name="Avec Alix Adam")
    subject = Subject(person_id=adam.person_id, names=(("Alix", "Adam"),))
    personal_data.erase_candidacies(Candidate.objects.all(), subject)
    names = [(reload(row).entered_name, reload(row).list_name) for row in (own, as_deputy)]
    assert names == [("", "Avec Alix Adam"), ("Alix Blanc", "Avec [effacé]")]


def test_person_reads_the_interests_that_they_declared_or_that_staff_noted_while_they_sat(meeting, members):
    adam, blanc, castan, dumas, even, faure = members
    account, stranger = factories.UserFactory.create_batch(2)
    staff = update(factories.UserFactory(), was_staff=True)
    person = adam.person
    blanc.presences.update(person=person)
    castan.presences.update(person=person, left_at=timezone.now() - timedelta(minutes=1))
    dumas.presences.update(person=person, arrived_at=timezone.now() + timedelta(minutes=1))
    faure.presences.update(person=None)
    own = {
        declare(meeting, adam),
        declare(meeting, blanc, declared_by=staff),
        declare(meeting, even, declared_by=account),
    }
    by_deputy = declare(meeting, adam, declared_by=stranger)
    for member in (castan, dumas, even, faure):
        declare(meeting, member)
    identity = {"person_id": person.pk, "user_id": account.pk}
    assert set(personal_data.get_subject_interests(Subject(**identity, is_self_service=True))) == own
    assert set(personal_data.get_subject_interests(Subject(**identity))) == own | {by_deputy}
    update(faure, person=None)
    assert not personal_data.get_subject_interests(Subject()).exists()


def test_erasure_blanks_own_interests_but_not_those_recorded_for_others(meeting, members):
    adam, blanc, castan, *_ = members
    adam.presences.all().delete()
    blanc.presences.update(person=adam.person)
    rows = [declare(meeting, member) for member in (adam, blanc, castan)]
    personal_data.erase_interests(Interest.objects.all(), Subject(person_id=adam.person_id))
    assert [reload(row).reason for row in rows] == ["", "", "Bailleur"]


def test_person_is_given_the_register_entries_of_their_own_meetings(meeting, members):
    update(meeting, state="drafted")
    own, _ = (
        RegisterEntry.objects.create(
            body=held.body, meeting=held, position=number, year=2020, number=number, record={}
        )
        for number, held in enumerate((meeting, scenes.create_meeting(meeting.body)), start=1)
    )
    [policy] = [policy for policy in get_table_policies() if policy.model == "governance.RegisterEntry"]
    assert list(policy.rows(Subject(person_id=members[0].person_id))) == [own]


def test_voting_codes_expire_after_their_meeting(meeting, members):
    code = members[0].voting_codes.create(digest="empreinte")
    [rule] = [rule for rule in get_retention_rules() if rule.code == "governance.voting_codes"]
    assert list(rule.find_expired(meeting.ends_at + timedelta(days=1))) == [code]
    assert list(rule.find_expired(meeting.ends_at - timedelta(days=1))) == []


def test_export_does_not_quote_a_confidential_text(meeting, members):
    def export():
        models = ("governance.Ballot", "governance.Elector", "governance.WrittenVote")
        columns = {policy.model: policy.export_columns for policy in get_table_policies()}
        return [columns[model]["Vote"](reload(row)) for model, row in zip(models, rows, strict=True)]

    text = scenes.create_text(meeting, "Licencier le directeur")
    ballot = scenes.create_ballot(text)
    rows = [ballot, ballot.electors.first(), scenes.vote_ahead(text, members[0])]
    assert all("Licencier" in label for label in export())
    meeting.items.update(audience="confidential")
    assert export() == ["un texte confidentiel"] * 3
