"""Crises and their reminders, the checks of external links, and who may publish."""

from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from django.contrib.auth.models import Group
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from cms.site.editorial import crisis_kit, services
from cms.site.editorial.crisis_kit import Announcement, CrisisPart
from cms.site.editorial.links import external_links
from cms.site.editorial.models import Crisis, CrisisPage, ExternalURL, PageLink, PublishingRules
from cms.site.editorial.rules import FAILURES_BEFORE_DEAD
from cms.site.pages.models import StandardPage
from tests.clock import advance_clock
from tests.cms.site.editorial.factories import create_prepared_crisis
from tests.effects import record_effects
from tests.factories import UserFactory
from tests.public_site import add_page
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

DAY = timedelta(days=1)
FIRST_DAY = date(2020, 3, 17)


@pytest.fixture
def part(monkeypatch):
    """The only part of the crisis kit."""
    part = CrisisPart()
    part.announce = Mock()
    part.switch_off = Mock()
    monkeypatch.setattr(crisis_kit, "get_parts", lambda: [part])
    return part


def test_crisis_is_created_and_announced_at_once(site):
    user = UserFactory()
    with record_effects() as effects:
        services.create_and_start_crisis(
            announcement=Announcement("Panne", "Patientez.", "<p>Texte</p>"), user=user
        )
    crisis = Crisis.objects.get()
    assert (crisis.state, crisis.begun_by, crisis.page.live) == (Crisis.State.ON, user, True)
    assert services.get_current_announcement(crisis) == Announcement("Panne", "Patientez.", "<p>Texte</p>")
    assert (effects.actions, effects.emails) == (["editorial.switch_on"], [])


@pytest.mark.parametrize("announcement", [None, Announcement("Canicule", "Buvez.")])
def test_prepared_crisis_starts_with_its_own_text_unless_another_is_given(part, announcement):
    crisis = create_prepared_crisis(None)
    expected = announcement or Announcement(crisis.title, crisis.message)
    services.start_crisis(crisis=crisis, announcement=announcement, user=None)
    crisis.refresh_from_db()
    assert (crisis.title, crisis.message) == (expected.title, expected.message)
    part.announce.assert_called_once_with(crisis, expected, None)


def test_update_logs_what_changed_and_refuses_a_second_click(part):
    crisis = create_prepared_crisis(None)
    update = {"crisis": crisis, "announcement": Announcement(crisis.title, "Du nouveau."), "user": None}
    with pytest.raises(BusinessRuleError, match="prête"):
        services.update_crisis(**update, seen_version=crisis.version)
    version = services.start_crisis(crisis=crisis, user=None).version
    with record_effects() as effects:
        services.update_crisis(**update, seen_version=version)
    assert Crisis.objects.get().message == "Du nouveau."
    assert (effects.actions, effects.emails) == (["editorial.update"], [])
    assert effects.entries[0].values == {"message": ["Les soins continuent.", "Du nouveau."]}
    with pytest.raises(BusinessRuleError, match="vient d’être"):
        services.update_crisis(**update, seen_version=version)
    assert part.announce.call_count == 2


def test_one_crisis_is_on_at_a_time_and_is_switched_once(part):
    crisis, other = create_prepared_crisis(None), create_prepared_crisis(None)
    services.start_crisis(crisis=crisis, user=None)
    with pytest.raises(BusinessRuleError, match="Une autre crise"):
        services.start_crisis(crisis=other, user=None)
    user = UserFactory()
    with record_effects() as effects:
        services.end_crisis(crisis=crisis, user=user)
    crisis.refresh_from_db()
    assert (crisis.state, crisis.ended_by) == (Crisis.State.OVER, user)
    assert (effects.actions, effects.emails) == (["editorial.switch_off"], [])
    for service in (services.start_crisis, services.end_crisis):
        with pytest.raises(BusinessRuleError, match="terminée"):
            service(crisis=crisis, user=None)
    part.switch_off.assert_called_once()
    assert services.start_crisis(crisis=other, user=None).state == Crisis.State.ON


@shared_fixture
def old_crisis(site):
    """A crisis that began on FIRST_DAY, announced by somebody else than the owner of its page."""
    owner = UserFactory(email="anais@reseau.invalid", is_superuser=True)
    page = add_page(site.home, CrisisPage(title="Épidémie", slug="epidemie", owner=owner))
    begun_by = UserFactory(email="chef@reseau.invalid", is_superuser=True)
    return create_prepared_crisis(
        page, state="on", begun_at=datetime(2020, 3, 17, 9, tzinfo=UTC), begun_by=begun_by
    )


def test_owner_of_the_page_is_reminded_once_a_fortnight(old_crisis):
    with record_effects() as effects:
        sent = [services.send_crisis_reminder(FIRST_DAY + days * DAY) for days in (14, 15, 29, 76)]
    assert effects.emails == [(services.CRISIS_REMINDER_KIND, "anais@reseau.invalid")] * 2
    assert sent == [None, effects.messages[0], *effects.messages]
    for expected in ("depuis 15 jours", "17 mars 2020", f"/admin/pages/{old_crisis.page_id}/edit/"):
        assert expected in " ".join(sent[1].text.split())


def test_reminder_goes_to_who_announced_the_crisis_if_the_owner_has_left(old_crisis):
    CrisisPage.objects.update(owner=UserFactory(), last_published_at=datetime(2020, 3, 20, 9, tzinfo=UTC))
    message = services.send_crisis_reminder()
    assert message.address == "chef@reseau.invalid"
    assert "20 mars 2020" in " ".join(message.text.split())
    Crisis.objects.update(begun_by=None)
    assert services.send_crisis_reminder() is None


