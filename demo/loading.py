"""Loading of the demo: real facilities through the regular import, then the fictitious data."""

from enum import Enum

from django.conf import settings
from django.db import connection, transaction

from association.governance.models import Body
from association.membership.models import College
from association.membership.services.site import init_site
from association.merging.registry import get_mergeables
from association.merging.services.detection import scan
from association.organisations.models import Organisation
from association.people.models import User
from cms.core.errors import BusinessRuleError
from cms.core.modules import Module, ModuleSwitch
from cms.site.search import registry
from cms.site.search.index_updates import refresh_on_commit
from demo import (
    activity,
    agreements,
    bank,
    boards,
    care_pages,
    care_services,
    confirmations,
    congress,
    crisis,
    custom_fields,
    dues,
    editorial_work,
    events,
    facilities,
    frame,
    governance,
    group_meetings,
    group_works,
    groups,
    guidelines,
    home,
    images,
    joining,
    long_news,
    memberships,
    network,
    news,
    newsletters,
    organisations,
    other_networks,
    pages,
    past_news,
    persons,
    proposals,
    quality,
    registrations,
    reports,
    resources,
    sales,
    sentinels,
    showcase,
    site_pages,
    staff,
    statuses,
    steering,
    survey_and_versions,
    traffic,
    trainings,
)
from demo.indexing import defer_indexing
from demo.size import SIZES, by_size, is_full_size
from demo.staff import ACCOUNTS


class Outcome(Enum):
    """The result of a load. Each value is the message shown to the user."""

    LOADED = "Démonstration chargée."
    PRESENT = "La démonstration est déjà là."
    OTHER_DATA = "Ce site a ses propres données : la démonstration n’est pas chargée."


#: The progress labels of the loading steps, in order.
STEPS = (
    "Comptes et collèges",
    "Établissements et organisations",
    "Adhésions",
    "Personnes",
    "Groupes de travail",
    "Cotisations",
    "Instances et assemblées",
    "Pages du site",
    "Référentiels et médicaments",
    "Actualités et agenda",
    "Parcours et ressources",
    "Annuaires de soins",
    "Formations",
    "Newsletters",
    "Observatoire",
    "Rapports d’activité",
    "Index de recherche",
)


@transaction.atomic
def load_demonstration(*, announce=None):
    """Load the demo into an empty installation.

    Nothing is done if the demo is already loaded or if the site has its own data.

    Args:
        announce: Called before each step with (name, steps done, total steps).

    Raises:
        BusinessRuleError: The DEMO setting is off, or DEMO_SIZE is unknown.
    """
    if not settings.DEMO:
        raise BusinessRuleError("La démonstration ne se charge que si DEMO=1 : ses données sont inventées.")
    if settings.DEMO_SIZE not in SIZES:
        raise BusinessRuleError("DEMO_SIZE doit valoir small ou full.")
    if User.objects.filter(email=ACCOUNTS[0][0]).exists():
        init_site()  # SITE_URL may have changed.
        return Outcome.PRESENT
    # Pages are not checked, because every site has some.
    if any(model.objects.exists() for model in (Organisation, College, Body, User)):
        return Outcome.OTHER_DATA

    def begin(step):
        if announce:
            announce(step, STEPS.index(step), len(STEPS))

    with defer_indexing(), images.defer_renditions():
        _make(begin)
        begin("Index de recherche")
    # Rebuild the public search index on commit, so that it includes rows created in bulk.
    for source in registry.get_sources():
        refresh_on_commit(source, None)
    transaction.on_commit(_analyze_tables)
    return Outcome.LOADED


def _analyze_tables():
    """Update PostgreSQL's planner statistics, without which a report takes a minute."""
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("ANALYZE")


def _make(begin):
    begin("Comptes et collèges")
    init_site()
    for module in Module:
        ModuleSwitch.objects.update_or_create(module=module, defaults={"is_enabled": True})
    accounts = staff.make()
    secretary = accounts["adhesions@demo.invalid"]
    officer = accounts["communication@demo.invalid"]
    clerk = accounts["instances@demo.invalid"]
    teacher = accounts["formations@demo.invalid"]
    correspondent = accounts["lettres@demo.invalid"]
    administrator = accounts["reseau@demo.invalid"]
    directory_manager = accounts["annuaires@demo.invalid"]
    observer = accounts["observatoire@demo.invalid"]
    colleges, texts = network.make()
    begin("Établissements et organisations")
    places = facilities.make(secretary)
    invented = organisations.make()
    organisations.make_partners()
    organisations.make_duplicates()
    begin("Adhésions")
    memberships.make(colleges, texts, places, invented, secretary)
    statuses.make()
    organisations.make_notes(secretary)
    begin("Personnes")
    posts = persons.make()
    custom_fields.make()
    begin("Groupes de travail")
    groups.make(posts)
    accounts = persons.open_accounts(posts)
    agreements.make(posts)
    proposals.make(accounts, secretary)
    group_meetings.make(secretary)
    group_works.make()
    begin("Cotisations")
    joining.make(colleges, secretary)
    dues.make(colleges)
    begin("Instances et assemblées")
    governance.make(colleges, posts, clerk)
    confirmations.make(secretary)
    for mergeable in get_mergeables():
        scan(mergeable.label)
    begin("Pages du site")
    pictures = images.make(officer)
    index = pages.make(officer, pictures)
    begin("Référentiels et médicaments")
    guidelines.make(officer, pictures)
    begin("Actualités et agenda")
    news.publish(index, pictures, officer, news.ITEMS)
    news.publish(index, pictures, officer, by_size(small=past_news.ITEMS[::4], full=past_news.ITEMS))
    events.make(officer)
    begin("Parcours et ressources")
    site_pages.make(officer)
    resources.make(officer)
    care_pages.make(officer, pictures)
    long_news.make(index, pictures, officer)
    crisis.make(officer)
    editorial_work.make(officer)
    other_networks.make()
    begin("Annuaires de soins")
    boards.make(directory_manager)
    care_services.make(directory_manager)
    begin("Formations")
    trainings.make(posts, teacher, administrator, clerk)
    registrations.make(posts)
    sales.make()
    bank.make()
    quality.make(teacher)
    congress.make(posts)
    if is_full_size():
        dues.close_first_year()
    begin("Newsletters")
    newsletters.make(correspondent)
    begin("Observatoire")
    activity.make(observer)
    sentinels.make(observer)
    steering.make(administrator, officer)
    survey_and_versions.make(officer)
    showcase.make(officer, pictures)
    frame.make()
    home.make(pictures)
    traffic.make()
    begin("Rapports d’activité")
    reports.make(observer, administrator)
