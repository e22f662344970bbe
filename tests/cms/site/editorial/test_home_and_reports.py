"""Tests of the editorial dashboard panels and their matching reports."""

from datetime import timedelta

import pytest
from django.utils import timezone
from django.utils.text import slugify

from cms.backoffice.roles import Role
from cms.site.editorial.models import PageLink
from cms.site.pages.models import NewsPage, StandardPage
from tests.factories import UserFactory
from tests.public_site import add_page, create_image, publish
from tests.queries import count_page_queries

pytestmark = pytest.mark.django_db

REPORTS = ("suivi-des-pages", "liens-morts", "images-sans-description")
ADDRESSES = ("/admin/", *(f"/admin/reports/{report}/" for report in REPORTS))


@pytest.fixture
def editor(create_staff_user):
    return create_staff_user(Role.EDITOR_IN_CHIEF, first_name="Aline", last_name="Izard")


def page(site, title, **fields):
    return add_page(site.about, StandardPage(title=title, slug=slugify(title), **fields))


def get_panels(client, user):
    client.force_login(user)
    return {panel.title: panel for panel in client.get("/admin/taches/").context["dashboard_panels"]}


def create_editorial_tasks(site, editor, number=1):
    """Create `number` items for each dashboard panel."""
    officer = UserFactory()
    before = PageLink.objects.count()
    for rank in range(before, before + number):
        page(site, f"Tardive {rank}", review_due=timezone.localdate() - timedelta(days=3), owner=editor)
        page(site, f"Partante {rank}", expire_at=timezone.now() + timedelta(days=5), owner=officer)
        page(site, f"Orpheline {rank}")
        draft = page(site, f"Brouillon {rank}", live=False, owner=officer)
        draft.save_revision(user=editor)
        later = page(site, f"Plus tard {rank}", live=False, owner=officer)
        later.go_live_at = timezone.now() + timedelta(days=2)
        later.save_revision(user=officer).publish()
        image = create_image(f"muette-{rank}")
        image.description = ""
        image.save()
        PageLink.objects.create(page=draft, kind="page", target="Page retirée", problem="dépubliée")


def test_each_editorial_task_has_a_panel(client, site, editor):
    create_editorial_tasks(site, editor)
    panels = get_panels(client, editor)
    assert panels["Mes pages à relire, en retard ou d’ici 30 jours"].count == 1
    assert panels["Pages en retard de relecture"].count == 1
    assert panels["Mes brouillons"].lines[0][0] == "Brouillon 0"
    assert panels["Publications programmées"].lines[0][0] == "Plus tard 0"
    assert panels["Pages dépubliées dans les 30 prochains jours"].count == 1
    assert panels["Liens morts"].count == 1
    assert panels["Images sans description"].count == 1
    assert panels["Pages sans responsable"].count > 1


def test_panel_count_matches_report_rows(client, site, editor):
    create_editorial_tasks(site, editor, 2)
    for panel in get_panels(client, editor).values():
        assert client.get(panel.url).context["items_count"] == panel.count, panel.title


@pytest.mark.parametrize(("days", "mine", "late"), [(-1, 1, 1), (0, 1, 0), (30, 1, 0), (31, 0, 0)])
def test_review_is_due_a_month_before_and_overdue_the_day_after(client, site, editor, days, mine, late):
    page(site, "À relire", review_due=timezone.localdate() + timedelta(days=days), owner=editor)
    panels = get_panels(client, editor)
    assert ("Mes pages à relire, en retard ou d’ici 30 jours" in panels) == bool(mine)
    assert ("Pages en retard de relecture" in panels) == bool(late)


def test_review_report_lists_news_and_standard_pages(client, site, editor):
    yesterday = timezone.localdate() - timedelta(days=1)
    publish(site.news, NewsPage(title="Nouvelle", slug="nouvelle", review_due=yesterday, owner=editor))
    page(site, "Texte", review_due=yesterday, owner=editor)
    client.force_login(editor)
    text = client.get("/admin/reports/suivi-des-pages/?situation=retard").text
    for expected in ("Nouvelle", "Texte", "1 jour", "Aline Izard", "actualité"):
        assert expected in text


def test_page_in_moderation_is_not_counted_as_draft(client, site, editor):
    draft = page(site, "Soumise", live=False, owner=editor)
    draft.save_revision(user=editor)
    assert "Mes brouillons" in get_panels(client, editor)
    draft.get_workflow().start(draft, editor)
    assert "Mes brouillons" not in get_panels(client, editor)


def test_page_of_departed_user_has_no_owner(client, site, editor):
    inactive_user = UserFactory(is_active=False)
    page(site, "Perdue", owner=inactive_user)
    page(site, "Tenue", owner=editor)
    client.force_login(editor)
    text = client.get("/admin/reports/suivi-des-pages/?situation=sans-responsable").text
    assert "Perdue" in text
    assert "Tenue" not in text


def test_other_users_see_no_editorial_panels(client, site, editor, create_staff_user):
    create_editorial_tasks(site, editor)
    assert get_panels(client, create_staff_user(Role.TRAINING_MANAGER)) == {}


@pytest.mark.parametrize("report", REPORTS)
def test_a_report_is_exported_with_french_headings(client, site, editor, report):
    create_editorial_tasks(site, editor)
    client.force_login(editor)
    response = client.get(f"/admin/reports/{report}/?export=csv")
    heading = b"".join(response.streaming_content).decode().splitlines()[0]
    assert heading.lstrip("\ufeff").startswith(("Page;", "Image;"))


def test_reports_and_dashboard_query_counts_are_constant(client, site, editor):
    client.force_login(editor)
    query_counts = []
    for item_count in (1, 2):
        create_editorial_tasks(site, editor, item_count)
        query_counts.append({url: count_page_queries(client, url) for url in ADDRESSES})
    assert query_counts[0] == query_counts[1]
