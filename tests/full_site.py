"""A sample site with every page type, in three variants: empty, full and with overlong text.

`whole_site()` builds it, and its `paths` attribute lists the URLs to visit, grouped by page type.
"""

from datetime import date, timedelta

from wagtail.models import Page

from association.governance.models import Body, GovernancePage
from association.groups.models import GroupsPage
from association.organisations.models import OrganisationContact, Partnership
from association.people.services.public_profiles import set_public_profile
from cms.site.pages import models as pages
from cms.site.pages.blocks.menu_and_footer import SOCIAL_NETWORKS
from cms.site.pages.models import NewsCategory, StandardPage, Theme
from cms.site.search import index_rebuild
from knowledge.cancers.default_pages import create_default_pages
from knowledge.models import CancerIndexPage, DossierPage, LibraryPage, Resource
from newsletter.issues.models import IssuePage, Newsletter, NewsletterIndexPage
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.body_blocks import BARE, FULL, LONG, TOO_LONG, build_all_blocks
from tests.care import factories as care_factories
from tests.care.trials.factories import create_trial
from tests.cms.site.editorial.factories import create_crisis_page
from tests.cms.site.pages.test_form_pages import FIELDS
from tests.cms.site.pages.test_listing_pages import build_links, build_questions, build_releases, build_team
from tests.knowledge import drug_factories
from tests.knowledge import factories as knowledge_factories
from tests.observatory import factories as observatory_factories
from tests.public_site import (
    add_event,
    add_member,
    add_news,
    add_page,
    create_document,
    create_image,
    get_future_datetime,
    make_site,
    make_territory,
    publish,
)
from tests.section_blocks import build_campaign_sections, build_congress_sections
from tests.steering import factories as steering_factories
from tests.training import factories as training_factories
from training.catalogue.models import CataloguePage, Course
from training.charter.models import FundingRegisterPage

#: One field of each type that FIELDS in tests/cms/site/pages/test_form_pages.py does not cover.
OTHER_FIELDS = [
    {"label": LONG[:160], "field_type": "checkbox", "required": False},
    {"label": "Vos sujets", "field_type": "checkboxes", "choices": f"Soins\n{LONG[:90]}", "help_text": LONG},
    {"label": "Votre département", "field_type": "dropdown", "choices": "Aude\nGard"},
    {"label": "Vos jours", "field_type": "multiselect", "choices": "Lundi\nMardi", "required": False},
    {"label": "Quand", "field_type": "date", "required": False},
    {"label": "À quelle heure", "field_type": "datetime", "required": False},
    {"label": "Combien", "field_type": "number", "required": False},
    {"label": "Site", "field_type": "url", "required": False},
]


def create_full_site():
    """Build the sample site and return it, with the URLs to visit in `paths`."""
    site = make_site()
    site.resources = publish(
        site.home, StandardPage(title="Ressources", slug="ressources", show_in_menus=True)
    )
    site.paths = [
        "/",
        *create_text_pages(site),
        *create_news(site),
        *create_agenda(site),
        *create_listings(site),
        *create_guidelines(site),
        *create_drugs(site),
        *create_library_and_dossiers(site),
        *create_crisis(site),
        *create_members(site),
        *create_groups(site),
        *create_directories(site),
        *observatory_factories.create_public_pages(site.home, LONG),
        *steering_factories.create_public_pages(site.home, LONG),
        *create_governance_pages(site),
        *create_training_pages(site),
        *create_newsletters(site),
        *create_cancer_pages(site),
        *create_landing_pages(site),
    ]
    fill_home_and_layout(site)
    index_rebuild.rebuild()
    queries = ("", "?q=nouvelle&page=2", "?q=nouvele&type=actualites", "?q=xylophone", f"?q={'z' * 90}")
    site.paths += [f"/recherche/{query}" for query in queries]
    return site


def create_text_pages(site):
    """Create text pages: empty, with every block, with minimal blocks, and with overlong blocks."""
    site.resources.introduction = LONG
    linked_pages = [site.news, site.members, site.about]
    created = [site.resources]
    for slug, variant in (("tout", FULL), ("le-moins", BARE), ("trop", TOO_LONG)):
        page = StandardPage(
            title=variant.text("Parcours de soins"),
            slug=slug,
            introduction=variant.optional_text("Ce qui vous attend."),
        )
        page.body = build_all_blocks(variant, pages=linked_pages)
        page.audience = "everyone" if variant is BARE else "patients"
        created.append(publish(site.resources, page))
    return [site.missions.url, *(page.url for page in created)]


