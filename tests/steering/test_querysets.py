"""Which projects and agreements the site shows, and which of them await something."""

import pytest
from django.core.files.base import ContentFile

from cms.site.pages.models import StandardPage
from newsletter.issues.models import IssuePage, Newsletter
from observatory.models import Indicator
from steering.models import Agreement, Call, Project, PublicationSchedule, Step
from steering.search import get_project_entries
from tests.public_site import publish, restrict_to_signed_in
from tests.routes import filter_found, get_route_context, make_request
from tests.steering import factories as steering_factories
from tests.steering.factories import create_agreement, create_project, days_from_today

pytestmark = pytest.mark.django_db


def project_in_phase(*phases, **fields):
    """Create a project with these (phase, days from today) pairs."""
    new_project = create_project(**fields)
    for name, offset in phases:
        new_project.phases.create(name=name, on=days_from_today(offset))
    return new_project


def test_agreement_is_in_force_from_its_first_to_its_last_day_unless_it_renews_tacitly():
    in_force = {
        create_agreement(start_on=days_from_today(0)),
        create_agreement(last_on=days_from_today(0)),
        create_agreement(last_on=days_from_today(-1), renews_tacitly=True),
    }
    create_agreement(start_on=days_from_today(1))
    create_agreement(last_on=days_from_today(-1))
    assert set(Agreement.objects.in_force()) == in_force


def test_agreement_is_to_renew_from_its_notice_period_until_a_decision_is_made():
    expired = create_agreement(last_on=days_from_today(-1))
    ending = create_agreement(last_on=days_from_today(100))
    create_agreement(last_on=days_from_today(130))
    create_agreement(last_on=days_from_today(0), not_renewed=True)
    create_agreement(renews=create_agreement(last_on=days_from_today(0)))
    assert Agreement.objects.to_renew() == [expired, ending]


def test_phase_of_a_project_is_the_latest_that_it_has_reached():
    launched = project_in_phase(("projet", -1), ("lancement", 0), ("termine", 1))
    planned = project_in_phase(("lancement", 1))
    assert {row: row.phase for row in Project.objects.with_progress()} == {
        launched: "lancement",
        planned: None,
    }


def test_step_is_open_until_it_is_done_or_its_project_is_over():
    running = project_in_phase(("lancement", 0))
    step = running.steps.create(title="À faire")
    running.steps.create(title="Fait", done_on=days_from_today(0))
    for phase in ("termine", "abandonne"):
        project_in_phase((phase, 0)).steps.create(title="Sans objet")
    assert list(Step.objects.open()) == [step]


def test_call_is_to_answer_until_its_last_day_unless_answered_or_dropped():
    call = Call.objects.create(closes_on=days_from_today(0))
    for reason in (
        {"closes_on": days_from_today(-1)},
        {"submitted_on": days_from_today(0)},
        {"is_dropped": True},
    ):
        Call.objects.create(**{"closes_on": days_from_today(0)} | reason)
    assert list(Call.objects.to_answer()) == [call]


def test_publication_is_due_one_period_after_the_last_one_of_its_own_subject(site, newsletter):
    def schedule(kind, days_ago=7, **subject):
        return PublicationSchedule.objects.create(
            kind=kind, frequency="weekly", start_on=days_from_today(-days_ago), **subject
        )

    def indicator(code):
        return Indicator.objects.create(code=code, label=code)

    Newsletter.objects.update(cadence="weekly")
    other_newsletter = Newsletter.objects.create(name="Autre", slug="autre", cadence="weekly")
    publish(site.newsletter_index, IssuePage(title="Mars", slug="mars", newsletter=newsletter))
    recorded = indicator("saisi")
    recorded.values.create(year=days_from_today(0).year, numerator=1)
    publish(site.legal, StandardPage(title="Retirée", slug="retiree")).unpublish()
    due = {
        schedule("page", page=site.legal),
        schedule("lettre", newsletter=other_newsletter),
        schedule("chiffre", indicator=indicator("oublie")),
    }
    schedule("page", page=site.about)  # Its child, « Missions », has just been published.
    schedule("lettre", newsletter=newsletter)
    schedule("chiffre", indicator=recorded)
    schedule("page", days_ago=6, page=site.members)
    schedule("chiffre", indicator=Indicator.objects.create(code="abandonne", in_use=False))
    assert set(PublicationSchedule.objects.due()) == due


def test_projects_page_lists_public_projects_and_public_units_in_force(site):
    running = create_project(public=True)
    over = project_in_phase(("termine", 0), public=True)
    create_project()
    unit = {"kind": "unite", "public": True}
    linked = create_agreement(**unit)
    for reason in ({"public": False}, {"kind": "subvention"}, {"last_on": days_from_today(-1)}):
        create_agreement(**unit | reason)
    context = get_route_context(steering_factories.create_projects_page(site.home))
    assert [list(context[name]) for name in ("running", "over", "linked")] == [[running], [over], [linked]]


def test_attachment_is_served_only_if_both_it_and_its_project_are_public(site, empty_storages):
    def attach(owner, public):
        return owner.attachments.create(
            title="Pièce", public=public, file=ContentFile(steering_factories.PDF, "piece.pdf")
        )

    page = steering_factories.create_projects_page(site.home)
    public = create_project(public=True)
    private = create_project()
    shown = attach(public, True)
    hidden = [attach(public, False), attach(private, True), attach(create_agreement(public=True), True)]
    assert filter_found(lambda row: get_route_context(page, f"{row.pk}/"), [public, private]) == {public}
    assert list(get_route_context(page, f"{public.pk}/")["attachments"]) == [shown]
    served = filter_found(
        lambda row: page.attachment(make_request(), row.pk).file_to_stream.close(), [shown, *hidden]
    )
    assert served == {shown}


def test_funders_page_lists_only_public_funding_that_has_started(site):
    grant = {"kind": "subvention", "public": True, "amount": 1000}
    small = create_agreement(**grant, last_on=days_from_today(0))
    unknown = create_agreement(**grant | {"amount": None}, start_on=days_from_today(0))
    large = create_agreement(**grant | {"amount": 85_000}, last_on=days_from_today(-10), renews_tacitly=True)
    ended = create_agreement(**grant, last_on=days_from_today(-1))
    for reason in ({"public": False}, {"start_on": days_from_today(1)}, {"kind": "unite"}):
        create_agreement(**grant | reason)
    periods = steering_factories.create_funders_page(site.home).get_context(make_request())["periods"]
    assert [rows for _, rows in periods] == [[large, small, unknown], [ended]]


def test_site_search_holds_public_projects_while_their_page_is_public(site):
    page = steering_factories.create_projects_page(site.home)
    ids = [create_project(title="Public", public=True).pk, create_project().pk]
    create_project(public=True)
    assert [entry.title for entry in get_project_entries(ids)] == ["Public"]
    restrict_to_signed_in(page)
    assert list(get_project_entries(ids)) == []
