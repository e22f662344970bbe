"""Factories of steering records for tests."""

from datetime import timedelta

from cms.mail.models import Message
from steering.models import Agreement, FundersPage, Project, ProjectsPage
from tests import factories

PDF = b"%PDF-1.4\n%%EOF"


def days_from_today(days):
    return factories.today() + timedelta(days=days)


def create_projects_page(home):
    return home.add_child(instance=ProjectsPage(title="Projets", slug="projets"))


def create_funders_page(home):
    return home.add_child(instance=FundersPage(title="Qui nous finance", slug="qui-nous-finance"))


def create_agreement(**values):
    defaults = {
        "kind": "partenariat",
        "title": "Convention",
        "other_parties": "La Ligue",
        "start_on": days_from_today(-700),
    }
    return Agreement.objects.create(**defaults | values)


def create_project(**values):
    return Project.objects.create(**{"kind": "plan", "title": "Un plan", "summary": "Ensemble."} | values)


def get_reminders():
    """Return the (e-mail address, subject) of each reminder, in creation order."""
    emails = Message.objects.filter(kind__startswith="steering.").order_by("pk")
    return [(email.address, email.subject.replace("\u00a0", " ")) for email in emails]


def find_in_reminders(words):
    """Return whether the text of each reminder has these words, in creation order."""
    emails = Message.objects.filter(kind__startswith="steering.").order_by("pk")
    return [words in " ".join(email.text.split()) for email in emails]


def create_public_pages(home, text):
    """Create a public project filled with this text, and return the URLs of the public project pages."""
    create_projects_page(home)
    public_project = create_project(public=True, title=text[:160], summary=text, results=text)
    for index in range(3):
        public_project.phases.create(name="lancement", on=days_from_today(index * 30 - 30))
        public_project.steps.create(title=text[:250])
        public_project.partners.create(organisation=factories.OrganisationFactory())
        create_agreement(kind="unite", public=True, project=public_project, amount=10, purpose=text)
        create_agreement(
            kind="subvention", public=True, organisation=factories.OrganisationFactory(), amount=10**6,
            purpose=text, last_on=days_from_today(index - 1),
        )  # fmt: skip
    return ["/projets/", f"/projets/{public_project.pk}/", create_funders_page(home).url]