def create_landing_pages(site):
    """Create landing pages that have between them the sections that the home page lacks."""
    bodies = {
        "campagne": build_campaign_sections(TOO_LONG, pages=[site.about, site.missions]),
        "congres": build_congress_sections(course=Course.objects.filter(sessions__isnull=False).first()),
    }
    return [
        publish(site.home, pages.LandingPage(title="Journée régionale", slug=slug, body=body)).url
        for slug, body in bodies.items()
    ]


def fill_home_and_layout(site):
    """Fill the home page and the site layout with everything they can show."""
    links = [("link", {"label": LONG[:80], "page": site.members, "url": ""})] * 4
    home = pages.HomePage.objects.get()
    home.body[0].value.update(title=LONG[:120], text=LONG)
    lists = [{"title": LONG[:60], "text": LONG, "links": [value for _, value in links]}] * 3
    home.body[1] = ("audiences", {"audiences": lists})
    home.save_revision().publish()
    network = pages.NetworkSettings.objects.get()
    network.helpline_label = "Une question ?"
    network.helpline_number = "0536490001"
    network.helpline_note = LONG[:80]
    network.header_button_label = LONG[:40]
    network.header_button_url = "https://exemple.invalid/"
    network.address = "1 place de l’Essai\n31000 Toulouse"
    network.save()
    columns = [("column", {"title": f"{n} {LONG[:38]}", "links": [links[0][1]] * 8}) for n in range(3)]
    accounts = [("account", {"kind": kind, "url": "https://exemple.invalid/"}) for kind, _ in SOCIAL_NETWORKS]
    frame = pages.MenuAndFooterSettings.load()
    frame.footer = columns
    frame.social = accounts
    frame.save()


def create_news(site):
    """Create two pages of news, including a full and an overlong item, and return their URLs."""
    category = NewsCategory.objects.first()
    add_news(site, 14, image=create_image(), category=category)
    full = build_all_blocks(pages=[site.about, site.members])
    add_news(site, 1, year=2024, image=create_image(), category=category, body=full, audience="patients")
    long = add_news(site, 1, year=2025, category=category, audience="professionals")
    long.title = long.summary = LONG
    long.body = build_all_blocks(TOO_LONG, pages=[site.about])
    long.themes = Theme.objects.all()
    long.save_revision().publish()
    return [
        site.news.url,
        f"{site.news.url}?categorie={category.slug}",
        f"{site.news.url}?annee=2024",
        f"{site.news.url}nouvelle-0/",
        f"{site.news.url}nouvelle-14/",
        long.url,
    ]


def create_agenda(site):
    """Create an agenda with a minimal, a full and an overlong cancelled event, and return their URLs."""
    index = add_page(site.home, pages.EventIndexPage(title="Agenda", slug="agenda", introduction=LONG))
    for number in range(8):
        add_event(index, f"Journée {number}", days=number * 5 - 8, place="Albi")
    url = "https://exemple.invalid/"
    full = {
        "summary": "Une journée pour échanger.",
        "place": "Salle des fêtes",
        "address": "1 place\n81000 Albi",
        "organiser": "Une association",
        "external_url": url,
        "registration_url": url,
        "all_day": True,
        "ends_at": get_future_datetime(14),
        "audience": "patients",
        "body": build_all_blocks(pages=[site.about]),
    }
    long = {
        "summary": LONG, "place": LONG, "address": LONG, "organiser": LONG[:160], "cancelled": True,
        "cancelled_note": LONG, "body": build_all_blocks(TOO_LONG, pages=[site.about]),
        "audience": "professionals", "external_url": url,
    }  # fmt: skip
    events = [
        add_event(index, "Journée nue"),
        add_event(index, "Journée pleine", days=12, **full),
        add_event(index, LONG, days=20, **long),
    ]
    queries = ("", "?theme=rcp&public=patients", "?quand=passes")
    return [*(f"{index.url}{query}" for query in queries), *(event.url for event in events)]


