"""Tests of a campaign whose lists change before it leaves, and of who may read its recipients."""

from datetime import timedelta

import pytest
from django.urls import reverse

from association.involvements.asking import QuestionError
from association.people.models import Person, User
from association.questions.question import Condition
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role
from cms.backoffice.saved_lists.services import delete_list
from cms.core.errors import BusinessRuleError
from newsletter.audiences.services.saved_lists import NO_SAVED_LISTS, select_lists
from newsletter.sending.backoffice.issue_editor import SendingForm
from newsletter.sending.models import Campaign
from newsletter.sending.services.campaign_actions import send_issue, start_due_campaigns
from newsletter.sending.services.past_campaigns import count_issue_recipients
from newsletter.sending.services.preparing import is_count_hidden
from newsletter.sending.templatetags.issue_sending import issue_sending, issue_status
from tests import factories
from tests.association.questions.helpers import ask
from tests.newsletter.audiences.factories import create_contact, create_person, create_preference
from tests.newsletter.saved_lists import create_list, get_sender, having
from tests.records import read_thread
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def scheduled(issue, press):
    """Schedule an issue for the subscribers, less the press."""
    for contact in (create_contact("journalist"), create_contact("partner", kind="partner")):
        create_preference(contact, issue.newsletter, True)
    tomorrow = factories.now() + timedelta(days=1)
    return send_issue(issue=issue, excluded_lists=[press], scheduled_at=tomorrow, user=get_sender())


def start(campaign):
    start_due_campaigns(campaign.scheduled_at)
    return Campaign.objects.get(pk=campaign.pk)


def build_request(rf, user):
    request = rf.get("/")
    request.user = user
    return request


def test_list_is_kept_until_its_campaign_ends_and_named_as_it_was_at_the_start(scheduled, press):
    with pytest.raises(BusinessRuleError, match="Tout change en mars"):
        delete_list(saved_list=press, user=get_sender())
    SavedList.objects.filter(pk=press.pk).update(name="Journalistes")
    campaign = start(scheduled)
    assert [row.address for row in campaign.deliveries.filter(state="queued")] == ["partner@chu.invalid"]
    Campaign.objects.update(state="sent")
    delete_list(saved_list=press, user=get_sender())
    assert campaign.audience == "Abonnés, sauf Journalistes"


@pytest.mark.parametrize(
    ("damage", "reason"),
    [
        (lambda: SavedList.objects.all().delete(), "a été supprimée"),
        (lambda: SavedList.objects.update(parameters={"contacts": ["custom_999"]}), "étiquette"),
        (lambda: get_sender().groups.clear(), "Vos rôles"),
        (lambda: User.objects.update(is_active=False), "est fermé"),
    ],
)
def test_scheduled_campaign_stops_if_its_excluded_list_cannot_be_read(scheduled, damage, reason):
    damage()
    campaign = start(scheduled)
    assert (campaign.state, campaign.deliveries.count(), campaign.released_at) == ("paused", 0, None)
    assert "Presse" in campaign.pause_reason and reason in campaign.pause_reason


def test_communication_writes_to_the_managers_lists_without_learning_their_number(
    scheduled, create_staff_user
):
    officer = create_staff_user(Role.COMMUNICATION_OFFICER)
    Campaign.objects.update(approved_by=officer)
    campaign = start(scheduled)
    assert [row.address for row in campaign.deliveries.filter(state="queued")] == ["partner@chu.invalid"]
    assert (campaign.is_readable_by(officer), campaign.is_readable_by(get_sender())) == (False, True)
    assert is_count_hidden(campaign.issue, NO_SAVED_LISTS, officer)
    with pytest.raises(BusinessRuleError, match="Vos rôles"):
        select_lists([create_list(Condition("invoice"), list_name="organisation")], user=officer)


def test_deleted_exclusion_stays_ticked_in_the_form_until_it_is_unticked(scheduled, press, rf):
    press.delete()
    initial = issue_sending(scheduled.issue, build_request(rf, get_sender()))["form"].initial
    options = {"newsletter": scheduled.issue.newsletter, "user": get_sender()}
    assert list(SendingForm(initial, **options).errors) == ["excluded"]
    assert SendingForm(initial | {"excluded": []}, **options).is_valid()


def test_picker_offers_the_teams_lists_to_every_sender_and_no_colleagues_list(
    newsletter, press, create_staff_user
):
    SavedList.objects.exclude(pk=press.pk).delete()
    private = create_list(name="Privée", user=factories.UserFactory())
    officer = create_staff_user(Role.COMMUNICATION_OFFICER)
    keys = ["subscribers", str(press.pk)]
    for user in (get_sender(), officer):
        assert list(dict(SendingForm(newsletter=newsletter, user=user).recipients_field.choices)) == keys
    form = SendingForm({"recipients": [private.pk]}, newsletter=newsletter, user=get_sender())
    assert not form.is_valid() and "Privée" not in str(form)


@pytest.fixture
def administrator(create_staff_user):
    return create_staff_user(Role.NETWORK_ADMINISTRATOR)


@pytest.fixture
def confidential(issue, administrator):
    """Send an issue to a list that asks about invoices, which the newsletter manager may not read."""
    factories.create_representative(create_person("holder"), factories.create_member().organisation)
    saved_list = create_list(Condition("invoice", is_negated=True), list_name="organisation")
    campaign = send_issue(issue=issue, saved_lists=[saved_list], user=administrator)
    campaign.deliveries.update(state="accepted")
    return campaign


def test_recipients_of_a_forbidden_question_are_neither_named_nor_counted(confidential, administrator, rf):
    issue = confidential.issue
    holder = Person.objects.get(emails__address="holder@chu.invalid")
    for user, is_shown in ((administrator, True), (get_sender(), False)):
        assert bool(read_thread(holder, user, "newsletter")) is is_shown
        assert bool(ask(Person, user, Condition("newsletter"))) is is_shown
        assert bool(count_issue_recipients(issue, user)) is is_shown
        status = issue_status(issue, build_request(rf, user))
        assert ("totals" in status, "progress" in status) == (is_shown, is_shown)
    with pytest.raises(QuestionError, match="Numéro"):
        ask(Person, get_sender(), having("newsletter", issue, qualifier="issue"))
    Campaign.objects.update(state="sent")
    with pytest.raises(BusinessRuleError, match="déjà parti"):
        send_issue(issue=issue, saved_lists=[create_list(name="Tous")], user=get_sender())


def test_report_of_a_forbidden_question_is_closed_to_the_manager(confidential, manager_client):
    assert "ne sont pas affichés" in manager_client.get(confidential.get_backoffice_url()).text
    for name in ("campaign:recipients", "campaign:progress"):
        assert manager_client.get(reverse(name, args=[confidential.pk])).status_code == 404
    assert manager_client.get(reverse("newsletter_results")).context["rows"] == []
    [row] = manager_client.get(reverse("campaign:index")).context["object_list"]
    assert row.readable_count is None


def test_ordinary_list_is_reported_to_the_manager_but_not_to_who_cannot_open_it(
    issue, press, administrator, create_staff_user
):
    create_contact("journalist")
    campaign = send_issue(issue=issue, saved_lists=[press], user=administrator)
    officer = create_staff_user(Role.COMMUNICATION_OFFICER)
    assert (campaign.is_readable_by(get_sender()), campaign.is_readable_by(officer)) == (True, False)
    campaign.saved_lists.all().delete()
    assert campaign.is_readable_by(officer)
