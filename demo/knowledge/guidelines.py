"""A dozen fictitious guidelines in various states, one of them overdue for review.

Past publications are written directly to the database. Guidelines in preparation go through the services.
"""

import re
from datetime import timedelta
from html import unescape
from uuid import uuid4

from django.core.files.base import ContentFile
from django.utils.text import slugify
from wagtail.actions.publish_page_revision import PublishPageRevisionAction

from association.groups.models import GroupRole, WorkingGroup
from cms.core.french import french_date
from cms.requests.services import record_answer
from cms.site.pages.models import HomePage, Theme
from demo.cms.site.pages.text import add_page, apply_typography, build_paragraph
from demo.knowledge.guideline_attachments import create_attachments
from demo.knowledge.guideline_texts import (
    CRITERIA,
    FULL_SIZE,
    METHOD,
    SOURCES,
    TEXTS,
    UPDATE,
    get_showcase_blocks,
)
from demo.knowledge.word_guideline import build_docx
from demo.size import is_full_size
from demo.utils.dates import local_datetime
from knowledge.guidelines.compared_text import build_version_note
from knowledge.guidelines.models.versions import GuidelineLifecycle, GuidelineVersion
from knowledge.guidelines.rules import get_latest_review_date
from knowledge.guidelines.services import publication, reviews, word_import
from knowledge.models import GuidelineAuthor, GuidelineIndexPage, GuidelinePage

INTRODUCTION = "Les textes que les groupes du réseau écrivent, adoptent ou adaptent, relus et validés."
ELSEWHERE = "https://exemple.invalid/recommandation"
ANSWERS = {"internal": "remarks", "external": "favourable"}
CASES = ("standard", "discussed", "recourse")
WITHDRAWN_BECAUSE = "Remplacé par une recommandation nationale plus récente."
NEW_VERSION_SENTENCE = "Une situation clinique s’ajoute à celles qui sont présentées en RCP."
REVISED_BECAUSE = "Une recommandation nationale vient de paraître."
IN_TOWN = "<p>Au moindre doute, appelez le service qui suit le patient.</p>"
FAMILIES = {
    "Surveillance à distance entre deux cures": "protocole",
    "Décision partagée : les documents à remettre": "procedure",
}
#: The small demonstration leaves out the guidelines of these groups, and the long one imported from Word.
FULL_SIZE_GROUPS = ("gynecologie", "sarcome")
#: In the Word file, a tree is a paragraph: its title, then the lines of its outline.
TREE_PATTERN = re.compile(r"<p>(Arbre \d.*?)</p>")


def create_guidelines(author, pictures):
    """Create the guidelines and their index page, and return the index page."""
    index = add_page(
        HomePage.objects.get(), author, GuidelineIndexPage, "Référentiels", "referentiels", INTRODUCTION,
        show_in_menus=True, audience="everyone",
    )  # fmt: skip
    themes = {theme.slug: theme for theme in Theme.objects.filter(kind=Theme.Kind.LOCALISATION)}
    groups = {group.code: group for group in WorkingGroup.objects.all()}
    for text in TEXTS:
        if not is_full_size() and (text is FULL_SIZE or text.group in FULL_SIZE_GROUPS):
            continue
        page = _create_page(index, text, themes[text.group], groups[text.group], author, pictures)
        status = GuidelineLifecycle.objects.get(page=page)
        if text is FULL_SIZE:
            page = _import_text(page, status, author)
        if text.validated_on:
            _publish_versions(page, status, text, author)
        else:
            _advance_draft(page, status, text, author)
    return index


def _create_page(index, text, theme, group, author, pictures):
    derived = text.derivation != "regional"
    page = GuidelinePage(
        title=apply_typography(text.title),
        slug=slugify(text.title),
        localisation=theme,
        group=group,
        derivation=text.derivation,
        source_title="Recommandation nationale de référence" if derived else "",
        source_url=ELSEWHERE if derived else "",
        introduction=apply_typography(text.introduction),
        search_description=apply_typography(text.introduction)[:160],
        audience="everyone" if text.patient else "professionals",
        owner=author,
        family=FAMILIES.get(text.title, GuidelinePage.Family.GUIDELINE),
        body=_build_body(text, pictures),
        situations=_build_situations(text),
        attachments=create_attachments(text.title, author),
        patient_summary=f"<p>{apply_typography(text.patient)}</p>" if text.patient else "",
        criteria=_build_criteria(),
        sources=_build_sources(),
        # One draft has no method yet, so that its detail page shows what is missing.
        method="" if text.state == "drafting" else apply_typography(METHOD),
        update_procedure=apply_typography(UPDATE),
    )
    index.add_child(instance=page)
    for rank, role in enumerate(_get_author_roles(group)):
        page.authors.add(_build_author(role, rank))
    return page


def _import_text(page, status, author):
    """Import the Word file, and move each of its trees to a block as an author would. Return the draft."""
    page.body = []
    page.save_revision(user=author)
    word_import.import_word_file(lifecycle=status, file=ContentFile(build_docx()), user=author)
    draft = GuidelinePage.objects.get(pk=page.pk).get_latest_revision_as_object()
    draft.body = [part for block in draft.body.raw_data for part in _split_at_trees(block)]
    return draft