def create_listings(site):
    """Create the FAQ, links, team, press, site map, personal data and form pages; return their URLs."""
    people = build_team(9, photo=create_image("portrait")) + build_team(2)
    body = build_all_blocks(pages=[site.about])
    short_body = body[:4]  # The full data registry follows these blocks.
    kits = [("kit", {"title": "Dossier de presse", "note": LONG, "document": create_document()})]
    created = [
        publish(site.home, pages.FaqPage(title="Questions", slug="faq", subjects=build_questions(15))),
        publish(site.home, pages.LinksPage(title="Liens", slug="liens", subjects=build_links(15))),
        publish(site.home, pages.LinksPage(title=LONG, slug="liens-vides")),
        publish(site.about, pages.TeamPage(title="Équipe", slug="equipe", teams=people, body=body)),
        publish(
            site.about,
            pages.PressPage(
                title="Presse",
                slug="presse",
                introduction=LONG,
                contact_name="Claire Exemple",
                contact_role=LONG[:160],
                contact_email=f"{'a' * 50}@exemple.invalid",
                contact_phone="0536490000",
                releases=build_releases(9, create_document()),
                kits=kits,
            ),
        ),
        publish(site.home, pages.SiteMapPage(title="Plan du site", slug="plan-du-site")),
        publish(
            site.home,
            pages.PersonalDataPage(
                title="Données personnelles", slug="donnees-personnelles", body=short_body
            ),
        ),
        publish(site.home, pages.FormPage(title="Formulaire vide", slug="formulaire-vide")),
    ]
    form = pages.FormPage(
        title="Nous écrire", slug="nous-ecrire", introduction=LONG, thank_you_text=LONG, body=body
    )
    add_page(site.home, form)
    for field in FIELDS + OTHER_FIELDS:
        pages.FormField.objects.create(page=form, **field)
    block = ("form", {"title": LONG[:110], "form": form})
    embedding_page = publish(
        site.about, StandardPage(title="Participer", slug="participer", body=[block, block])
    )
    return [*(page.url for page in (*created, form, embedding_page)), f"{form.url}?merci"]


def create_guidelines(site):
    """Create an overlong two-version guideline, an overdue one and a withdrawn one; return their URLs."""
    trees = [("tree", knowledge_factories.TREE[1] | {"image": create_image("Arbre"), "title": LONG[:160]})]
    outline = ("tree", {"title": "Arbre", "outline": f"{LONG} ?\n- {LONG} -> {LONG}\n- Non -> Fin"})
    attachments = [
        knowledge_factories.build_attachment(LONG[:120], LONG),
        *[knowledge_factories.build_attachment("Score", "")] * 6,
    ]
    current = knowledge_factories.create_published_guideline(
        site,
        title=LONG[:120],
        introduction=LONG,
        group=factories.create_working_group(),
        authors=[knowledge_factories.create_author() for _ in range(7)],
        attachments=attachments,
        audience="professionals",
        body=build_all_blocks(TOO_LONG, pages=[site.about])[:8] + trees,
        criteria=[("criterion", {"criterion": LONG, "target": "30 jours", "source": LONG[:160]})] * 3,
        situations=[
            ("situation", {"situation": LONG, "case_class": kind, "note": LONG})
            for kind in ("standard", "discussed", "recourse")
        ],
        sources=[
            ("source", knowledge_factories.SOURCE[1] | {"title": LONG, "url": "https://exemple.invalid/"})
        ]
        * 3,
    )
    knowledge_factories.publish_next_version(current)
    overdue = factories.today() - timedelta(days=10)
    overdue_guideline = knowledge_factories.create_published_guideline(
        site, title="Texte à revoir", on=overdue - timedelta(days=90), review_due=overdue,
        body=[outline], criteria=[], authors=[knowledge_factories.create_author(ago=200)],
    )  # fmt: skip
    withdrawn = knowledge_factories.create_published_guideline(site, title="Autre texte")
    knowledge_factories.publication.withdraw(lifecycle=withdrawn, reason=LONG)
    index = knowledge_factories.get_or_create_index(site)
    page = Page.objects.get(pk=current.page_id)
    urls = [page.url, f"{page.url}versions/1/", overdue_guideline.page.url, withdrawn.page.url]
    return [index.url, f"{index.url}?q=introuvable", *urls]


def create_drugs(site):
    index = drug_factories.create_drug_index(site, site.resources)
    drug_factories.create_many_drugs(index, 8)
    drug = drug_factories.create_drug(
        "Démotinib", ["thorax", "urologie"], brand_names="Démocta", cis_codes="60001234"
    )
    full = drug_factories.create_drug_sheet(
        index, drug, pdf=create_document("Fiche", "demotinib.pdf"), summary=LONG, review_due="2020-01-01",
        version="2", validated_on="2019-01-01", validator="Groupe d’essai",
        contacts=[drug_factories.build_contact(LONG[:110], email=f"{'a' * 50}@exemple.invalid")],
        guidelines=[("page", site.missions)],
    )  # fmt: skip
    empty = drug_factories.create_drug_sheet(
        index, drug_factories.create_drug("Vidolimus"), sections=[], slug="vide"
    )
    return [
        index.url,
        f"{index.url}?q=introuvable",
        f"{index.url}?localisation=thorax&lettre=D",
        full.url,
        empty.url,
    ]


