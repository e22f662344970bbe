"""The back-office dashboard: greeting, tasks and permissions."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from wagtail.models import Page

from association.membership.services import memberships
from association.people.models import User
from cms.backoffice import dashboard, overview
from cms.backoffice.dashboard import Priority
from cms.backoffice.home import store_overviews
from cms.backoffice.roles import Role
from cms.core.modules import Module
from cms.site.pages.models import NewsIndexPage, NewsPage
from tests.cms.backoffice.helpers import get_html
from tests.factories import (
    OrganisationFactory,
    UserFactory,
    create_candidate,
    create_founding_texts,
    create_member,
)
from tests.project.crawl import skip_rendering
from tests.steering import factories as steering_factories

pytestmark = pytest.mark.django_db


def home(client):
    response = client.get("/admin/")
    assert response.status_code == 200
    return get_html(response)


def get_context(client, url="/admin/"):
    """Return what the greeting and its tasks are built from, without rendering the page."""
    with skip_rendering():
        context = client.get(url).context_data
    panels = [panel for panel in context.get("panels", []) if panel.name == "today"]
    return panels[0].get_context_data(context) if panels else context


def test_greeting_shows_first_name_and_role(staff_client):
    page = home(staff_client(Role.NEWSLETTER_MANAGER))
    assert "Bonjour Camille" in page
    assert "Gestion des newsletters" in page


def test_dashboard_shows_empty_state_without_tasks(staff_client):
    page = home(staff_client(Role.MEMBERSHIP_ADMINISTRATOR))
    assert "Aucune tâche en attente." in page


def test_membership_administrator_sees_pending_tasks(staff_client):
    create_founding_texts()
    create_candidate(OrganisationFactory(display_name="Clinique des Tilleuls"))
    admitted = create_candidate(OrganisationFactory(display_name="Réseau des Pins"))
    agreement = create_founding_texts()[0]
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
    create_member(OrganisationFactory(kind="site", city="Nulle-Part"))
    panel_counts = {panel.title: panel.count for panel in get_dashboard_panels(staff_client)}
    assert panel_counts == {
        "Sites membres sans entité juridique": 1,
        "Membres sans position sur la carte": 1,
        "Membres sans représentant": 1,
    }


def test_panel_counts_match_linked_lists(staff_client):
    for _ in range(3):
        create_member(OrganisationFactory(kind="site", city="Nulle-Part"))
        create_candidate()
    create_member()
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    panels = get_context(client)["dashboard_panels"]
    assert len(panels) == 4
    for panel in panels:
        assert get_context(client, panel.url)["items_count"] == panel.count, panel


def test_page_editor_has_news_shortcut(staff_client):
    root = Page.get_first_root_node()
    index = root.add_child(instance=NewsIndexPage(title="Actualités", slug="actualites"))
    add_url = reverse("wagtailadmin_pages:add", args=["pages", "newspage", index.pk])
    assert add_url in home(staff_client(Role.COMMUNICATION_OFFICER))
    assert add_url not in home(staff_client(Role.MEMBERSHIP_ADMINISTRATOR))


def test_the_editor_in_chief_sees_the_pages_to_review(client, create_staff_user):
    root = Page.get_first_root_node()
    index = root.add_child(instance=NewsIndexPage(title="Actualités", slug="actualites"))
    officer = create_staff_user(Role.COMMUNICATION_OFFICER)
    news = index.add_child(instance=NewsPage(title="Une journée pour le dépistage", live=False))
    news.save_revision(user=officer)
    news.get_workflow().start(news, officer)
    client.force_login(create_staff_user(Role.EDITOR_IN_CHIEF))
    page = home(client)
    assert "Pages à approuver" in page
    assert "Une journée pour le dépistage" in page
    client.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    assert "Pages à approuver" not in home(client)


def test_administrator_sees_tasks_of_unassigned_roles(client, create_staff_user):
    create_member(OrganisationFactory(kind="site"))
    client.force_login(create_staff_user(Role.NETWORK_ADMINISTRATOR))
    panel_title = "Sites membres sans entité juridique"
    assert panel_title in home(client)
    create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    tasks = client.get("/admin/taches/").text
    assert panel_title not in tasks
    assert "?equipe=1" in tasks
    assert panel_title in get_html(client.get("/admin/taches/?equipe=1"))


def register_panels(monkeypatch, *sources):
    """Replace the registered panels by (title, priority, permission, is_urgent) tuples."""
    monkeypatch.setattr(dashboard, "_panels", [])
    for title, priority, permission, is_urgent in sources:
        panel = dashboard.DashboardPanel(title, 1, "/", is_urgent=is_urgent)
        dashboard.register(permission=permission, priority=priority)(lambda user, panel=panel: panel)


def get_titles(client, url="/admin/"):
    return [panel.title for panel in get_context(client, url)["dashboard_panels"]]


def test_home_shows_seven_tasks_by_priority_and_links_to_the_rest(staff_client, bare_home, monkeypatch):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    permission = "membership.decide_membership"
    register_panels(
        monkeypatch,
        ("backlog", Priority.BACKLOG, permission, False),
        ("low", Priority.LOW, permission, False),
        *[("normal", Priority.NORMAL, permission, False)] * 5,
        ("urgent", Priority.NORMAL, permission, True),
        ("high", Priority.HIGH, permission, False),
    )
    first = ["high", "urgent", *["normal"] * 5]
    assert get_titles(client) == first
    assert get_titles(client, reverse("all_tasks")) == [*first, "low", "backlog"]


def test_administrator_sees_only_urgent_high_priority_tasks_of_colleagues(
    staff_client, create_staff_user, bare_home, monkeypatch
):
    create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    permission = "membership.decide_membership"
    register_panels(
        monkeypatch,
        ("high", Priority.HIGH, permission, False),
        ("high and urgent", Priority.HIGH, permission, True),
        ("urgent", Priority.NORMAL, permission, True),
    )
    [panel] = get_context(client)["dashboard_panels"]
    assert (panel.title, panel.assigned_to) == ("high and urgent", Role.MEMBERSHIP_ADMINISTRATOR.label)


def test_agreement_to_renew_is_a_task_of_its_owner_or_else_a_deadline(client, create_staff_user):
    create_staff_user(Role.GOVERNANCE_SECRETARY)
    director = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    client.force_login(director)
    label = steering_factories.create_agreement(
        kind="label", title="Label du réseau", last_on=steering_factories.days_from_today(60)
    )

    def read_home():
        context = get_context(client)
        is_task = "Conventions à renouveler" in [panel.title for panel in context["dashboard_panels"]]
        return is_task, [(deadline.day, deadline.url) for deadline in context["deadlines"]]

    assert read_home() == (False, [(label.last_on, label.get_backoffice_url())])
    label.owner = director
    label.save()
    assert read_home() == (True, [])


def test_agreement_that_ends_today_without_renewal_is_a_deadline(staff_client):
    grant = steering_factories.create_agreement(
        last_on=steering_factories.days_from_today(0), not_renewed=True
    )
    [deadline] = staff_client(Role.NETWORK_ADMINISTRATOR).get("/admin/").context["deadlines"]
    assert deadline.url == grant.get_backoffice_url()


def test_key_figures_are_for_administrators_and_match_their_list(staff_client):
    create_member()
    assert get_context(staff_client(Role.MEMBERSHIP_ADMINISTRATOR))["figures"] == []
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    [figure] = get_context(client)["figures"]
    assert get_context(client, figure.url)["items_count"] == figure.value == 1


def test_stored_key_figures_are_dated_and_follow_current_permissions(
    staff_client, create_staff_user, disable_modules, bare_home
):
    def get_values():
        return [figure.value for figure in get_context(client)["figures"]]

    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    assert not get_context(client)["computed_at"]
    sent = ["first"]
    overview.register_figure(permission="sending.view_campaign", order=1)(
        lambda today: overview.Figure("Envois", "à ce jour", len(sent), 0, "/")
    )
    store_overviews()
    sent.append("second")
    assert get_values() == [1]
    assert "relevés à" in home(client)
    disable_modules(Module.NEWSLETTERS)
    assert get_values() == []
    disable_modules()
    store_overviews()
    assert get_values() == [2]
    User.objects.get(pk=client.session["_auth_user_id"]).groups.set(
        create_staff_user(Role.NEWSLETTER_MANAGER).groups.all()
    )
    assert get_values() == []


def test_only_new_tasks_of_colleagues_wait_for_the_worker(
    staff_client, create_staff_user, bare_home, monkeypatch
):
    create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    theirs = ("theirs", Priority.HIGH, "membership.decide_membership", True)
    mine = ("mine", Priority.HIGH, "privacy.decide_erasurerequest", False)
    register_panels(monkeypatch)
    store_overviews()
    register_panels(monkeypatch, theirs, mine)
    assert get_titles(client) == ["mine"]
    assert get_titles(client, reverse("all_tasks")) == ["mine", "theirs"]
    store_overviews()
    assert get_titles(client) == ["mine", "theirs"]
    register_panels(monkeypatch)  # Both are done.
    assert get_titles(client) == []


def test_unfinished_checklist_stays_current_after_the_worker_ran(client, disable_modules, bare_home):
    client.force_login(UserFactory(is_superuser=True))
    store_overviews()
    done = get_context(client)["steps_done"]
    disable_modules()  # The modules are now chosen.
    assert get_context(client)["steps_done"] == done + 1


def test_director_of_a_live_site_reads_whether_it_can_be_recovered(staff_client, settings, bare_home):
    director = staff_client(Role.NETWORK_ADMINISTRATOR)
    assert "Restauration" not in home(director)
    settings.SITE_URL = "https://reseau.example"
    assert "Restauration non vérifiée" in home(director)
    assert "Restauration" not in home(staff_client(Role.ACCOUNTANT))


def test_urgent_task_of_a_live_site_comes_before_the_first_steps(client, settings, bare_home, monkeypatch):
    client.force_login(UserFactory(is_superuser=True))
    register_panels(monkeypatch, ("Correctif à installer", Priority.HIGH, "jobs.view_periodicjob", True))
    page = home(client)
    assert page.index("bo-steps-list") < page.index("Correctif à installer")
    settings.SITE_URL = "https://reseau.example"
    page = home(client)
    assert page.index("bo-steps-list") > page.index("Correctif à installer")


def test_yearly_figure_compares_two_periods_of_365_days():
    for days in (0, 364, 365, 729, 729, 730):
        UserFactory(date_joined=timezone.localtime().replace(hour=12) - timedelta(days=days))
    figure = overview.count_last_year(
        "Comptes", User.objects.all(), "date_joined", timezone.localdate(), "wagtailadmin_home"
    )
    assert (figure.value, figure.previous, figure.change_display) == (2, 3, "−1")
    assert figure.curve == [3, *[2] * 12]


@pytest.mark.parametrize(
    ("curve", "points"),
    [
        ([0, 10, 5], "0,28.0 60,0.0 120,14.0"),
        ([0, 0], "0,14.0 120,14.0"),
        ([199, 200], "0,14.9 120,13.1"),  # A slight change stays slight.
        ([4], ""),
    ],
)
def test_curve_fills_its_box_with_what_is_worth_seeing(curve, points):
    assert overview.Figure("Membres", "à ce jour", curve[-1], 0, "/", curve=curve).curve_points == points


def test_task_is_one_line_whose_button_skips_the_list_of_a_single_record():
    [several] = dashboard.DashboardPanel("À faire", 2, "/liste", [("un", "/1"), ("deux", "/2")]).tasks
    [single] = dashboard.DashboardPanel("À faire", 1, "/liste", [("un", "/1")]).tasks
    assert (several.count, several.detail, several.url) == (2, "un", "/liste")
    assert single.url == "/1"


def test_each_entry_is_a_task_but_a_colleague_only_shows_urgent_ones():
    late = dashboard.PanelEntry("CA", "/ca", "lundi", [("Convoquer", "/ca/convoquer")], is_urgent=True)
    ready = dashboard.PanelEntry("AG", "/ag", "mardi", [])
    panel = dashboard.DashboardPanel("Séances", 2, "/", entries=[late, ready])
    assert [(task.detail, task.url) for task in panel.tasks] == [
        ("Convoquer · lundi", "/ca/convoquer"),
        ("mardi", "/ag"),
    ]
    panel.assigned_to = "Secrétariat des instances"
    assert [task.title for task in panel.tasks] == ["CA"]


@pytest.mark.parametrize(
    ("role", "is_shown"), [(Role.COMMUNICATION_OFFICER, True), (Role.TRAINING_MANAGER, False)]
)
def test_wagtail_panels_are_only_for_page_editors(staff_client, role, is_shown):
    names = [panel.name for panel in staff_client(role).get("/admin/").context["panels"]]
    assert ("recent_edits" in names) == is_shown
    assert "workflow_objects_to_moderate" not in names


def test_panel_shows_count_of_remaining_items():
    panel = dashboard.DashboardPanel("À faire", 7, "/", [("un", "/1"), ("deux", "/2")])
    assert panel.unlisted_count == 5


def get_dashboard_panels(staff_client):
    return get_context(staff_client(Role.MEMBERSHIP_ADMINISTRATOR))["dashboard_panels"]