def _split_at_trees(block):
    if block["type"] != "paragraph":
        yield block
        return
    for rank, html in enumerate(TREE_PATTERN.split(block["value"])):
        if rank % 2:
            kind, value = _build_tree(*map(unescape, html.split("<br/>")))
            yield {"type": kind, "value": value, "id": str(uuid4())}
        elif html:
            yield {"type": "paragraph", "value": html, "id": str(uuid4())}


def _build_body(text, pictures):
    body = []
    if text.group == "senologie":
        body.extend(get_showcase_blocks(pictures))
    for title, wording in text.sections:
        body.append(build_paragraph(f"<h2>{title}</h2><p>{wording}</p>"))
    if text.tree:
        body.append(_build_tree(*text.tree))
    body.append(("callout", {"tone": "info", "title": "En ville", "text": apply_typography(IN_TOWN)}))
    return body


def _build_situations(text):
    return [
        ("situation", {"situation": apply_typography(wording), "case_class": kind, "note": ""})
        for kind, wording in zip(CASES, text.cases, strict=True)
    ]


def _build_criteria():
    return [
        (
            "criterion",
            {
                "criterion": apply_typography(wording),
                "target": apply_typography(target),
                "source": apply_typography(where),
            },
        )
        for wording, target, where in CRITERIA
    ]


def _build_sources():
    return [
        ("source", {"title": title, "level": level, "publisher": publisher, "year": year, "url": ""})
        for title, level, publisher, year in SOURCES
    ]


def _get_author_roles(group):
    """Return the roles of the group's lead, four members and a patient representative."""
    roles = GroupRole.objects.active().filter(group=group).select_related("person", "organisation")
    roles = list(roles.order_by("pk"))
    by_role = {
        role: [group_role for group_role in roles if group_role.role == role]
        for role in GroupRole.Role.values
    }
    return [*by_role["lead"][:1], *by_role["member"][:4], *by_role["patient"][:1]]


def _build_author(role, rank):
    kinds = GuidelineAuthor.Role
    practices = GuidelineAuthor.Practice
    if role.role == GroupRole.Role.PATIENT_REPRESENTATIVE:
        return GuidelineAuthor(
            person=role.person,
            role=kinds.PATIENT,
            practice=practices.NONE,
            function="Représentant des patients",
        )
    return GuidelineAuthor(
        person=role.person,
        role=kinds.COORDINATOR if rank == 0 else kinds.AUTHOR,
        practice=practices.PRIVATE if rank == 2 else practices.HOSPITAL,
        function="Membre du groupe de travail",
    )


def _publish_versions(page, status, text, author):
    """Create the past versions of a guideline with their reviews, and publish them."""
    days = [text.earlier, text.validated_on] if text.earlier else [text.validated_on]
    others = GroupRole.objects.active().exclude(group=page.group).select_related("person")
    readers = [role.person for role in others.order_by("pk")[:2]]
    situations = list(page.situations.raw_data)
    for number, day in enumerate(days, start=1):
        page.review_due = get_latest_review_date(day)
        page.situations = situations[:-1] if number < len(days) else situations
        note = build_version_note(status, page, number=number, sentence=NEW_VERSION_SENTENCE)
        revision = page.save_revision(user=author)
        version = GuidelineVersion.objects.create(
            page=page,
            number=number,
            validated_on=day,
            validating_body=f"Conseil scientifique du {french_date(day)}",
            review_due=get_latest_review_date(day),
            published_at=local_datetime(day, 9, 0),
            content=revision.content,
        )
        for stage, person in zip(("internal", "external"), readers, strict=True):
            page.reviews.create(
                version=number, stage=stage, person=person, asked_on=day - timedelta(days=60),
                answered_at=local_datetime(day - timedelta(days=30), 12, 0), answer=ANSWERS[stage],
            )  # fmt: skip
        status.current_version = version
        status.public_revision = revision
        status.state = "published"
        status.state_since = day
        status.save()
        PublishPageRevisionAction(revision, user=author).execute(skip_permission_checks=True)
        if note:
            note.page = page
            note.published_on = day
            note.save()
    first, last = (local_datetime(day, 9, 0) for day in (days[0], days[-1]))
    GuidelinePage.objects.filter(pk=page.pk).update(first_published_at=first, last_published_at=last)
    if text.state == "withdrawn":
        publication.withdraw(lifecycle=status, reason=WITHDRAWN_BECAUSE, user=author)
    elif text.state == "under_revision":
        publication.revise(lifecycle=status, trigger="evidence", sentence=REVISED_BECAUSE, user=author)


def _advance_draft(page, status, text, author):
    """Take a draft to its target state through the review services."""
    page.save_revision(user=author)
    if text.state == "drafting":
        return
    reviews.submit(lifecycle=status, user=author)
    readers = GroupRole.objects.active().exclude(group=page.group).order_by("-pk").select_related("person")
    for stage, role in zip(("internal", "external"), readers, strict=False):
        if stage == "external" and text.state == "internal_review":
            return
        review = reviews.request_review(lifecycle=status, stage=stage, person=role.person, user=author)
        if stage == "internal" and text.state == "external_review":
            record_answer(request=review, values={"answer": "remarks"}, noted_by=author)
            reviews.close_review(lifecycle=status, user=author)


def _build_tree(title, *lines):
    return (
        "tree",
        {"title": apply_typography(title), "outline": "\n".join(lines), "image": None, "text": ""},
    )