def create_library_and_dossiers(site):
    library = publish(site.resources, LibraryPage(title="Bibliothèque", slug="bibliotheque"))
    for number in range(14):
        resource = Resource.objects.create(
            document=create_document(f"Guide {number} {LONG if number < 2 else ''}"[:200], "guide.pdf"),
            publisher="Réseau d’essai", co_publishers="Agence d’essai", licence="CC BY 4.0",
            published_on="2026-03-26", description=LONG, kind="guide" if number % 2 else "form",
        )  # fmt: skip
        resource.themes.set(Theme.objects.all()[:3])
    section = {"title": LONG[:110], "text": "<p>Texte.</p>", "pages": [site.missions, library],
               "documents": [create_document(LONG[:120])]}  # fmt: skip
    full = DossierPage(
        title="Dossier", slug="dossier", introduction=LONG, sections=[("section", section)] * 7,
        contacts=[drug_factories.build_contact()],
    )  # fmt: skip
    empty = DossierPage(title="Dossier vide", slug="dossier-vide")
    dossiers = [publish(site.resources, dossier).url for dossier in (full, empty)]
    return [library.url, f"{library.url}?nature=form", *dossiers]


def create_cancer_pages(site):
    """Create the default cancer pages, and return the URLs of their index and of three of them."""
    index = add_page(site.home, CancerIndexPage(title="Par cancer", slug="cancers"))
    create_default_pages(index)
    return [
        index.url,
        *(f"{index.url}{slug}/" for slug in ("cancers-digestifs", "cancer-du-poumon", "sarcomes")),
    ]


def create_crisis(site):
    page = create_crisis_page(site, 20)
    return [page.url, f"{page.url}?organisme=ARS&par=theme"]


def create_members(site):
    """Create members in two departments, one with a secondary site, and a partner; return the URLs."""
    haute_garonne, gard = make_territory()
    public = factories.CollegeFactory(name="Établissements publics", slug="publics", order=1)
    users = factories.CollegeFactory(name="Usagers", slug="usagers", order=2)
    location = {"latitude": 43.6, "longitude": 1.44, "phone": "0561000000", "street": "1 place de l’Essai"}
    hospital = add_member("Hôpital de la Garonne", public, haute_garonne, type_code="chu", **location)
    OrganisationContact.objects.create(
        organisation=hospital, label="Accueil", email="accueil@exemple.invalid", public=True
    )
    factories.OrganisationFactory(
        name="Site nord", display_name="Site nord", kind="site", parent=hospital, latitude=44, longitude=1.5
    )
    add_member("Ligue du Gard", users, gard, city="Nîmes", latitude=43.8, longitude=4.3)
    Partnership.objects.create(
        organisation=factories.OrganisationFactory(),
        kind="network",
        start_on="2020-01-01",
        subject=LONG[:150],
    )
    url = site.members.url
    return [url, f"{url}?q=introuvable", f"{url}{hospital.slug}/", f"{url}partenaires/"]


def create_directories(site):
    """Create a suspended tumor board, its facility, its 3C and care services, and return their URLs."""
    care_factories.create_pages(site.home)
    hospital = care_factories.create_facility(LONG[:150], "ME025", "ME030", "ME044", phone="0536490001")
    centre = care_factories.create_centre(hospital, phone="0536490002")
    board = care_factories.create_board(
        LONG[:120], hospital, centre=centre.pk, kind="recours", place=LONG[:200], access=LONG,
        phone="0536490003", professional_phone="0536490004", suspended_from="2100-01-01",
        suspension_reason=LONG[:200],
    )  # fmt: skip
    descriptions = {"summary": LONG[:400], "hours": LONG[:200], "for_relatives": True, "referral": LONG}
    *_, service = [
        care_factories.create_service(f"{LONG[:110]} {rank}", hospital, **descriptions) for rank in range(3)
    ]
    trial = create_trial(
        LONG[:600], organs=["digestif"], facility=hospital, summary=LONG[:400], criteria=LONG
    )
    return [
        "/aide/", "/aide/?pour=parler&commune=Albi", f"/aide/{service.slug}/",
        "/aide/essais/?localisation=digestif&commune=Albi", f"/aide/essais/{trial.pk}/",
        f"/aide/depliants/?lieu={hospital.slug}", "/aide/donnees/", "/aide/nouveautes/",
        "/rcp/", "/rcp/trouver/?localisation=digestif&departement=30", f"/rcp/{board.slug}/",
        "/etablissements/?commune=Albi", f"/etablissements/{hospital.slug}/",
        "/etablissements/centres-de-coordination/",
    ]  # fmt: skip


