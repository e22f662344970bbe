"""Tests of the demo network's content and of the separation of real and invented data."""

import re
from datetime import date
from io import StringIO

from bs4 import BeautifulSoup
from django.apps import apps
from django.contrib.auth import get_user
from django.core.management import CommandError, call_command
from django.test import TestCase, modify_settings, override_settings
from django.utils import timezone
from django.utils.html import strip_tags
from django.utils.text import slugify
from wagtail.models import Page

from association.membership.models import (
    College,
    CollegePeriod,
    FoundingText,
    Membership,
    MembershipEvent,
    Signature,
)
from association.membership.rules.lifecycle import (
    ALLOWED_STATUSES_BY_EVENT,
    DatedEvent,
    EventKind,
    Status,
    compute_membership_state,
)
from association.membership.services.memberships import refresh_status
from association.organisations.models import Organisation, OrganisationContact, Partnership
from association.people.models import User
from care.care_services.kinds import SERVICE_KINDS_BY_CODE
from care.models import CareService, Entry, TumorBoard
from cms.backoffice.first_steps import get_steps
from cms.backoffice.roles import Role
from cms.core.demonstration import DEMO_PASSWORD
from cms.site.pages.models import NetworkSettings, NewsPage
from demo.association.organisations.organisations import SOURCE
from demo.association.people.staff import ACCOUNTS, TEAM
from demo.size import by_size
from observatory.activity import rules
from observatory.activity.comparison import MEASURES, PeriodActivity, PeriodComparison
from observatory.activity.series import REGION_SCOPE_KEY, FortnightlySeries
from observatory.models import Alert, Bulletin, Cycle, Sentinel
from tests.demo.base import DemoTestCase, FullSizeTestCase
from tests.factories import REQUIRED_TEXTS, OrganisationFactory, UserFactory

#: Phone number ranges that ARCEP reserves for fiction.
FICTION = re.compile(r"(01 99 00|02 61 91|03 53 01|04 65 71|05 36 49|06 39 98) \d\d \d\d")
#: A line that says that something is not real.
DISCLAIMER = re.compile(r"^.*(?:démonstration|\binventé|\bficti[fv]e?s?\b|imaginaire).*$", re.I | re.M)
LEGAL_SLUGS = ("mentions-legales", "donnees-personnelles", "accessibilite")


def count_rows():
    """Return the number of rows in each table."""
    return {model._meta.label: model._base_manager.count() for model in apps.get_models()}


class TestNetwork(DemoTestCase):
    def test_members_are_in_six_colleges(self):
        assert Membership.objects.active().count() == by_size(small=100, full=180)
        counts = {c.slug: c.member_count for c in College.objects.with_member_count()}
        assert len(counts) == 6
        assert sum(counts.values()) == by_size(small=100, full=180)
        assert min(counts.values()) > by_size(small=5, full=10)
        assert sum(College.objects.values_list("board_seats", flat=True)) == 56

    def test_the_university_hospitals_have_their_sites(self):
        hospital = Organisation.objects.get(short_name="CHU de Toulouse")
        assert "HOPITAL PURPAN CHU TOULOUSE" in hospital.sites.values_list("name", flat=True)
        assert not hospital.sites.exclude(department="31").exists()

    def test_network_covers_whole_region(self):
        members = Organisation.objects.members()
        assert members.values("department").distinct().count() == 13
        assert not members.without_map_position()

    def test_some_applications_and_signatures_are_pending(self):
        statuses = set(Membership.objects.values_list("status", flat=True))
        assert statuses == set(Status)

    def test_partners_are_not_members(self):
        partners = Partnership.objects.active().values("organisation")
        assert partners.count() >= 5
        assert not Membership.objects.filter(organisation__in=partners).exists()


class TestNetworkAtFullSize(FullSizeTestCase, TestNetwork):
    def test_every_facility_in_source_file_is_loaded(self):
        facilities = Organisation.objects.exclude(finess=None)
        assert facilities.count() == 569
        assert not facilities.filter(type=None).exists()
        assert not facilities.filter(department=None).exists()


