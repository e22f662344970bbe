"""Personal data declarations for the site and Wagtail: texts that mention people, and staff activity."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING

from django.apps import apps
from django.contrib.contenttypes.models import ContentType
from django.db.models import Q, QuerySet
from wagtail.contrib.forms.models import FormSubmission
from wagtail.images.models import Image
from wagtail.models import Page, Revision
from wagtail.search.models import IndexEntry

from cms.privacy.mentions import Mentions, iter_strings, split_words
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, IdentityColumns, declare_no_personal_data, declare_table
from cms.site.pages.models import ImageCredit

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


ADDRESS_PATTERN = re.compile(r"[^\s@]+@[^\s@]+")
MANUAL_ERASURE_REASON = (
    "Les publications ne sont pas modifiées automatiquement : la rédaction doit les corriger ou les retirer."
)
PUBLISHED_CONTENT_OPTIONS = {
    "purpose": "Informer le public sur le réseau",
    "retention": "Aussi longtemps que la publication",
    "erasure": Erasure.KEEP,
    "reason": MANUAL_ERASURE_REASON,
    "export_columns": {"Titre": "title"},
}
LOG_ENTRY_OPTIONS = {
    "purpose": "Savoir qui a publié quoi",
    "retention": "Aussi longtemps que la page",
    "erasure": Erasure.ANONYMISE,
    "texts": ("label", "data"),
    "export_columns": {"Date": "timestamp", "Objet": "label", "Action": "action", "Détail": "data"},
    "is_history": True,
}
#: Wagtail tables whose rows each belong to one account and are deleted with it.
PER_ACCOUNT_TABLES = {
    "wagtailusers.UserProfile": "Préférences d’affichage dans le back-office",
    "wagtailadmin.EditingSession": "Page ouverte en modification dans le back-office",
    "wagtailadmin.FormState": "Brouillon d’un formulaire du back-office",
    "wagtailcore.APIToken": "Clé d’accès pour un programme",
    "wagtailcore.PageSubscription": "Abonnement aux commentaires d’une page",
    "wagtailcore.Comment": "Commentaires écrits sur une page en préparation",
    "wagtailcore.CommentReply": "Réponses à des commentaires",
}
STAFF_ONLY_REASON = "names only the member of staff who worked on it, and nobody once the account goes"
SEARCH_INDEX_REASON = "follows pages, images and documents, and is written again with them"


def get_form_submissions(subject: Subject) -> QuerySet[FormSubmission]:
    """Return the form submissions that concern a data subject.

    If `subject.include_mentions` is set, these are all the submissions that mention the person. Otherwise
    they are those in which a field equals one of the person's e-mail addresses, and a signed-in user gets
    none: an address that the account once verified may now belong to someone else.
    """
    if subject.is_self_service and not subject.include_mentions:
        return FormSubmission.objects.none()
    submissions = Mentions(replace(subject, include_mentions=True)).rows(
        FormSubmission.objects.all(), "form_data"
    )
    if subject.include_mentions:
        return submissions
    own_ids = [
        submission.pk
        for submission in submissions
        if any(text.lower() in subject.emails for text in iter_strings(submission.form_data))
    ]
    return submissions.filter(pk__in=own_ids)


def read_form_author(answers: object) -> tuple[str, str]:
    """Return the name and the first e-mail address in the answers to a form. Either may be empty."""
    if not isinstance(answers, dict):
        return "", ""
    texts = {question: answer.strip() for question, answer in answers.items() if isinstance(answer, str)}
    names = [answer for question, answer in texts.items() if _asks_for_name(question)]
    addresses = [answer for answer in texts.values() if ADDRESS_PATTERN.fullmatch(answer)]
    return " ".join(names), next(iter(addresses), "")


def _asks_for_name(question: str) -> bool:
    """Tell « Votre nom » and « Prénom » from « Nom de l’établissement »."""
    words = set(split_words(question)) - {"votre", "vos", "et", "de", "famille", "complet"}
    return bool(words) and words <= {"nom", "prenom"}


def get_mentioning_pages(subject: Subject) -> QuerySet[Page]:
    """Return the pages that mention the person in their indexed text, title, slug or description."""
    mentions = Mentions(subject)
    types = ContentType.objects.get_for_models(*(m for m in apps.get_models() if issubclass(m, Page)))
    indexed = IndexEntry.objects.filter(content_type__in=types.values())
    indexed_ids = mentions.rows(indexed, "title", "body").values_list("object_id", flat=True)
    title_matches = mentions.rows(Page.objects.all(), "title", "draft_title", "slug", "search_description")
    return Page.objects.filter(
        Q(pk__in=[int(page_id) for page_id in indexed_ids]) | Q(pk__in=title_matches.values("pk"))
    )


def get_mentioning_images(subject: Subject) -> QuerySet[Image]:
    """Return the images whose title, description or credit names the person."""
    mentions = Mentions(subject)
    described = mentions.rows(Image.objects.all(), "title", "description")
    credited = mentions.rows(ImageCredit.objects.all(), "author")
    return Image.objects.filter(Q(pk__in=described.values("pk")) | Q(credit__in=credited))


def get_old_revisions() -> QuerySet[Revision]:
    """Return all revisions except the latest and live ones of pages, which are handled with the page."""
    current_ids = set()
    for pair in Page.objects.values_list("latest_revision", "live_revision"):
        current_ids |= set(pair)
    return Revision.objects.exclude(pk__in=current_ids - {None})


def get_mentioning_revisions(subject: Subject) -> QuerySet[Revision]:
    return Mentions(subject).rows(get_old_revisions(), "content", "object_str")


for label, what in PER_ACCOUNT_TABLES.items():
    declare_table(
        label,
        what,
        purpose="Travailler dans le back-office",
        retention="Aussi longtemps que le compte",
        erasure=Erasure.DELETE,
        account=("user",),
        hidden=("key_hash", "prefix") if label == "wagtailcore.APIToken" else (),
    )
declare_table(
    "wagtailcore.Page",
    "Pages du site qui citent la personne",
    **PUBLISHED_CONTENT_OPTIONS,
    rows=get_mentioning_pages,
)
declare_table(
    "wagtailimages.Image",
    "Images dont le titre ou le crédit cite la personne",
    **PUBLISHED_CONTENT_OPTIONS,
    texts=("title", "description"),
    rows=get_mentioning_images,
)
declare_table(
    "wagtaildocs.Document",
    "Documents dont le titre cite la personne",
    **PUBLISHED_CONTENT_OPTIONS,
    texts=("title",),
)
declare_table(
    "wagtailcore.Revision",
    "Versions antérieures de pages qui citent la personne",
    purpose="Retrouver un texte, revenir en arrière",
    retention="Aussi longtemps que la page",
    erasure=Erasure.ANONYMISE,
    rows=get_mentioning_revisions,
    texts=("content", "object_str"),
    export_columns={"Page": "object_str", "Enregistrée le": "created_at", "Contenu": "content"},
    is_history=True,
)
declare_table(
    "wagtailcore.ModelLogEntry",
    "Journal des pages et des fichiers, s’il cite la personne",
    **LOG_ENTRY_OPTIONS,
)
declare_table(
    "wagtailcore.PageLogEntry",
    "Journal des pages et des fichiers, s’il cite la personne",
    **LOG_ENTRY_OPTIONS,
)
declare_table(
    "wagtailforms.FormSubmission",
    "Réponses à un formulaire du site",
    purpose="Répondre à la personne",
    retention="Douze mois",
    erasure=Erasure.DELETE,
    rows=get_form_submissions,
    identities=(IdentityColumns("form_data", parse=read_form_author),),
)
declare_table(
    "pages.FormAttachment",
    "Fichiers joints à un formulaire du site",
    purpose="Répondre à la personne",
    retention="Douze mois",
    erasure=Erasure.DELETE,
    follows="submission",
    export_columns={"Question": "question", "Fichier": "name"},
)
declare_retention(
    "pages.forms",
    "Réponses aux formulaires du site",
    months=12,
    basis="Durée utile pour répondre",
    find_expired=lambda cutoff: FormSubmission.objects.filter(submit_time__lt=cutoff),
)

declare_no_personal_data(
    "pages",
    FormField="a question of a form; its answers are wagtailforms.FormSubmission",
    Appearance="a proxy of NetworkSettings",
    FileUse="which record uses which file, without a word about anybody",
    PublicLink="a proxy of FileUse",
    ImageCredit="part of its image, which is found by its credit too",
    NetworkSettings="the network's own address",
)
declare_no_personal_data("wagtailimages", Rendition="a size of an image: goes with it")
declare_no_personal_data(
    "wagtailcore",
    UploadedFile=STAFF_ONLY_REASON,
    WorkflowState=STAFF_ONLY_REASON,
    TaskState=STAFF_ONLY_REASON,
    ReferenceIndex="which page uses what, without a word about anybody",
)
declare_no_personal_data("wagtailembeds", Embed="a video or a post of another site")
declare_no_personal_data(
    "wagtailsearch", IndexEntry=SEARCH_INDEX_REASON, SQLiteFTSIndexEntry=SEARCH_INDEX_REASON
)
