"""The back-office dashboard: greeting, tasks and permissions."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone
from wagtail.models import Page

from association.membership.services import memberships
from cms.backoffice import dashboard
from cms.backoffice.roles import Role
from cms.site.pages.models import NewsIndexPage, NewsPage
from tests.cms.backoffice.forms import shown
from tests.factories import OrganisationFactory, candidate, founding_texts, member

pytestmark = pytest.mark.django_db


def home(client):
    response = client.get("/admin/")
    assert response.status_code == 200
    return shown(response)


def test_greeting_shows_first_name_and_role(staff_client):
    page = home(staff_client(Role.NEWSLETTER_MANAGER))
    assert "Bonjour Camille" in page
    assert "Gestion des lettres" in page


def test_dashboard_shows_empty_state_without_tasks(staff_client):
    page = home(staff_client(Role.MEMBERSHIP_ADMINISTRATOR))
    assert "Aucune tâche en attente." in page


def test_membership_administrator_sees_pending_tasks(staff_client):
    candidate(OrganisationFactory(display_name="Clinique des Tilleuls"))
    admitted = candidate(OrganisationFactory(display_name="Réseau des Pins"))
    agreement = founding_texts()[0]
    memberships.sign_text(
        membership=admitted,
        text=agreement,
        signed_on=date(2024, 2, 1),
        signatory="A. B.",
        capacity="présidente",
    )
    memberships.admit(membership=admitted, on=date(2024, 3, 1), decision="CA du 1er mars 2024")
    page = home(staff_client(Role.MEMBERSHIP_ADMINISTRATOR))
    assert "Candidatures en attente de décision" in page
    assert "Clinique des Tilleuls" in page
    assert "Réseau des Pins : il manque la charte du réseau signée" in page


def test_dashboard_counts_orphan_sites_and_unmapped_members(staff_client):
    member(OrganisationFactory(kind="site", city="Nulle-Part"))
    panel_counts = {panel.title: panel.count for panel in get_dashboard_panels(staff_client)}
    assert panel_counts == {
        "Sites membres sans entité juridique": 1,
        "Membres sans position sur la carte": 1,
        "Membres sans représentant": 1,
    }


def test_panel_counts_match_linked_lists(staff_client):
    for _ in range(3):
        member(OrganisationFactory(kind="site", city="Nulle-Part"))
        candidate()
    member()
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    panels = client.get("/admin/").context["dashboard_panels"]
    assert len(panels) == 4
    for panel in panels:
        assert client.get(panel.url).context["items_count"] == panel.count, panel


def test_page_editor_has_news_shortcut(staff_client):
    root = Page.get_first_root_node()
    index = root.add_child(instance=NewsIndexPage(title="Actualités", slug="actualites"))
    add_url = reverse("wagtailadmin_pages:add", args=["pages", "newspage", index.pk])
    assert add_url in home(staff_client(Role.COMMUNICATION_OFFICER))
    assert add_url not in home(staff_client(Role.MEMBERSHIP_ADMINISTRATOR))


def test_the_editor_in_chief_sees_the_pages_to_review(client, staff):
    root = Page.get_first_root_node()
    index = root.add_child(instance=NewsIndexPage(title="Actualités", slug="actualites"))
    officer = staff(Role.COMMUNICATION_OFFICER)
    news = index.add_child(instance=NewsPage(title="Une journée pour le dépistage", live=False))
    news.save_revision(user=officer)
    news.get_workflow().start(news, officer)
    client.force_login(staff(Role.EDITOR_IN_CHIEF))
    page = home(client)
    assert "Pages à approuver" in page
    assert "Une journée pour le dépistage" in page
    client.force_login(staff(Role.COMMUNICATION_OFFICER))
    assert "Pages à approuver" not in home(client)


def test_administrator_sees_tasks_of_unassigned_roles(client, staff):
    member(OrganisationFactory(kind="site"))
    client.force_login(staff(Role.NETWORK_ADMINISTRATOR))
    panel_title = "Sites membres sans entité juridique"
    assert panel_title in home(client)
    staff(Role.MEMBERSHIP_ADMINISTRATOR)
    assert panel_title not in home(client)
    assert "?equipe=1" in home(client)
    assert panel_title in shown(client.get("/admin/?equipe=1"))


def test_governance_secretary_has_no_membership_quick_link(staff_client):
    page = home(staff_client(Role.GOVERNANCE_SECRETARY))
    assert "Séances" in page
    assert 'class="bo-quick-link" href="/admin/membership/"' not in page


def test_panel_shows_count_of_remaining_items():
    panel = dashboard.DashboardPanel("À faire", 7, "/", [("un", "/1"), ("deux", "/2")])
    assert panel.unlisted_count == 5


def test_dashboard_is_customized_and_shows_current_date(staff_client):
    page = home(staff_client(Role.MEMBERSHIP_ADMINISTRATOR))
    assert "<title>Accueil - Maillage</title>" in " ".join(page.split()).replace("<title> ", "<title>")
    assert str(timezone.localdate().year) in page
    assert "wagtail.org" not in page


def get_dashboard_panels(staff_client):
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR).get("/admin/").context["dashboard_panels"]
