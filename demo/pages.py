"""The pages about the network and its history, and the legal pages."""

from django.utils import timezone

from association.groups.models import GroupsPage
from association.membership.directory.models import MembersPage
from association.membership.models import College
from cms.site.pages.legal.legal_pages import create_legal_pages
from cms.site.pages.models import HomePage, NewsIndexPage, StandardPage
from cms.site.pages.sections import site_sections
from cms.site.pages.sections.site_section_creation import create_missing_sections
from demo import body, texts
from demo.existing import update
from demo.writing import add_page, apply_typography, link, paragraph, timeline


def make(author, pictures):
    """Create the pages and return the news index page."""
    home = HomePage.objects.get()
    members = MembersPage.objects.get()
    news = NewsIndexPage.objects.get()
    update(members, intro=f"<p>{apply_typography(texts.MEMBERS)}</p>")
    update(news, introduction=apply_typography(texts.NEWS))
    network = _add(
        home, author, "Le réseau", "le-reseau", texts.NETWORK_INTRODUCTION,
        body.picture(pictures["ville"], ""), paragraph(texts.NETWORK), show_in_menus=True,
    )  # fmt: skip
    network.move(members, pos="left")
    _groups(author, home, members)
    _bodies(author)
    _about_the_network(author, network, members)
    _publish_legal_pages(home)
    return NewsIndexPage.objects.get()


def _add(parent, author, title, slug, introduction, *blocks, **fields):
    fields |= {"body": list(blocks), "published_at": timezone.now()}
    return add_page(parent, author, StandardPage, title, slug, introduction, **fields)


def _groups(author, home, members):
    """Create the working groups page, next to the members page in the menu."""
    page = GroupsPage(
        title="Groupes de travail",
        slug="groupes",
        intro=f"<p>{apply_typography(texts.GROUPS)}</p>",
        search_description=apply_typography(texts.GROUPS)[:160],
        show_in_menus=True,
        owner=author,
    )
    home.add_child(instance=page)
    page.move(members, pos="right")


def _bodies(author):
    """Create the governing bodies page, which lists their members automatically."""
    names = [section.name for section in site_sections.get_all_sections() if section.slug == "instances"]
    for page in create_missing_sections(names=names, user=author):
        page.search_description = apply_typography(texts.GOVERNANCE_INTRODUCTION)
        page.save_revision(user=author).publish()


def _about_the_network(author, network, members):
    _add(network, author, "Missions", "missions", texts.MISSIONS_INTRODUCTION, paragraph(texts.MISSIONS))
    rows = "".join(
        f"<li><b>{college.name}</b> : {college.board_seats} sièges</li>" for college in College.objects.all()
    )
    governance = texts.GOVERNANCE.format(
        colleges=f"<ul>{rows}</ul>", members=link(members, "Voir les adhérents")
    )
    _add(
        network, author, "Gouvernance", "gouvernance", texts.GOVERNANCE_INTRODUCTION,
        paragraph(governance),
    )  # fmt: skip
    _add(network, author, "Histoire", "histoire", texts.HISTORY_INTRODUCTION, timeline(*texts.HISTORY))


def _publish_legal_pages(home):
    """Fill in and publish the legal pages, which a new site has as drafts."""
    create_legal_pages(home)
    for kind, slug, introduction, text in texts.LEGAL_PAGES:
        update(
            kind.objects.get(slug=slug),
            introduction=apply_typography(introduction),
            body=[paragraph(text)],
            live=True,
            has_unpublished_changes=False,
        )
