"""Dashboard panels and quick links about people, public profiles and unlinked accounts."""

from django.db.models import Exists, OuterRef
from django.urls import reverse

from association.involvements.asking import NOW
from association.people.accounts.backoffice.pages import get_unlinked_accounts
from association.people.criteria import HAS_PENDING_PROFILE
from association.people.models import Affiliation, Person, PersonEmail, User
from association.questions.lists import build_list_url
from association.questions.question import Condition
from cms.backoffice import dashboard
from cms.core.dated import active_on_q


@dashboard.register(permission="people.change_person", priority=dashboard.Priority.LOW)
def people_without_email_panel(user: User) -> dashboard.DashboardPanel:
    current_affiliations = Affiliation.objects.filter(active_on_q(), person=OuterRef("pk"))
    people = Person.objects.filter(Exists(current_affiliations), emails=None)
    return dashboard.DashboardPanel(
        "Personnes en poste sans adresse e-mail",
        people.count(),
        build_list_url("person", Condition("post", period=NOW), Condition("email_address", is_negated=True)),
        [(str(person), person.get_backoffice_url()) for person in people[:5]],
    )


@dashboard.register(permission="people.change_person")
def pending_profiles_panel(user: User) -> dashboard.DashboardPanel:
    return dashboard.build_panel(
        "Fiches publiques en attente de confirmation d’identité",
        Person.objects.filter(HAS_PENDING_PROFILE),
        build_list_url("person", Condition("pending_profile")),
        max_lines=5,
    )


@dashboard.register(permission="people.manage_roleassignment")
def unlinked_accounts_panel(user: User) -> dashboard.DashboardPanel:
    """List the accounts whose address is on a record to correct. Staff can do nothing for the others."""
    return dashboard.build_panel(
        "Comptes sans fiche associée",
        get_unlinked_accounts().filter(email__in=PersonEmail.objects.values("address")),
        reverse("staff_unlinked"),
        describe=lambda account: account.email,
        get_url=lambda account: reverse("staff_unlinked"),
        max_lines=5,
    )


dashboard.register_quick_link("Personnes", "person:index", icon="user", permission="people.change_person")
dashboard.register_quick_link("Équipe", "staff", icon="group", permission="people.manage_roleassignment")