def create_groups(site):
    """Create a working group whose members have public profiles, and return the URLs."""
    page = add_page(site.home, GroupsPage(title="Groupes de travail", slug="groupes", show_in_menus=True))
    group = factories.create_working_group(
        name=LONG[:100], slug="au-nom-long", kind="specialty", mission=LONG
    )
    for number in range(4):
        person = factories.create_person(last_name=f"Martin {number}", first_name="Anne")
        set_public_profile(person=person, user=None, published=True, show_groups=True)
        factories.create_group_role(group, person)
    return [page.url, f"{page.url}{group.slug}/", f"/personnes/{person.public_profile.slug}/"]


def create_governance_pages(site):
    """Create the governing bodies, with long names, an office and a vacant seat, and return their URLs."""
    page = add_page(site.home, GovernancePage(title="Instances", slug="instances", intro=LONG))
    bodies = governance_factories.create_bodies()
    board = bodies[Body.Kind.BOARD]
    assembly = bodies[Body.Kind.ASSEMBLY]
    Body.objects.filter(pk=board.pk).update(mission=LONG)
    college = factories.CollegeFactory(name=LONG[:110])
    organisation = factories.OrganisationFactory(name=LONG[:150], display_name=LONG[:150])
    factories.create_member(organisation, college)
    president_seat = governance_factories.create_seat(
        board, "Siège 1", college, office="president", has_vote=False
    )
    for kind in ("holder", "deputy"):
        person = factories.create_person(last_name=f"{LONG[:50]} {kind}")
        governance_factories.create_mandate(
            president_seat, person, organisation=organisation, kind=kind, start_on=date(2024, 4, 1)
        )
    governance_factories.create_seat(board, "Siège 2", college)
    return [page.url, f"{page.url}{board.slug}/", f"{page.url}{assembly.slug}/"]


def create_newsletters(site):
    """Create a newsletter with a long name, an issue with every block type, and an empty issue."""
    index = add_page(
        site.home, NewsletterIndexPage(title="Lettres d’information", slug="lettres", intro=LONG)
    )
    newsletter = Newsletter.objects.create(
        name=LONG[:120], slug="lettre", description=LONG[:300], reply_to="lettres@exemple.invalid"
    )
    issue = IssuePage(title=LONG[:150], slug="numero", newsletter=newsletter, number=1, preheader=LONG[:150])
    issue.body = [
        ("editorial", {"title": LONG[:99], "text": f"<p>[[nom]] {LONG}</p>", "signature": "Le bureau"}),
        ("picks", {"title": "À lire", "picks": [
            {"page": site.missions, "title": "", "summary": LONG[:200], "image": None, "with_image": True}
        ]}),
        ("figures", {"figures": [{"value": "12 438", "label": LONG[:80]}], "source": "Rapport 2015"}),
        ("divider", None),
        ("button", {"label": "Nous écrire", "page": None, "url": "https://exemple.invalid/"}),
    ]  # fmt: skip
    publish(index, issue)
    publish(index, IssuePage(title="Sans contenu", slug="sans-contenu", newsletter=newsletter, number=2))
    return [index.url, f"{index.url}archives/lettre/", issue.url, f"{index.url}sans-contenu/"]


def create_training_pages(site):
    """Create the catalogue, a course with sessions and two funders, and the funding register."""
    catalogue = add_page(site.home, CataloguePage(title="Formations", slug="formations", intro=LONG))
    register = add_page(site.home, FundingRegisterPage(title="Financements", slug="financements", intro=LONG))
    course = training_factories.create_course(
        LONG[:150], price=120, price_note=LONG[:200], programme=f"<p>{LONG}</p>"
    )
    for days, taken in ((10, 0), (20, 20), (30, 18)):
        training_factories.create_session(course, days=days, external_seats_taken=taken, place=LONG[:160])
    payers = [training_factories.create_funder(f"Laboratoire {name} {LONG[:90]}") for name in ("Un", "Deux")]
    training_factories.publish_with_charter(course, payers=payers)
    training_factories.publish_with_charter(training_factories.create_course("Formation sans date"))
    line = payers[0].lines.get()
    return [
        catalogue.url, f"{catalogue.url}?q=introuvable", f"{catalogue.url}{course.slug}/",
        f"{catalogue.url}formation-sans-date/", register.url, f"{register.url}charte/",
        f"{register.url}{line.reference.lower()}/",
    ]  # fmt: skip
