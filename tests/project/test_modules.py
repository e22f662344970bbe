"""The whole site with each module off, and with all of them off."""

import re
from datetime import timedelta
from html import unescape
from io import BytesIO
from urllib.parse import urlsplit
from zipfile import ZipFile

import pytest
from django.urls import is_valid_path, reverse
from openpyxl import load_workbook
from wagtail.models import Page, TaskState, Workflow
from wagtail.rich_text import expand_db_html

from association.finance.models import FinanceSettings
from association.membership.models import Representative
from association.organisations.models import Organisation
from association.people.models import Person
from association.privacy.services.erasure import erase_person
from association.privacy.services.export import as_json
from association.privacy.services.subjects import build_subject
from cms.backoffice.module_effects import describe_ongoing_work
from cms.core import modules
from cms.core.modules import Module
from cms.mail.models import State
from cms.mail.services import queue_raw_email
from cms.ops.full_export.archive import write_export_archive
from cms.ops.jobs import heartbeat, registry, runner
from cms.ops.jobs.late_jobs import get_late_job_names
from cms.ops.jobs.models import PeriodicJob, Worker
from cms.site.editorial.models import PublishingRules
from cms.site.editorial.pages_to_review import exclude_root_page
from cms.site.pages.backoffice import filter_available_tasks
from cms.site.search import index_rebuild
from cms.site.search.models import SearchEntry
from tests import factories
from tests.project.crawl import render_menu_once
from tests.project.routes import get_route_pattern
from tests.project.visitors import ALLOWED, METHOD, MISSING, Visitor, classify_response
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.registration.models import Certificate, Registration

pytestmark = pytest.mark.slow

#: For each module, written by hand: a screen, a page type, a job and a kind of e-mail.
SAMPLES = {
    Module.NEWSLETTERS: ("campaign:index", "newsletterindexpage", "sending.begin", "sending.held"),
    Module.GROUPS: ("group:index", "groupspage", None, "groups.added"),
    Module.GOVERNANCE: ("body:index", "governancepage", "governance.left_emails", "governance.convocation"),
    Module.TRAINING: ("course:index", "cataloguepage", "registration.reminders", "registration.confirmed"),
    Module.QUALIOPI: ("training_quality", None, "quality.partners", "quality.partner_opinion"),
    Module.BILLING: ("due:index", None, None, "finance.invoice"),
    Module.GUIDELINES: ("guideline:index", "guidelineindexpage", "guideline_reminders", "knowledge.dispatch"),
    Module.DIRECTORIES: ("tumorboard:index", "boardspage", "care.plan_sessions", "care.confirm"),
    Module.OBSERVATORY: ("indicator:index", "observatorypage", "observatory.activity", "observatory.ask"),
    Module.PROJECTS: ("project:index", "projectspage", "steering.reminders", "steering.step"),
    Module.WATCH: ("watchitem:index", None, None, None),
    Module.EDITORIAL_CALENDAR: ("publicationschedule:index", None, "steering.publications", None),
    Module.ACKNOWLEDGEMENTS: ("acknowledgementround:index", None, None, None),
}
#: A link to this site: in HTML, in the JSON of the sidebar or of the API, or in the sitemap.
LINK = re.compile(
    r'(?:<a\b[^>]*?\shref="|url": ?"|<loc>)(?:https?://(?:testserver|localhost)[:\d]*)?(/[^"<#]*)'
)
#: The local mailbox shows earlier e-mails, and Wagtail's report lists the pages of every module.
IGNORED_PREFIXES = ("/static/", "/media/", "/boite-locale/", "/admin/reports/aging-pages/")
PUBLIC_URLS = ("/", "/sitemap.xml", "/api/v2/pages/?limit=50")
PRIVATE_URLS = ("/admin/?equipe", "/espace/")


@shared_fixture
def superuser(sample_data):
    """Return a superuser who also represents a member, and so has the most links."""
    PublishingRules.load()
    user = factories.UserFactory(is_superuser=True)
    Person.objects.filter(pk=Representative.objects.active().first().person_id).update(user=user)
    return Visitor("superuser", user)