@pytest.mark.parametrize(
    "changes", [{"state": "over", "ended_at": datetime(2020, 5, 1, tzinfo=UTC)}, {"page": None}]
)
def test_crisis_that_is_over_or_has_no_page_sends_no_reminder(old_crisis, changes):
    Crisis.objects.update(**changes)
    assert services.send_crisis_reminder() is None


def write_links(page, *targets, blocks=()):
    html = "".join(f'<a href="{target}">ici</a>' for target in targets)
    StandardPage.objects.filter(pk=page.pk).update(body=[("paragraph", html), *blocks])


def test_scan_lists_external_and_broken_links_of_live_pages(site):
    longest = "https://a.invalid/".ljust(services.MAX_URL_LENGTH, "a")
    unchecked = ["ftp://a.invalid/", "https:///a", f"{longest}a", "http://testserver/le-reseau/"]
    document = ("paragraph", '<a linktype="document" id="900">ici</a>')
    write_links(site.missions, longest, "/nulle-part/", *unchecked, blocks=[document])
    write_links(site.legal, "https://brouillon.invalid/")
    StandardPage.objects.filter(pk=site.legal.pk).update(live=False)
    services.collect_page_links()
    links = {link.kind: link for link in PageLink.objects.filter(page=site.missions)}
    assert (PageLink.objects.count(), links.keys()) == (3, set(PageLink.Kind))
    assert links["page"].target == "/nulle-part/"
    assert list(ExternalURL.objects.values_list("url", "host", "links")) == [
        (longest, "a.invalid", links["outside"].pk)
    ]


def test_next_scan_keeps_the_history_of_a_link_and_forgets_a_removed_one(site):
    write_links(site.missions, "https://a.invalid/", "https://b.invalid/", "/nulle-part/")
    services.collect_page_links()
    kept = PageLink.objects.get(target="https://a.invalid/")
    write_links(site.missions, "https://a.invalid/")
    services.collect_page_links()
    assert list(PageLink.objects.all()) == [kept]
    assert list(ExternalURL.objects.all()) == [kept.external_url]


@pytest.fixture(autouse=True)
def fetch_status(settings, monkeypatch):
    """Switch the checks of external links on, with a mock in the place of the other sites."""
    settings.CHECK_EXTERNAL_LINKS = True
    monkeypatch.setattr(external_links, "fetch_status", fetch := Mock(return_value=200))
    return fetch


@pytest.fixture
def timer(monkeypatch):
    """The seconds that the checker has waited. No other time passes."""
    waits = []
    clock = SimpleNamespace(monotonic=lambda: 100 + sum(waits), sleep=waits.append)
    monkeypatch.setattr(services, "time", clock)
    return waits


def create_urls(*hosts):
    """Create URLs that are due, in this order."""
    return [
        ExternalURL.objects.create(
            url=f"https://{host}.invalid/{rank}", digest=rank, host=host, due_at=timezone.now() - DAY
        )
        for rank, host in enumerate(hosts)
    ]


def test_no_site_is_asked_unless_the_setting_allows_it(settings, fetch_status):
    settings.CHECK_EXTERNAL_LINKS = False
    create_urls("a")
    assert services.check_external_urls() == 0
    fetch_status.assert_not_called()


def test_url_is_dead_after_failing_on_three_days_until_it_answers_again(fetch_status):
    failing, working = create_urls("a", "b")
    statuses = {failing.url: 404, working.url: 200}
    fetch_status.side_effect = statuses.get
    days = []
    for _ in range(FAILURES_BEFORE_DEAD):
        days.append((services.check_external_urls(), ExternalURL.objects.filter(is_dead=True).count()))
        assert services.check_external_urls() == 0
        advance_clock(DAY - timedelta(seconds=30))
    assert days == [(2, 0), (1, 0), (1, 1)]
    assert "404" in ExternalURL.objects.get(is_dead=True).reason
    statuses[failing.url] = 200
    advance_clock(7 * DAY)
    services.check_external_urls()
    assert set(ExternalURL.objects.values_list("is_dead", "failures", "reason")) == {(False, 0, "")}


def test_site_that_does_not_answer_counts_as_a_failure(fetch_status):
    create_urls("a")
    fetch_status.side_effect = external_links.UnreachableURLError("Muet.")
    services.check_external_urls()
    assert list(ExternalURL.objects.values_list("failures", "reason")) == [(1, "Muet.")]


def test_each_site_gets_one_request_a_second(timer):
    create_urls("a", "b", "a", "b", "c", "b")
    assert services.check_external_urls() == 6
    assert timer == [1, 1]


def test_checks_stop_at_their_time_limit(timer):
    create_urls("a", "a", "a", "a")
    assert services.check_external_urls(max_seconds=1) == 3


def test_url_that_crashes_the_checker_is_put_off_and_does_not_block_the_next(fetch_status):
    _, following = create_urls("a", "b")
    fetch_status.side_effect = [SystemError, 200]
    with pytest.raises(SystemError):
        services.check_external_urls()
    assert services.check_external_urls() == 1
    assert list(ExternalURL.objects.exclude(checked_at=None)) == [following]


def test_communication_officer_may_publish_while_no_review_is_required():
    grants = Group.objects.filter(page_permissions__permission__codename="publish_page")
    before = grants.count()
    with record_effects() as effects:
        services.set_publishing_rules(reviewed_by=PublishingRules.Reviewer.NOBODY)
    assert PublishingRules.can_publish_without_review()
    assert grants.count() == before + 1
    assert (effects.actions, effects.emails) == (["editorial.say_who_publishes"], [])