class TestHistories(DemoTestCase):
    def test_every_status_follows_from_its_events_and_signatures(self):
        for membership in Membership.objects.all():
            before = (membership.status, membership.active_from, membership.ended_on)
            refresh_status(membership)
            assert (membership.status, membership.active_from, membership.ended_on) == before, membership

    def test_every_event_was_allowed_when_it_happened(self):
        for membership in Membership.objects.prefetch_related("events", "signatures__text"):
            signatures = sorted(
                membership.signatures.all(), key=lambda signature: signature.signed_on, reverse=True
            )
            signed = {signature.text.kind: signature.signed_on for signature in signatures}
            past_events = []
            for event in membership.events.all():
                before = compute_membership_state(past_events, signed, event.on, REQUIRED_TEXTS).status
                if event.kind != EventKind.APPLICATION:
                    assert before in ALLOWED_STATUSES_BY_EVENT[event.kind], f"{membership} : {event}"
                assert not past_events or event.on >= past_events[-1].on
                past_events.append(DatedEvent(event.kind, event.on))

    def test_nothing_happens_in_the_future_or_before_the_network(self):
        today = timezone.localdate()
        days = [*MembershipEvent.objects.values_list("on"), *Signature.objects.values_list("signed_on")]
        assert all(day.year >= 2018 and day <= today for (day,) in days)

    def test_texts_are_signed_only_after_adoption(self):
        for signature in Signature.objects.select_related("text"):
            assert signature.signed_on >= signature.text.adopted_on

    def test_admissions_span_years_with_numbered_decisions(self):
        admissions = MembershipEvent.objects.filter(kind=EventKind.ADMISSION)
        assert len(admissions.dates("on", "year")) >= 8
        assert not admissions.filter(decision="").exists()
        decisions = list(
            MembershipEvent.objects.filter(decision__contains="n°").values_list("decision", flat=True)
        )
        assert len(set(decisions)) == len(decisions) > 30
        assert any(
            re.fullmatch(r"Conseil d’administration du \d+ \w+ 20\d\d, décision n° 20\d\d-\d\d", d)
            for d in decisions
        )

    def test_the_new_versions_of_the_texts_are_signed_too(self):
        for text in FoundingText.objects.filter(version="2"):
            assert text.signatures.count() > by_size(small=80, full=100)

    def test_some_members_changed_college_or_came_back_from_a_suspension(self):
        assert CollegePeriod.objects.exclude(decision="").count() == 5
        reinstatements = MembershipEvent.objects.filter(kind=EventKind.REINSTATEMENT)
        assert reinstatements.filter(membership__status=Status.ACTIVE).count() == 4

    def test_members_have_a_college_on_every_day_of_their_membership(self):
        for membership in Membership.objects.prefetch_related("college_periods", "events"):
            periods = list(membership.college_periods.all())
            assert periods[0].start_on == membership.events.all()[0].on
            assert periods[-1].end_on == membership.ended_on
            for earlier, later in zip(periods, periods[1:], strict=False):
                assert earlier.end_on == later.start_on


class TestHistoriesAtFullSize(FullSizeTestCase, TestHistories):
    """The same tests, on the full size."""


