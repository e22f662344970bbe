"""A small public site for a test: its pages, two departments, and members on the map."""

from datetime import date, datetime, timedelta
from types import SimpleNamespace
from zoneinfo import ZoneInfo

from django.core.files.base import ContentFile
from django.core.files.images import ImageFile
from django.utils import timezone
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.models import Collection, CollectionViewRestriction, Page, PageViewRestriction, Site

from association.membership.directory.models import MembersPage
from association.organisations.models import Department, OrganisationType, TerritorySettings
from cms.site.pages.files.access import get_listed_files, has_public_use
from cms.site.pages.models import EventPage, HomePage, NetworkSettings, NewsIndexPage, NewsPage, StandardPage
from tests import factories
from tests.images import make_png

PARIS = ZoneInfo("Europe/Paris")

#: Basic blocks only. tests/body_blocks.py covers every block type.
PLAIN_BLOCKS = [
    ("paragraph", "<p>Coordonner les acteurs de la cancérologie.</p><h2>Comment</h2><p>Ensemble.</p>"),
    ("callout", {"tone": "warning", "title": "Attention", "text": "<p>Service fermé lundi.</p>"}),
    ("quote", {"text": "Personne ne soigne seul.", "author": "Une infirmière"}),
    ("button", {"label": "Nous écrire", "page": None, "url": "https://exemple.invalid/"}),
    ("timeline", [{"date": "1999", "title": "Convention constitutive", "text": "<p>Signée à Albi.</p>"}]),
    ("people", {"title": "Pôle médical", "people": [{"name": "Claire Exemple", "role": "Médecin"}]}),
]


def make_site():
    """Publish the home page and one page of each basic type; the lists are empty."""
    home = HomePage(title="Accueil", slug="site")
    home.body[0].value.update(title="Relier ceux qui soignent", text="Le réseau.")
    Page.objects.get(depth=1).add_child(instance=home)
    about = add_page(home, StandardPage(title="Le réseau", slug="le-reseau", show_in_menus=True))
    missions = add_page(
        about, StandardPage(title="Missions", slug="missions", introduction="Ce que nous faisons.")
    )
    missions.body = PLAIN_BLOCKS
    missions.save_revision().publish()
    news = add_page(home, NewsIndexPage(title="Actualités", slug="actualites", show_in_menus=True))
    members = add_page(home, MembersPage(title="Adhérents", slug="adherents", show_in_menus=True))
    legal = add_page(home, StandardPage(title="Mentions légales", slug="mentions-legales"))
    NetworkSettings.objects.create(
        name="Réseau d’essai", phone="0536490000", email="contact@exemple.invalid", legal_page=legal
    )
    Site.objects.update(root_page=home)
    Site.clear_site_root_paths_cache()
    pages = {
        "home": home,
        "about": about,
        "missions": missions,
        "news": news,
        "members": members,
        "legal": legal,
    }
    return SimpleNamespace(**{name: type(page).objects.get(pk=page.pk) for name, page in pages.items()})


def add_page(parent, page):
    return parent.add_child(instance=page)


def publish(parent, page):
    add_page(parent, page).save_revision().publish()
    return page


def create_image(title="Un fil"):
    return Image.objects.create(
        title=title, description=title, file=ImageFile(ContentFile(make_png()), name=f"{title}.png")
    )


def create_document(title="Fiche", name="fiche.pdf", content=b"%PDF-1.4 essai", reserved=False):
    """Create a document with its file size and hash set, as an upload form does."""
    collection = create_restricted_collection() if reserved else Collection.get_first_root_node()
    new_document = Document(title=title, file=ContentFile(content, name=name), collection=collection)
    new_document._set_document_file_metadata()
    new_document.save()
    return new_document


def build_file_block(file):
    """Return a block that links to a document or shows an image."""
    if isinstance(file, Image):
        return "picture", {"image": file}
    return "paragraph", f'<p><a linktype="document" id="{file.pk}">Lire</a></p>'


def show_on_site(*files):
    """Make documents and images public with a live page that uses them, and return that page."""
    page = StandardPage(
        title="Annexes", slug=f"annexes-{Page.objects.count()}", body=[*map(build_file_block, files)]
    )
    return add_page(Site.objects.get().root_page, page)


def create_public_document(*args, **kwargs):
    """Create a document that a live page links to."""
    file = create_document(*args, **kwargs)
    show_on_site(file)
    return file


def create_public_image(*args):
    """Create an image that a live page shows."""
    image = create_image(*args)
    show_on_site(image)
    return image


def get_exposure(file):
    """Return "listed" for a file of the API and the search, "unlisted" if it is only served, or "private"."""
    if get_listed_files(type(file)).filter(pk=file.pk).exists():
        return "listed"
    return "unlisted" if has_public_use(file) else "private"


def create_restricted_collection(name="Interne"):
    """Create a collection restricted to signed-in users."""
    collection = Collection.get_first_root_node().add_child(name=name)
    restricted = CollectionViewRestriction.LOGIN
    CollectionViewRestriction.objects.create(collection=collection, restriction_type=restricted)
    return collection


def restrict_to_signed_in(page):
    """Restrict a page to signed-in users."""
    return PageViewRestriction.objects.create(page=page, restriction_type=PageViewRestriction.LOGIN)


def add_news(site, count, year=2026, **fields):
    """Publish `count` news pages, one per day from 1 January, and return the last one."""
    last = None
    for day in range(count):
        number = NewsPage.objects.count()
        last = publish(
            site.news,
            NewsPage(
                title=f"Nouvelle {number}",
                slug=f"nouvelle-{number}",
                summary=f"Résumé {number}",
                published_on=date(year, 1 + day // 28, 1 + day % 28),
                **fields,
            ),
        )
    return last


def get_future_datetime(days=10, hour=9):
    day = timezone.localdate() + timedelta(days=days)
    return datetime(day.year, day.month, day.day, hour, 30, tzinfo=PARIS)


def add_event(index, title="Journée régionale", days=10, **fields):
    """Publish a one-day event, from 9:30 to 17:30."""
    number = EventPage.objects.count()
    fields = {"starts_at": get_future_datetime(days), "ends_at": get_future_datetime(days, hour=17)} | fields
    return publish(index, EventPage(title=title, slug=f"evenement-{number}", **fields))


def make_territory():
    """Set the network's region to Occitanie and return two of its departments."""
    haute_garonne = Department.objects.get(code="31")
    gard = Department.objects.get(code="30")
    TerritorySettings.objects.update_or_create(defaults={"region": haute_garonne.region})
    return haute_garonne, gard


def add_member(name, college=None, department=None, type_code=None, **fields):
    """Create and return an organisation admitted as a member in March 2024."""
    kind = OrganisationType.objects.get(code=type_code) if type_code else None
    organisation = factories.OrganisationFactory(
        name=name, display_name=name, department=department, type=kind, **fields
    )
    factories.create_member(organisation, college or factories.CollegeFactory(), on=date(2024, 3, 15))
    return organisation
