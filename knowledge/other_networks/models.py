"""Models for the other networks that are followed and for their publications."""

from django.db import models
from django.utils import timezone

from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.fields import validate_indexed_url

#: The length of the summary in lists and drafts. It matches the limit of a news page's summary.
MAX_SUMMARY_LENGTH = 300


class OtherNetwork(models.Model):
    name = models.CharField(
        "nom", max_length=120, help_text="Ce nom est cité comme source des contenus repris."
    )
    url = models.URLField(
        "adresse",
        max_length=MAX_URL_LENGTH,
        unique=True,
        validators=[validate_indexed_url],
        help_text="Adresse de son site, ou d’un de ses flux (RSS, Atom, JSON Feed).",
    )
    due_at = models.DateTimeField("prochaine lecture", default=timezone.now, editable=False)
    read_at = models.DateTimeField("dernière lecture", null=True, editable=False)
    last_error = models.CharField("résultat", max_length=200, blank=True, editable=False)

    class Meta:
        verbose_name = "réseau suivi"
        verbose_name_plural = "réseaux suivis"
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name


class SharedItem(models.Model):
    """A publication of another network. `is_seen` is true once staff have dismissed or imported it."""

    class Kind(models.TextChoices):
        GUIDELINE = "guideline", "Référentiel"
        DOCUMENT = "document", "Document"
        NEWS = "news", "Actualité"

    network = models.ForeignKey(
        OtherNetwork, models.CASCADE, related_name="items", verbose_name="réseau suivi"
    )
    kind = models.CharField("nature", max_length=10, choices=Kind)
    #: The URL identifies the item, because a site's feed and its API give the same one.
    url = models.CharField("adresse", max_length=MAX_URL_LENGTH)
    title = models.CharField("titre", max_length=250)
    summary = models.TextField("résumé", blank=True)
    text = models.TextField("texte", blank=True)
    published_on = models.DateField("publié le", null=True)
    credit = models.CharField("crédit", max_length=300)
    licence = models.CharField("licence", max_length=200, blank=True)
    warning = models.CharField("attention", max_length=100, blank=True)
    found_at = models.DateTimeField("relevé le", auto_now_add=True)
    is_seen = models.BooleanField("vu", default=False)
    page = models.ForeignKey(
        "wagtailcore.Page", models.SET_NULL, null=True, related_name="+", verbose_name="repris dans"
    )

    class Meta:
        verbose_name = "nouveauté d’un autre réseau"
        verbose_name_plural = "nouveautés des autres réseaux"
        ordering = [models.F("published_on").desc(nulls_last=True), "-pk"]
        default_permissions = ("view", "change")
        constraints = [models.UniqueConstraint(fields=["network", "url"], name="shared_item_once")]

    def __str__(self) -> str:
        return self.title