class TestRealAndInvented(DemoTestCase):
    def test_tumor_boards_and_every_kind_of_care_service_are_loaded(self):
        assert (TumorBoard.objects.count(), CareService.objects.count()) == by_size(
            small=(54, 175), full=(230, 650)
        )
        assert set(CareService.objects.values_list("kind", flat=True)) == set(SERVICE_KINDS_BY_CODE)

    def test_the_observatory_shows_a_late_centre_and_one_alert(self):
        bulletin = Bulletin.objects.first()
        assert bulletin.recent[0]["boards"] < bulletin.headline["boards"]
        # On some dates, the invented counts of a cancer site happen to raise an alert too.
        assert Alert.objects.filter(scope__startswith="3c-").count() == 1
        assert (Sentinel.objects.count(), Cycle.objects.count()) == (by_size(small=30, full=60), 3)
        assert not Entry.objects.filter(organisation__in=self.real()).exists()

    def real(self):
        return Organisation.objects.exclude(source=SOURCE)

    def test_real_establishments_have_only_active_uneventful_memberships(self):
        memberships = Membership.objects.filter(organisation__in=self.real())
        assert memberships.count() > by_size(small=20, full=100)
        assert set(memberships.values_list("status", flat=True)) == {Status.ACTIVE}
        kinds = set(MembershipEvent.objects.filter(membership__in=memberships).values_list("kind", flat=True))
        assert kinds == {EventKind.APPLICATION, EventKind.ADMISSION}

    def test_nothing_is_made_up_about_real_establishments(self):
        assert not self.real().exclude(cancer_status=Organisation.CancerStatus.UNKNOWN).exists()
        assert not self.real().exclude(email="", website="", notes="").exists()
        assert not OrganisationContact.objects.filter(organisation__in=self.real()).exists()
        names = Signature.objects.filter(membership__organisation__in=self.real()).values_list(
            "signatory", flat=True
        )
        assert set(names) == {"La direction"}

    def test_invented_members_have_an_invented_source(self):
        invented = Organisation.objects.filter(finess=None, memberships__isnull=False).exclude(source=SOURCE)
        assert set(invented.values_list("short_name", flat=True)) == {
            "CHU de Toulouse",
            "CHU de Montpellier",
            "CHU de Nîmes",
        }

    def test_email_addresses_are_fictitious(self):
        emails = [
            *User.objects.values_list("email", flat=True),
            *Organisation.objects.exclude(email="").values_list("email", flat=True),
            *OrganisationContact.objects.values_list("email", flat=True),
            NetworkSettings.load().email,
        ]
        for page in Page.objects.specific():
            emails += (
                re.findall(r"[\w.-]+@[\w.-]+", str([*page.body.raw_data])) if hasattr(page, "body") else []
            )
        assert len(emails) > 90
        assert [email for email in emails if not email.endswith(".invalid")] == []

    def test_phone_numbers_are_fictitious(self):
        numbers = [
            *Organisation.objects.filter(source=SOURCE).exclude(phone="").values_list("phone", flat=True),
            *OrganisationContact.objects.values_list("phone", flat=True),
            NetworkSettings.load().phone,
        ]
        assert len(numbers) > 90
        assert [number for number in numbers if not FICTION.fullmatch(number)] == []

    def test_invented_organisations_do_not_bear_a_real_name(self):
        invented = Organisation.objects.filter(source=SOURCE)
        real_names = {slugify(name) for name in self.real().values_list("name", flat=True)}
        assert not real_names & {slugify(organisation.name) for organisation in invented}

    def test_every_news_image_has_alt_text(self):
        news = NewsPage.objects.live().select_related("image")
        assert all(page.image.description for page in news if page.image)
        assert sum(page.image is not None for page in news) >= by_size(small=20, full=30)


class TestRealAndInventedAtFullSize(FullSizeTestCase, TestRealAndInvented):
    def test_the_observatory_shows_two_lockdowns(self):
        for day in (date(2020, 4, 20), date(2020, 11, 23)):
            series = FortnightlySeries(rules.get_fortnight(day))
            assert series.get_assessments(series.scopes[REGION_SCOPE_KEY])[0].level == "alert"

    def test_comparison_of_the_first_lockdown_reproduces_the_2020_study(self):
        comparison = PeriodComparison(
            PeriodActivity(date(2020, 3, 16), date(2020, 4, 12)),
            PeriodActivity(date(2019, 3, 18), date(2019, 4, 14)),
        )
        results = [
            comparison.compare(MEASURES[key], comparison.missing)
            for key in ("seances", "dossiers", "medecins")
        ]
        assert [round(100 * result.now / result.before) - 100 for result in results] == [-8, -23, -25]