def fetch(visitor, url):
    """Return the outcome of a GET, as written in permissions.tsv, and the links of the response."""
    with visitor.request("get", url) as response:
        links = LINK.findall(response.getvalue().decode(errors="replace"))
        return classify_response(response, url), {
            unescape(link) for link in links if not link.startswith(IGNORED_PREFIXES)
        }


def get_links(visitor, urls):
    links = set()
    for url in urls:
        outcome, page_links = fetch(visitor, url)
        assert outcome == ALLOWED, url
        links |= page_links
    return links


def get_link_modules(link):
    match = is_valid_path(urlsplit(link).path)
    return set(modules.get_view_modules(match.func)) if match else set()


def get_screen_and_page_urls(module):
    url_name, page_type, *_ = SAMPLES[module]
    pages = Page.objects.filter(content_type__model=page_type).live()
    assert pages or not page_type
    return {reverse(url_name), *(page.url for page in pages)}


def test_module_that_is_off_has_no_link_and_no_url(superuser, disable_modules):
    for module in Module:
        disable_modules(module)
        links = get_links(superuser, PUBLIC_URLS + PRIVATE_URLS)
        disabled = modules.get_disabled_modules()
        assert not [link for link in links if disabled & get_link_modules(link)]
        for url in get_screen_and_page_urls(module):
            assert url not in links
            assert fetch(superuser, url)[0] == MISSING, url
        for other in set(Module) - disabled:
            assert get_screen_and_page_urls(other) - {reverse(SAMPLES[other][0])} <= links, (module, other)


def test_site_with_all_modules_off_has_no_broken_link(superuser, disable_modules):
    """Follow the links of the entry pages, then one link to each kind of detail page."""
    disable_modules(*Module)
    links = get_links(superuser, PUBLIC_URLS + PRIVATE_URLS)
    assert {reverse("modules"), reverse("organisation:index"), reverse("espace_organisation")} <= links
    queue = [(link, "") for link in sorted(links)]
    seen = set()
    broken = []
    with render_menu_once():
        for url, source in queue:
            path = urlsplit(url).path
            key = get_route_pattern(path) if path.startswith(("/admin/", "/api/")) else path
            is_followed = not source or "/inspect/" in key or not key.startswith("/admin/")
            if key in seen or not (is_followed or get_link_modules(url)):
                continue
            seen.add(key)
            outcome, page_links = fetch(superuser, url)
            if outcome not in (ALLOWED, METHOD):
                broken.append((url, outcome, source))
            queue += [(link, url) for link in sorted(page_links)]
    assert not broken, "\n".join(map(str, broken))


def test_pages_of_module_that_is_off_cannot_be_added_edited_or_found(superuser, disable_modules):
    page = Page.objects.get(content_type__model="projectspage")
    home = page.get_parent()
    disable_modules(Module.PROJECTS)
    edit_url = reverse("wagtailadmin_pages:edit", args=[page.pk])
    assert fetch(superuser, edit_url)[0] == MISSING
    assert edit_url not in get_links(superuser, [reverse("wagtailadmin_explore", args=[home.pk])])
    assert page.specific_class not in home.specific_class.creatable_subpage_models()
    entries = SearchEntry.objects.filter(url__startswith=page.url)
    index_rebuild.rebuild()
    assert not entries.exists()
    disable_modules()
    index_rebuild.rebuild()
    assert entries.exists()


def test_screens_of_other_modules_do_not_mention_one_that_is_off(superuser, disable_modules):
    settings_url = reverse(
        "wagtailsettings:edit", args=["finance", "financesettings", FinanceSettings.load().pk]
    )
    organisation_url = reverse("organisation:edit", args=[Organisation.objects.first().pk])
    mentions = [
        ([Module.TRAINING], settings_url, "validité d’un devis"),
        ([Module.BILLING], organisation_url, "Chorus Pro"),
        ([Module.GOVERNANCE], reverse("duesrate:index"), "Droit de vote"),
        ([Module.GROUPS], reverse("espace_public_profile"), "mes groupes de travail"),
        ([Module.DIRECTORIES], reverse("profession:index"), "Soins de support"),
        ([Module.DIRECTORIES, Module.GUIDELINES], "/admin/", "Annuaires et"),
    ]
    for disabled, url, text in mentions:
        for off in ([], disabled):
            disable_modules(*off)
            with superuser.request("get", url) as response:
                assert (response.status_code, text in response.text) == (200, not off), (url, off)


