"""Tests of the conditions on memberships, colleges, representatives, dues, invoices and e-mails."""

from datetime import date

import pytest
from django.contrib.contenttypes.models import ContentType
from django.utils import timezone

from association.involvements.asking import EVER, NOW, Period, QuestionError
from association.membership.models import ConfirmationCampaign, MembershipRules
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person
from association.questions.question import Condition, Group
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.mail.models import Message
from tests.association.finance.rows import ago, create_invoice
from tests.association.membership.rows import SINCE, create_due, create_membership, create_term
from tests.association.questions.helpers import ask
from tests.factories import CollegeFactory, OrganisationFactory, PersonFactory

pytestmark = pytest.mark.django_db

END = date(2023, 1, 1)
BEFORE_END = date(2022, 6, 1)


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


def having(code, period=EVER, **values):
    return Condition(code, {name: list(map(str, texts)) for name, texts in values.items()}, period)


def create_former_member(**fields):
    membership = create_membership("resigned", **fields)
    membership.events.create(kind="resignation", on=END)
    membership.college_periods.update(end_on=END)
    membership.ended_on = END
    membership.save()
    return membership.organisation


def test_membership_is_read_on_the_day_of_the_question(user):
    member = create_membership(since=date(2024, 3, 1)).organisation
    candidate = create_membership("candidate", since=END).organisation
    former = create_former_member()
    OrganisationFactory()
    active = having("membership", status=["active"])

    assert ask(Organisation, user, having("membership")) == {member, candidate, former}
    assert ask(Organisation, user, having("membership", NOW)) == {member, candidate}
    assert ask(Organisation, user, active) == {member}
    assert ask(Organisation, user, active, on=BEFORE_END) == {former}
    assert ask(Organisation, user, having("membership"), on=BEFORE_END) == {former}
    assert ask(Organisation, user, having("membership", Period(first_day=END))) == {member}
    assert ask(Organisation, user, having("membership", Period(last_day=END))) == {former}
    assert ask(Organisation, user, having("membership", joined=["2024-01-01", ""])) == {member}
    assert ask(Organisation, user, having("membership", left=["", "2022-12-31"])) == {former}
    assert ask(Organisation, user, having("membership_event", kind=["resignation"])) == {former}


def test_missing_requirements_are_for_readers_of_memberships(user, create_staff_user):
    candidate = create_membership("candidate").organisation
    admitted = create_membership("admitted").organisation
    create_membership()
    required = "statutes"
    MembershipRules.objects.all().delete()
    MembershipRules.objects.create(required_texts=[required])
    observer = create_staff_user(Role.OBSERVATORY_MANAGER)

    assert ask(Organisation, user, having("membership", missing=["decision"])) == {candidate}
    assert ask(Organisation, user, having("membership", missing=[required])) == {candidate, admitted}
    assert ask(Organisation, user, having("membership", missing=["specifications"])) == set()
    assert ask(Organisation, observer, having("membership", status=["candidate"])) == {candidate}
    with pytest.raises(QuestionError, match="Vos rôles"):
        ask(Organisation, observer, having("membership", missing=["decision"]))


def test_college_goes_to_the_people_who_work_at_an_active_member_that_day(user):
    college = CollegeFactory()
    member = create_membership(college=college).organisation
    candidate = create_membership("candidate", college).organisation
    former = create_former_member(college=college)
    site = OrganisationFactory(kind=Organisation.Kind.SITE, parent=member)

    def employ(organisation, **fields):
        post = Affiliation.objects.create(
            person=PersonFactory(), organisation=organisation, start_on=SINCE, **fields
        )
        return post.person

    at_site, gone, at_former = employ(site), employ(member, end_on=END), employ(former)
    employ(candidate)
    in_college = having("college", college=[college.pk])

    assert ask(Organisation, user, in_college) == {member, candidate}
    assert ask(Person, user, in_college) == {at_site}
    assert ask(Person, user, in_college, on=BEFORE_END) == {at_site, gone, at_former}


def test_representatives_lead_to_the_invoices_of_their_member(user):
    late, on_time = (create_membership().organisation for _ in range(2))
    create_invoice(100, organisation=late, issued_on=ago(60), due_on=ago(30))
    create_invoice(40, organisation=on_time, issued_on=ago(1), due_on=ago(-30))
    holder = create_term(late, email="anne@ch.invalid").person
    create_term(on_time, kind="deputy")
    is_late = Group([having("invoice", state=["late"])])

    assert ask(Person, user, Condition("representative", period=NOW, linked=is_late)) == {holder}
    assert ask(Organisation, user, having("representative", NOW, kind=["holder"])) == {late}
    assert ask(Organisation, user, having("representative", NOW, problem=["no_email"])) == {on_time}
    assert ask(Organisation, user, having("invoice", NOW)) == {late, on_time}
    assert ask(Organisation, user, having("invoice", NOW), on=ago(10)) == {late}
    assert ask(Organisation, user, having("invoice", outstanding=["", 50])) == {on_time}


def test_due_is_found_under_its_debtor_and_only_by_its_readers(user, create_staff_user):
    absorbed, uncalled = create_membership(), create_membership()
    absorber = create_membership().organisation
    create_due(absorbed, call={"organisation": absorber})
    create_due(uncalled)
    secretary = create_staff_user(Role.GOVERNANCE_SECRETARY)
    trainer = create_staff_user(Role.TRAINING_MANAGER)

    for reader in (user, secretary):
        assert ask(Organisation, reader, having("due", state=["unpaid"])) == {absorber}
    assert ask(Organisation, user, having("due", state=["to_call"])) == {uncalled.organisation}
    assert ask(Organisation, user, having("due", outstanding=[1, ""], year=["", today().year - 1])) == set()
    assert ask(Organisation, trainer, having("invoice")) == set()
    with pytest.raises(QuestionError, match="Vos rôles"):
        ask(Organisation, trainer, having("due"))


def test_confirmation_tells_an_answer_from_a_request(user):
    campaign = ConfirmationCampaign.objects.create(year=today().year, due_on=today())
    answered, silent = (create_membership().organisation for _ in range(2))
    campaign.confirmations.create(organisation=answered, answered_at=timezone.now(), is_exact=True)
    campaign.confirmations.create(organisation=silent)

    assert ask(Organisation, user, having("confirmation", campaign=[campaign.pk])) == {answered, silent}
    assert ask(Organisation, user, having("confirmation", answer=["answered"])) == {answered}


def test_email_to_a_representative_counts_for_each_member_during_the_term(user):
    first, second, earlier, direct = (create_membership().organisation for _ in range(4))
    person = create_term(first, email="anne@ch.invalid").person
    create_term(second, person=person)
    create_term(earlier, person=person, end_on=END)
    for record in (person, direct):
        Message.objects.create(
            kind="test", message_id=str(record), address="anne@ch.invalid", **describe_recipient(record)
        )

    assert ask(Organisation, user, having("email", Period(months=12))) == {first, second, direct}
    assert ask(Person, user, having("email")) == {person}


def describe_recipient(record):
    return {"recipient_type": ContentType.objects.get_for_model(record), "recipient_id": record.pk}