# The first request for an image creates its rendition, a write that the GET guard would reject.
@modify_settings(MIDDLEWARE={"remove": ["tests.guards.RequestGuardMiddleware"]})
class TestBrowsing(DemoTestCase):
    def test_every_page_opens_and_only_the_banner_and_a_medical_warning_mention_the_demonstration(self):
        for page in Page.objects.filter(depth__gt=1).live():
            response = self.client.get(page.url)
            assert response.status_code == 200, page
            mentions = DISCLAIMER.findall(strip_tags(response.text))
            # The full-size guideline could pass for a real one: its text and references say it is invented.
            is_marked = page.slug in LEGAL_SLUGS or page.slug.startswith("adenocarcinome-du-colon")
            assert len(mentions) <= 2 or is_marked, (page, mentions)

    def test_home_page_shows_members(self):
        html = self.client.get("/").text
        assert by_size(small="100", full="180") in html
        assert "Démonstration" in html

    def test_the_team_has_24_people_in_two_sites_and_three_departments(self):
        people = [person for _, _, members in TEAM for person in members]
        assert len(people) == len(set(people)) == 24
        assert len({site for site, _, _ in TEAM}) == 2
        assert len({department for _, department, _ in TEAM}) == 3
        html = self.client.get("/le-reseau/equipe/").text
        assert all(name in html for name, _ in people)

    def test_onboarding_steps_are_done(self):
        assert get_steps(User.objects.get(email="administration@demo.invalid")) == []

    def test_sign_in_page_offers_every_account_in_one_click(self):
        form = BeautifulSoup(self.client.get("/compte/login/").text, "html.parser").select_one(
            ".demo-accounts"
        )
        fields = {field["name"]: field["value"] for field in form.select("input")}
        emails = [button["value"] for button in form.select("button[name=login]")]
        assert len(emails) == 15
        for email in emails:
            self.client.logout()
            self.client.post(form["action"], fields | {"login": email})
            assert get_user(self.client).email == email

    def test_each_role_signs_in_to_the_back_office(self):
        assert {role for _, _, _, role in ACCOUNTS} == {None, *Role}
        for email, *_ in ACCOUNTS:
            self.client.logout()
            response = self.client.post("/compte/login/", {"login": email, "password": DEMO_PASSWORD})
            assert response.headers["Location"] == "/admin/", email
            assert self.client.get("/admin/").status_code == 200


class TestBrowsingAtFullSize(FullSizeTestCase, TestBrowsing):
    """The same tests, on the full size."""


class TestLoadedTwice(DemoTestCase):
    def test_second_load_changes_nothing(self):
        before = count_rows()
        output = StringIO()
        call_command("load_demo", stdout=output)
        assert count_rows() == before
        assert "déjà là" in output.getvalue()

    @override_settings(SITE_URL="http://localhost:8123")
    def test_another_port_changes_the_links_and_the_announcement(self):
        call_command("load_demo", verbosity=0)
        assert NewsPage.objects.first().full_url.startswith("http://localhost:8123/")
        output = StringIO()
        call_command("announce_site", stdout=output)
        assert "http://localhost:8123/admin/" in output.getvalue()
        [email] = re.findall(r"\S+@\S+", output.getvalue())
        assert User.objects.get(email=email).check_password(output.getvalue().split()[-1])


class TestLoading(TestCase):
    def test_loading_is_rejected_unless_enabled(self):
        with override_settings(DEMO=False), self.assertRaisesMessage(CommandError, "DEMO=1"):
            call_command("load_demo")
        assert not Organisation.objects.exists()

    @override_settings(DEMO=True, DEMO_SIZE="large")
    def test_unknown_size_is_rejected(self):
        with self.assertRaisesMessage(CommandError, "small ou full"):
            call_command("load_demo")

    @override_settings(DEMO=True)
    def test_loading_is_skipped_when_real_data_exists(self):
        for factory in (OrganisationFactory, UserFactory):
            record = factory()
            call_command("load_demo", verbosity=0)
            assert not College.objects.exists()
            record.delete()
