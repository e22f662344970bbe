"""The search index and its vocabulary, the synonyms, and the searches that found nothing."""

from typing import Any

from django import forms
from django.db import models
from wagtail.admin.panels import FieldPanel, HelpPanel, Panel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting
from wagtail.documents import get_document_model_string

from cms.core.cleaners import MAX_URL_LENGTH
from cms.site.pages.audiences import Audience
from cms.site.search.synonyms import get_default_table, validate_table

MAX_FAILED_SEARCHES_SHOWN = 30


class DocumentText(models.Model):
    """The text of a public PDF or Word document (see cms.site.search.document_texts)."""

    document = models.OneToOneField(
        get_document_model_string(), models.CASCADE, primary_key=True, related_name="file_text"
    )
    #: The storage name of the file that was read. A replaced file has another name.
    file_name = models.CharField("fichier", max_length=255)
    problem = models.CharField("problème", max_length=250, blank=True)
    #: This comes last because SQLite reads through a long column to reach the next ones.
    text = models.TextField("texte", blank=True)

    class Meta:
        verbose_name = "texte d’un document"
        verbose_name_plural = "textes des documents"
        default_permissions = ()

    def __str__(self) -> str:
        return self.file_name


class SearchEntry(models.Model):
    """One public item of the search index. Only cms.site.search.indexing writes it, from the sources."""

    source = models.CharField("source", max_length=30)
    record_id = models.BigIntegerField("objet")
    kind = models.CharField("type", max_length=30)
    title = models.CharField("titre", max_length=300)
    folded_title = models.CharField("titre sans accents", max_length=300)
    text = models.TextField("texte", blank=True)
    #: Its distinct words and stems: what to take out of SearchWord and SearchTerm when it changes.
    words = models.TextField("mots", blank=True)
    stems = models.TextField("racines", blank=True)
    url = models.CharField("adresse", max_length=MAX_URL_LENGTH)
    audience = models.CharField("public", max_length=20, choices=Audience, default=Audience.EVERYONE)
    #: {slug: name}, denormalized so that a results page needs no theme query. It is updated when a theme
    #: changes.
    themes = models.JSONField("thèmes", default=dict, blank=True)
    date = models.DateField("date", null=True, blank=True)
    notice = models.CharField("mention", max_length=40, blank=True)
    fingerprint = models.CharField("empreinte", max_length=40)
    file_text = models.ForeignKey(DocumentText, models.SET_NULL, null=True, blank=True, related_name="+")
    #: A list of [url, label, text].
    passages = models.JSONField("sections", default=list, blank=True)

    class Meta:
        verbose_name = "entrée de la recherche"
        verbose_name_plural = "entrées de la recherche"
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["source", "record_id"], name="search_entry_once_an_object")
        ]

    def __str__(self) -> str:
        return self.title


class SearchTerm(models.Model):
    """A stem and the entries that have it. A search reads one row for each of its words."""

    stem = models.CharField("racine", max_length=40, unique=True)
    #: A line for each entry: its primary key, then its relevance.Posting.
    postings = models.TextField("occurrences")

    class Meta:
        verbose_name = "racine de la recherche"
        verbose_name_plural = "racines de la recherche"
        default_permissions = ()

    def __str__(self) -> str:
        return self.stem


class SearchWord(models.Model):
    """An indexed word and the number of entries that contain it, used to correct typos."""

    word = models.CharField("mot sans accents", max_length=40, unique=True)
    sound = models.CharField("prononciation", max_length=40, default="", db_index=True)
    display = models.CharField("mot", max_length=60)
    entry_count = models.PositiveIntegerField("nombre d’entrées")

    class Meta:
        verbose_name = "mot de la recherche"
        verbose_name_plural = "mots de la recherche"
        default_permissions = ()

    def __str__(self) -> str:
        return self.display


class FailedSearch(models.Model):
    """The number of times that visitors searched for a text in vain. It records nothing about them."""

    text = models.CharField("recherche", max_length=100, unique=True)
    count = models.PositiveIntegerField("nombre", default=0)
    last_searched_on = models.DateField("dernière fois")

    class Meta:
        verbose_name = "recherche sans résultat"
        verbose_name_plural = "recherches sans résultat"
        default_permissions = ()
        ordering = ["-count", "-last_searched_on", "-pk"]

    def __str__(self) -> str:
        return self.text


class FailedSearchesPanel(Panel):
    class BoundPanel(Panel.BoundPanel):
        template_name = "cms/site/search/backoffice/failed_searches.html"

        def get_context_data(self, parent_context: dict[str, Any] | None = None) -> dict[str, Any]:
            searches = FailedSearch.objects.all()[:MAX_FAILED_SEARCHES_SHOWN]
            unread = DocumentText.objects.exclude(problem="").values("pk", "document__title", "problem")
            return super().get_context_data(parent_context) | {"searches": searches, "unread": unread}


@register_setting(icon="search")
class SearchSettings(BaseGenericSetting):
    """The synonym table (see cms.site.search.synonyms), edited below the searches that found nothing."""

    synonyms = models.TextField(
        "synonymes et abréviations",
        blank=True,
        default=get_default_table,
        validators=[validate_table],
        help_text="Une règle par ligne. « HAD = hospitalisation à domicile » : chacun trouve aussi l’autre. "
        "« cheveux, perruque > socio-esthétique » : les mots de gauche trouvent aussi ceux de droite.",
    )

    panels = [
        FailedSearchesPanel(heading="Recherches sans résultat"),
        HelpPanel(template="cms/site/search/backoffice/pins.html", heading="Pages épinglées"),
        FieldPanel("synonyms", widget=forms.Textarea({"rows": 20, "spellcheck": "false"})),
    ]

    class Meta:
        verbose_name = "recherche du site"

    @classmethod
    def get_synonym_table(cls) -> str:
        """Return the table in force. Unlike load(), this never writes to the database."""
        return (cls.objects.first() or cls()).synonyms
