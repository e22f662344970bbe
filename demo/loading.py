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
from demo import steering
from demo.association import changes, custom_fields, life_events, notes, questionnaires
from demo.association.finance import bank_statements
from demo.association.governance import bodies
from demo.association.groups import actions, working_groups
from demo.association.groups import meetings as group_meetings
from demo.association.membership import applications, confirmations, dues, memberships, network, proposals
from demo.association.organisations import care_statuses, organisations, real_facilities
from demo.association.people import declarations, people, staff
from demo.association.people.staff import ACCOUNTS
from demo.care import care_services, trials, tumor_boards
from demo.cms import backups
from demo.cms.site import traffic
from demo.cms.site.editorial import crisis, moderation
from demo.cms.site.pages import (
    care_sections,
    events,
    home,
    images,
    landing_pages,
    layout,
    long_news,
    network_pages,
    news,
    past_news,
    survey_and_versions,
    utility_pages,
)
from demo.knowledge import guidelines, other_networks, resources
from demo.newsletter import newsletters
from demo.observatory import activity, reports, sentinels
from demo.size import SIZES, by_size, is_full_size
from demo.training import billing, catalogue, charter, congress, quality, registration
from demo.utils.indexing import defer_indexing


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
        _create_data(begin)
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


def _create_data(begin):
    begin("Comptes et collèges")
    init_site()
    for module in Module:
        ModuleSwitch.objects.update_or_create(module=module, defaults={"is_enabled": True})
    backups.record_verified_restore()
    accounts = staff.create_staff_accounts()
    secretary = accounts["adhesions@demo.invalid"]
    officer = accounts["communication@demo.invalid"]
    clerk = accounts["instances@demo.invalid"]
    teacher = accounts["formations@demo.invalid"]
    correspondent = accounts["lettres@demo.invalid"]
    administrator = accounts["reseau@demo.invalid"]
    directory_manager = accounts["annuaires@demo.invalid"]
    observer = accounts["observatoire@demo.invalid"]
    colleges, texts = network.set_up_network()
    begin("Établissements et organisations")
    places = real_facilities.import_facilities(secretary)
    invented = organisations.create_organisations()
    organisations.create_partners()
    organisations.create_duplicates()
    begin("Adhésions")
    memberships.create_memberships(colleges, texts, places, invented, secretary)
    care_statuses.create_care_statuses()
    begin("Personnes")
    posts = people.create_people()
    custom_fields.create_custom_fields()
    notes.create_notes(secretary)
    questionnaires.create_questionnaire(secretary)
    changes.create_changes(secretary)
    begin("Groupes de travail")
    working_groups.create_groups(posts)
    accounts = people.create_accounts(posts)
    declarations.create_declarations_and_consents(posts)
    proposals.create_proposals(accounts, secretary)
    group_meetings.create_meetings(secretary)
    actions.create_actions()
    begin("Cotisations")
    applications.create_applications_and_campaign(colleges, secretary)
    dues.create_dues(colleges)
    begin("Instances et assemblées")
    bodies.create_governing_bodies(colleges, posts, clerk)
    confirmations.create_confirmation_campaign(secretary)
    for mergeable in get_mergeables():
        scan(mergeable.label)
    begin("Pages du site")
    pictures = images.create_images(officer)
    index = network_pages.create_network_pages(officer, pictures)
    begin("Référentiels et médicaments")
    guidelines.create_guidelines(officer, pictures)
    begin("Actualités et agenda")
    news.publish_news(index, pictures, officer, news.ITEMS)
    news.publish_news(index, pictures, officer, by_size(small=past_news.ITEMS[::4], full=past_news.ITEMS))
    events.create_events(officer)
    begin("Parcours et ressources")
    utility_pages.create_utility_pages(officer)
    resources.create_resources_section(officer)
    care_sections.create_care_sections(officer, pictures)
    long_news.publish_long_news(index, pictures, officer)
    crisis.create_archived_crisis(officer)
    moderation.create_pending_pages(officer)
    other_networks.create_followed_network()
    begin("Annuaires de soins")
    tumor_boards.create_tumor_boards(directory_manager)
    care_services.create_care_services(directory_manager)
    trials.create_trials()
    begin("Formations")
    catalogue.create_courses(posts, teacher, clerk)
    registration.create_registrations(posts)
    billing.bill_sessions()
    charter.invoice_a_sponsor()
    bank_statements.create_bank_statement()
    quality.create_quality_records(teacher)
    congress.create_congress(posts)
    catalogue.add_pictures(pictures)
    if is_full_size():
        dues.close_first_year()
    begin("Newsletters")
    newsletters.create_newsletters(correspondent)
    begin("Observatoire")
    activity.create_activity(observer)
    sentinels.create_sentinels(observer)
    steering.create_steering_records(administrator, officer)
    survey_and_versions.create_survey_and_versions(officer)
    landing_pages.create_landing_pages(officer, pictures)
    layout.fill_layout()
    home.fill_home_page(pictures)
    traffic.create_traffic()
    life_events.plan_move(secretary)
    begin("Rapports d’activité")
    reports.create_reports(observer, administrator)
