"""The network itself: its identity, its public pages, its members and their people."""

from django.db.models import QuerySet
from django.urls import reverse
from wagtail.models import Collection, Page

from association.involvements.events import EventKind
from association.membership.models import College, FoundingText, Membership, MembershipRules
from association.organisations.models import Organisation
from association.people.models import Person, User
from association.privacy.models import ErasureRequest
from benchmarks.years_drill.browser import PASSWORD, Browser
from benchmarks.years_drill.calendar.steps import choose, find_link, press
from benchmarks.years_drill.checks.documents import note_copy
from benchmarks.years_drill.checks.erasure import remember_people
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.life_events import enter_event
from benchmarks.years_drill.memory import get_memory, make_secret
from benchmarks.years_drill.pages import url
from cms.backoffice.roles import Role

COLLEGES = {"hopitaux": "Hôpitaux", "cliniques": "Cliniques"}
PUBLISHED_SECTIONS = (
    *("actualites", "adherents", "agenda", "aide", "cancers", "etablissements", "financement-formations"),
    *("formations", "groupes", "instances", "lettres", "observatoire", "plan-du-site", "rcp", "referentiels"),
)


def describe_network(drill: Drill) -> None:
    identity = {"name": "Onco Exemple", "siren": "732829320", "address": "1 place de l’Exemple\n21000 Dijon"}
    drill.as_role(Role.NETWORK_ADMINISTRATOR).submit(
        url("wagtailsettings:edit", "pages", "networksettings"),
        identity | {"email": "bonjour@reseau.invalid"},
    )


def open_site_sections(drill: Drill) -> None:
    """Create every section of the site, and publish the main ones."""
    editor = drill.as_role(Role.NETWORK_ADMINISTRATOR)
    form = editor.get(url("site_sections:index")).form(field="wanted")
    editor.submit(form, {"wanted": list(form.controls["wanted"].options)})
    drafts = Page.objects.filter(live=False, slug__in=PUBLISHED_SECTIONS).order_by("pk")
    query = "&".join(f"id={page.pk}" for page in drafts)
    editor.submit(f"{url('wagtail_bulk_action', 'wagtailcore', 'page', 'publish')}?{query}")


def keep_for_the_team(drill: Drill) -> None:
    """Add a document to the team's collection, and reserve a published page to those who sign in."""
    editor = drill.as_role(Role.NETWORK_ADMINISTRATOR)
    slug = drill.values.code()
    collection = choose(drill, Collection.objects.exclude(view_restrictions=None), "private collection")
    document = {"title": drill.values.title(), "file": drill.values.pdf(), "collection": collection}
    editor.submit(url("wagtaildocs:add"), document)
    news = {"title": drill.values.title(), "slug": slug, "summary": make_secret(drill)}
    index = Page.objects.get(slug="actualites")
    editor.submit(url("wagtailadmin_pages:add", "pages", "newspage", index), news, button="Publier")
    page = Page.objects.get(slug=slug)
    with watching(drill, "/", "/actualites/", page.url):
        press(editor, url("wagtailadmin_pages:set_privacy", page), {"restriction_type": "login"})


def create_colleges(drill: Drill) -> None:
    for name in COLLEGES.values():
        values = {"name": name, "short_name": name}
        drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR).submit(url("college:add"), values)


def adopt_founding_texts(drill: Drill) -> None:
    secretary = drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    kinds = ["founding_agreement", "network_charter"]
    for kind in kinds:
        secretary.submit(url("foundingtext:add"), {"kind": kind, "version": "1", "adopted_on": drill.today})
    rules_url = reverse("wagtailsettings:edit", args=["membership", "membershiprules"])
    secretary.submit(rules_url, {"required_texts": kinds})


def admit_member(drill: Drill, sector: str = "private") -> Membership:
    """Record a facility and its correspondent, admit it, have it sign, and name its representative."""
    secretary = drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    name = f"Clinique {drill.values.last_name()}"
    college = choose(drill, College.objects.filter(slug__in=COLLEGES, in_use=True).order_by("pk"), "college")
    address = {"street": "2 rue Neuve", "postcode": "21000", "city": "Dijon", "notes": make_secret(drill)}
    billing = {"siret": drill.values.siret(), "sector": sector}
    form = secretary.get(url("organisation:add")).form(field="name")
    form.add_row("contacts")
    contact = {"contacts-0-role": "correspondent", "contacts-0-email": invent_assistant(drill)}
    secretary.submit(form, {"name": name, "kind": "legal_entity"} | address | billing | contact)
    organisation = Organisation.objects.get(name=name)
    secretary.submit(
        url("membership:add"),
        {"organisation": organisation, "college": college, "on": drill.today, "status": "candidate"},
    )
    membership = Membership.objects.get(organisation=organisation)
    with watching(drill, "/adherents/"):
        secretary.submit(url("membership:admit", membership), {"on": drill.today})
        sign_required_texts(drill, membership)
    person = create_person(drill)
    secretary.submit(url("person:affilier", person), {"organisation": organisation, "function": "Direction"})
    mandate = {"organisation": organisation, "person": person, "kind": "holder", "start_on": drill.today}
    secretary.submit(url("representative:add"), mandate)
    return membership


