"""The pages about the network and its history, and the legal pages."""

from django.utils import timezone

from association.groups.models import GroupsPage
from association.membership.directory.models import MembersPage
from association.membership.models import College
from cms.site.pages.legal.legal_pages import create_legal_pages
from cms.site.pages.models import HomePage, NewsIndexPage, StandardPage
from cms.site.pages.sections import site_sections
from cms.site.pages.sections.site_section_creation import create_missing_sections
from demo.cms.site.pages import blocks, network_texts
from demo.cms.site.pages.text import add_page, apply_typography, build_link, build_paragraph, build_timeline
from demo.utils.records import update_record


def create_network_pages(author, pictures):
    """Create the pages and return the news index page."""
    home = HomePage.objects.get()
    members = MembersPage.objects.get()
    news = NewsIndexPage.objects.get()
    update_record(members, intro=f"<p>{apply_typography(network_texts.MEMBERS)}</p>")
    update_record(news, introduction=apply_typography(network_texts.NEWS))
    network = _add(
        home,
        author,
        "Le réseau",
        "le-reseau",
        network_texts.NETWORK_INTRODUCTION,
        blocks.build_picture(pictures["ville"], ""),
        build_paragraph(network_texts.NETWORK),
        show_in_menus=True,
    )
    network.move(members, pos="left")
    _create_groups_page(author, home, members)
    _create_bodies_page(author)
    _create_about_pages(author, network, members)
    _publish_legal_pages(home)
    return NewsIndexPage.objects.get()


def _add(parent, author, title, slug, introduction, *body, **fields):
    fields |= {"body": list(body), "published_at": timezone.now()}
    return add_page(parent, author, StandardPage, title, slug, introduction, **fields)


def _create_groups_page(author, home, members):
    """Create the working groups page, next to the members page in the menu."""
    page = GroupsPage(
        title="Groupes de travail",
        slug="groupes",
        intro=f"<p>{apply_typography(network_texts.GROUPS)}</p>",
        search_description=apply_typography(network_texts.GROUPS)[:160],
        show_in_menus=True,
        owner=author,
    )
    home.add_child(instance=page)
    page.move(members, pos="right")


def _create_bodies_page(author):
    """Create the governing bodies page, which lists their members automatically."""
    names = [section.name for section in site_sections.get_all_sections() if section.slug == "instances"]
    for page in create_missing_sections(names=names, user=author):
        page.search_description = apply_typography(network_texts.GOVERNANCE_INTRODUCTION)
        page.save_revision(user=author).publish()


def _create_about_pages(author, network, members):
    _add(
        network,
        author,
        "Missions",
        "missions",
        network_texts.MISSIONS_INTRODUCTION,
        build_paragraph(network_texts.MISSIONS),
    )
    rows = "".join(
        f"<li><b>{college.name}</b> : {college.board_seats} sièges</li>" for college in College.objects.all()
    )
    governance = network_texts.GOVERNANCE.format(
        colleges=f"<ul>{rows}</ul>", members=build_link(members, "Voir les adhérents")
    )
    _add(
        network, author, "Gouvernance", "gouvernance", network_texts.GOVERNANCE_INTRODUCTION,
        build_paragraph(governance),
    )  # fmt: skip
    _add(
        network,
        author,
        "Histoire",
        "histoire",
        network_texts.HISTORY_INTRODUCTION,
        build_timeline(*network_texts.HISTORY),
    )


def _publish_legal_pages(home):
    """Fill in and publish the legal pages, which a new site has as drafts."""
    create_legal_pages(home)
    for kind, slug, introduction, text in network_texts.LEGAL_PAGES:
        update_record(
            kind.objects.get(slug=slug),
            introduction=apply_typography(introduction),
            body=[build_paragraph(text)],
            live=True,
            has_unpublished_changes=False,
        )
