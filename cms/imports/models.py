"""The models of an import: the file, its staged rows, what they wrote, and stored answers."""

from functools import partial

from django.conf import settings
from django.core.serializers.json import DjangoJSONEncoder
from django.db import models, transaction

from cms.storage.private_storage import private_storage


class ImportBatch(models.Model):
    """One uploaded file. It is analysed, previewed, confirmed in one transaction, and can be undone."""

    class Status(models.TextChoices):
        UPLOADED = "uploaded", "En attente d’analyse"
        ANALYSING = "analysing", "Analyse en cours"
        MAPPING = "pairing", "Colonnes à préciser"
        READY = "ready", "À relire"
        CONFIRMED = "confirmed", "Importé"
        UNDOING = "undoing", "Annulation en cours"
        UNDONE = "undone", "Annulé après import"
        ABANDONED = "abandoned", "Abandonné"
        FAILED = "failed", "Fichier refusé"

    format = models.CharField("format", max_length=40)
    file = models.FileField("fichier", upload_to="imports/", storage=private_storage)
    file_name = models.CharField("nom du fichier", max_length=200)
    sha256 = models.CharField("empreinte", max_length=64)
    status = models.CharField("statut", max_length=10, choices=Status, default=Status.UPLOADED)
    rows_total = models.PositiveIntegerField("lignes", default=0)
    rows_done = models.PositiveIntegerField("lignes analysées", default=0)
    options = models.JSONField("choix faits au dépôt", default=dict, blank=True)
    headings = models.JSONField("titres des colonnes", default=list, blank=True)
    notes = models.JSONField("remarques sur le fichier", default=list, blank=True)
    counts = models.JSONField("bilan", default=dict, blank=True)
    error = models.TextField("erreur", blank=True)
    created_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="déposé par"
    )
    created_at = models.DateTimeField("déposé le", auto_now_add=True)
    confirmed_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="confirmé par"
    )
    confirmed_at = models.DateTimeField("confirmé le", null=True)
    undone_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="annulé par"
    )
    undone_at = models.DateTimeField("annulé le", null=True)

    class Meta:
        verbose_name = "import"
        verbose_name_plural = "imports"
        ordering = ["-created_at", "-id"]

    def __str__(self) -> str:
        return self.file_name

    def delete_uploaded_file(self) -> None:
        """Delete the file of a finished import, on commit: it may hold personal data that no row holds."""
        if name := self.file.name:
            transaction.on_commit(partial(self.file.storage.delete, name))
            self.file = ""
            ImportBatch.objects.filter(pk=self.pk).update(file="")

    @property
    def status_tone(self) -> str:
        """The colour of the status, as the suffix of its CSS class."""
        if self.is_processing:
            return "info"
        if self.status in (self.Status.MAPPING, self.Status.READY):
            return "warning"
        tones: dict[str, str] = {self.Status.CONFIRMED: "success", self.Status.FAILED: "danger"}
        return tones.get(self.status, "neutral")

    @property
    def can_map_columns(self) -> bool:
        """Whether the user can map the columns of the file. A streamed national file has fixed columns."""
        is_open = self.status in (self.Status.MAPPING, self.Status.READY)
        return is_open and bool(self.options.get("headings") or self.sheet_choices)

    @property
    def sheet_choices(self) -> list[str]:
        """The names of the worksheets, if the file has several to choose from."""
        names = self.options.get("sheets", [])
        return names if len(names) > 1 else []

    @property
    def is_being_analysed(self) -> bool:
        return self.status in (self.Status.UPLOADED, self.Status.ANALYSING)

    @property
    def is_processing(self) -> bool:
        """Whether the import is being analysed or undone, in which case its page shows the progress."""
        return self.is_being_analysed or self.status == self.Status.UNDOING


class ImportRow(models.Model):
    """One staged line of the file: its raw cells, its cleaned values, and the changes it would make.

    `keys` are the identifiers that match the line to a record ("finess:310781406"), and that detect
    conflicting lines within a file. `object_id` is the matched record, or None for a new one.
    """

    class State(models.TextChoices):
        NEW = "new", "Nouvelle"
        CHANGED = "changed", "Modifiée"
        UNCHANGED = "unchanged", "Inchangée"
        REFUSED = "refused", "Refusée"
        ASKED = "asked", "À préciser"

    #: The states of rows that cannot be imported until they are corrected or their question is answered.
    BLOCKED_STATES = (State.REFUSED, State.ASKED)

    batch = models.ForeignKey(ImportBatch, models.CASCADE, related_name="rows")
    line = models.PositiveIntegerField("ligne")
    state = models.CharField("statut", max_length=10, choices=State)
    has_warning = models.BooleanField("avec avertissement", default=False)
    is_included = models.BooleanField("à importer", default=True)
    raw = models.JSONField("contenu de la ligne", encoder=DjangoJSONEncoder)
    values = models.JSONField("valeurs comprises", default=dict, encoder=DjangoJSONEncoder)
    changes = models.JSONField("changements", default=dict, encoder=DjangoJSONEncoder)
    messages = models.JSONField("remarques", default=list, encoder=DjangoJSONEncoder)
    keys = models.JSONField("identifiants", default=list)
    title = models.CharField("libellé de la ligne", max_length=250, blank=True)
    object_id = models.BigIntegerField("fiche concernée", null=True)

    class Meta:
        ordering = ["line"]
        constraints = [
            models.UniqueConstraint(fields=["batch", "line"], name="import_row_line_once_per_batch")
        ]
        indexes = [models.Index(fields=["batch", "state"])]

    def __str__(self) -> str:
        return f"ligne {self.line}"


class ImportAnswer(models.Model):
    """A user's answer to a question about a file, stored so that later imports do not ask again.

    For example, « organisation:ch paimpol/paimpol » → « O00012 – Centre hospitalier de Paimpol ».
    """

    question = models.CharField("question", max_length=500, unique=True)
    answer = models.TextField("réponse")

    class Meta:
        verbose_name = "réponse mémorisée"
        verbose_name_plural = "réponses mémorisées"
        ordering = ["question"]

    def __str__(self) -> str:
        return self.question


class ImportEffect(models.Model):
    """The record that a confirmed row wrote, with the previous values needed to undo it.

    `before` is null if the row created the record. This is a separate table, rather than columns of
    ImportRow, so that confirmation inserts rows instead of updating them, which keeps its transaction short.
    """

    row = models.OneToOneField(ImportRow, models.CASCADE, related_name="effect")
    object_id = models.BigIntegerField("fiche enregistrée")
    before = models.JSONField("avant", null=True, encoder=DjangoJSONEncoder)
    undo_data = models.JSONField(
        "ajouté", default=dict, help_text="Les lignes ajoutées sous la fiche, par table."
    )
    written_at = models.DateTimeField("date portée par la fiche")

    class Meta:
        ordering = ["row__line"]

    def __str__(self) -> str:
        return f"{self.row} → {self.object_id}"