def sign_required_texts(drill: Drill, membership: Membership) -> None:
    """Record the paper signature of each text that a new member must sign."""
    secretary = drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    signature = {"signed_on": drill.today, "signatory": "La direction", "capacity": "Direction"}
    adopted = FoundingText.objects.filter(adopted_on__lte=drill.today)
    for kind in MembershipRules.current().required_texts:
        text = adopted.filter(kind=kind).latest("adopted_on", "pk")
        secretary.submit(url("membership:sign", membership), signature | {"text": text})


def invent_assistant(drill: Drill) -> str:
    """Return the address of a member's correspondent."""
    email = drill.values.email()
    get_memory(drill).assistants.add(email)
    return email


def write_to_members(drill: Drill) -> None:
    """Send a file to the representatives, with their correspondents and somebody else in copy."""
    subject = drill.values.sentence()
    file = drill.values.pdf()
    get_memory(drill).attachments[subject] = file.content
    message = {"subject": subject, "attachments": file, "copies": drill.values.email()}
    secretary = drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    page = secretary.submit(url("organisation:write"), message, button="Envoyer")
    if not page.has_acted:
        secretary.submit(page, button="Envoyer")


def create_person(drill: Drill) -> Person:
    secretary = drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    first_name, last_name, email = drill.values.person()
    form = secretary.get(url("person:add")).form(field="last_name")
    form.add_row("emails")
    names = {"first_name": first_name, "last_name": last_name, "notes": make_secret(drill)}
    secretary.submit(form, names | {"emails-0-address": email, "professions": "Médecin"})
    return Person.objects.get(last_name=last_name)


def give_address(drill: Drill, person: Person) -> None:
    """Record an e-mail address for somebody who has none left, as the site asks before it writes to them."""
    if not person.preferred_email:
        administrator = drill.as_role(Role.NETWORK_ADMINISTRATOR)
        form = administrator.get(url("person:edit", person)).form(field="last_name")
        row = form.controls["emails-TOTAL_FORMS"].values[0]
        form.add_row("emails")
        administrator.submit(form, {f"emails-{row}-address": drill.values.email()})


def get_representatives() -> QuerySet[Person]:
    """Return the people who represent an active member and can be written to, oldest first."""
    people = Person.objects.filter(
        representations__end_on=None,
        representations__organisation__memberships__status="active",
        emails__isnull=False,
        departed_on=None,
    )
    return people.distinct().order_by("pk")


def open_representative_account(drill: Drill) -> None:
    person = choose(drill, get_representatives().filter(user=None), "representative without an account")
    visitor = drill.visitor()
    email = person.preferred_email
    since = drill.now
    names = {"first_name": person.first_name, "last_name": person.last_name}
    visitor.submit(url("account_signup"), names | {"email": email, "password1": PASSWORD})
    visitor.submit(find_link(drill, "/compte/confirm-email/", since=since, to=email))


def sign_in_to_espace(drill: Drill) -> Browser:
    """Return the browser of a representative who has an account. If none is left, another opens one."""
    users = User.objects.filter(is_active=True, person__in=get_representatives()).order_by("pk")
    if not users.exists():
        open_representative_account(drill)
    return drill.as_user(choose(drill, users, "professional with an account"))


def visit_espace(drill: Drill) -> None:
    """Have a representative correct their profile, and fetch their organisation's documents."""
    representative = sign_in_to_espace(drill)
    representative.submit(url("espace_profile_edit"), {"phone": drill.values.phone()})
    representative.get(url("espace_organisation"))  # It is a list for somebody who represents several.
    represented = Organisation.objects.represented_by(User.objects.get(email=representative.email))
    member = choose(drill, represented.members().order_by("pk"), "represented member")
    page = representative.get(url("espace_organisation_detail", member))
    statement = representative.download(page, "Télécharger le relevé")
    record = f"{url('organisation:inspect', member)}?sujet=adhesion"
    note_copy(drill, "yearly statement", record, statement.content)
    invoices = url("espace_invoices")
    for _, link in representative.get(invoices).links:
        if link.startswith(invoices) and link != invoices:
            representative.get(link)


def rename_member(drill: Drill) -> None:
    """Give a member another name, which nothing that was already issued may take."""
    member = choose(drill, Membership.objects.active().order_by("pk"), "member")
    name = f"Hôpital {drill.values.last_name()}"
    with watching(drill, "/adherents/"):
        secretary = drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)
        enter_event(secretary, member.organisation, EventKind.RENAMING, {"name": name, "display_name": name})


def change_college(drill: Drill) -> None:
    member = choose(drill, Membership.objects.active().with_college().order_by("pk"), "member")
    others = College.objects.filter(slug__in=COLLEGES, in_use=True).exclude(name=member.college_name)
    change = {"college": choose(drill, others.order_by("pk"), "other college"), "on": drill.today}
    with watching(drill, "/adherents/"):
        enter_event(
            drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR), member.organisation, EventKind.COLLEGE, change
        )


def erase_former_trainee(drill: Drill) -> None:
    """Erase somebody who had a seat at a course, as they asked by post."""
    trainees = Person.objects.filter(registrations__state__in=("attended", "absent"), representations=None)
    person = choose(drill, trainees.distinct().order_by("pk"), "former trainee")
    remember_people(drill)
    administrator = drill.as_role(Role.NETWORK_ADMINISTRATOR)
    administrator.submit(url("erasure_receive"), {"person": person, "received_on": drill.today})
    request = ErasureRequest.objects.get(person=person, state="waiting")
    administrator.submit(url("erasurerequest:effacer", request), {"confirmation": "EFFACER"})