def test_page_of_module_that_is_off_is_no_link_in_a_text_and_no_task(superuser, disable_modules):
    page = Page.objects.get(content_type__model="projectspage").specific
    page.save_revision()
    review = Workflow.objects.first().start(page, factories.UserFactory()).current_task_state
    for off in ([], [Module.PROJECTS]):
        disable_modules(*off)
        shown = [
            "href" in expand_db_html(f'<a linktype="page" id="{page.pk}">Projets</a>'),
            exclude_root_page(Page.objects.filter(pk=page.pk)).exists(),
            filter_available_tasks(TaskState.objects.filter(pk=review.pk)).exists(),
        ]
        assert shown == [not off] * 3


def test_certificate_can_be_checked_while_training_is_off(sample_data, client, disable_modules):
    disable_modules(*Module)
    url = reverse("certificate_check", args=[Certificate.objects.filter(revoked_at=None).first().code])
    assert "Certificat authentique" in client.get(url).text


def test_work_in_progress_is_described_for_the_modules_that_go_off(site, disable_modules):
    disable_modules()
    session = training_factories.create_session(training_factories.create_published_course())
    assert not any("Sessions à venir" in line for line in describe_ongoing_work(set(Module)))
    register_people(session, create_professional())
    assert str(session) in describe_ongoing_work({Module.TRAINING})[0]
    assert describe_ongoing_work({Module.GOVERNANCE}) == describe_ongoing_work(set()) == []


def test_module_that_is_off_runs_no_job_and_sends_no_email(disable_modules, monkeypatch):
    monkeypatch.setattr(runner, "claim_job", lambda job, worker: True)
    monkeypatch.setattr(runner, "_run", lambda job, worker: None)
    worker = heartbeat.register_worker(Worker.Kind.WORKER)
    for off in (*([module] for module in Module), Module):
        disable_modules(*off)
        run_names = runner.run_due_jobs(worker)
        assert {"care.forget_reports", "care.forget_requests", "send_messages"} <= set(run_names)
        for module, (*_, job, kind) in SAMPLES.items():
            is_on = modules.is_enabled(module)
            assert not job or (job in run_names) == is_on, job
            if kind:
                message = queue_raw_email(kind=kind, to="a@exemple.invalid", subject="Objet", text="Texte")
                assert message.state == (State.QUEUED if is_on else State.CANCELLED), kind


def test_job_of_module_that_is_off_is_never_late(disable_modules):
    disable_modules(Module.PROJECTS)
    job = next(job for job in registry.get_jobs() if job.name == "steering.reminders")
    PeriodicJob.objects.create(name=job.name, due_at=factories.now() - timedelta(days=1))
    assert runner.run_due_jobs(heartbeat.register_worker(Worker.Kind.WORKER), [job]) == []
    assert job.name not in get_late_job_names()


def test_exports_and_erasure_cover_modules_that_are_off(site, disable_modules):
    person = create_professional()
    diet = "Sans sarrasin"
    (registration,) = register_people(
        training_factories.create_session(training_factories.create_published_course()), person
    )
    Registration.objects.filter(pk=registration.pk).update(diet=diet)
    disable_modules(*Module)

    assert diet in str(as_json(build_subject(person=person)))
    with ZipFile(BytesIO(), "w") as archive:
        write_export_archive(archive, user=factories.UserFactory(), progress=lambda done, total: None)
        (path,) = (name for name in archive.namelist() if name.endswith("/Inscriptions.xlsx"))
        assert diet in str(list(load_workbook(BytesIO(archive.read(path))).active.values))
    erase_person(person=person)
    registration.refresh_from_db()
    assert (registration.person, registration.diet) == (None, "")
