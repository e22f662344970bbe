"""Models of the back office: the trash, saved lists, and the runs of actions on a list."""

from datetime import datetime
from typing import TYPE_CHECKING, Self

from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.urls import reverse

from cms.core.account_field import account_field
from cms.imports.models import private_storage

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


class ExactEncoder(DjangoJSONEncoder):
    """JSON encoder that keeps microseconds.

    Django's encoder truncates datetimes to milliseconds, so a restored value would differ from the original.
    """

    def default(self, value: object) -> object:
        return value.isoformat() if isinstance(value, datetime) else super().default(value)


class DeletedRecord(models.Model):
    """A record in the trash: a serialised copy of its row and of the rows deleted in cascade."""

    content_type = models.ForeignKey(ContentType, models.CASCADE, related_name="+", verbose_name="nature")
    object_id = models.CharField("identifiant", max_length=40)
    title = models.CharField("nom", max_length=300)
    #: The deleted rows in `dumpdata` format: [{"model", "pk", "fields"}].
    rows = models.JSONField("contenu", encoder=ExactEncoder)
    #: The foreign keys of other rows that the deletion set to NULL: [[model label, field, [[pk, old
    #: value]]]].
    nulled_foreign_keys = models.JSONField("liens retirés", default=list)
    #: The objects that referenced the record, from Wagtail's reference index: [[content type id, pk]].
    referrers = models.JSONField("utilisé par", default=list)
    #: For a page, the primary keys of its ancestors, nearest first.
    ancestor_ids = models.JSONField("pages parentes", default=list)
    deleted_at = models.DateTimeField("supprimé le", auto_now_add=True)
    deleted_by = account_field("supprimé par")

    wagtail_reference_index_ignore = True

    class Meta:
        verbose_name = "élément supprimé"
        verbose_name_plural = "corbeille"
        ordering = ["-deleted_at", "-id"]
        default_permissions = ("view", "delete")

    def __str__(self) -> str:
        return self.title


class DeletedFile(models.Model):
    """A copy of a file that belonged to a row in the trash. The original is deleted with the row."""

    record = models.ForeignKey(DeletedRecord, models.CASCADE, related_name="files", verbose_name="élément")
    #: `model`, `key` and `field` identify the row and its file field, e.g. "wagtailimages.image", "12",
    #: "file".
    model = models.CharField("table", max_length=100)
    key = models.CharField("ligne", max_length=40)
    field = models.CharField("colonne", max_length=60)
    name = models.CharField("nom du fichier", max_length=255)
    file = models.FileField("copie", upload_to="trash/", storage=private_storage, max_length=255)

    class Meta:
        verbose_name = "fichier conservé"
        verbose_name_plural = "fichiers conservés"
        ordering = ["id"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.name


class SavedListQuerySet(models.QuerySet["SavedList"]):
    def visible_to(self, user: User) -> Self:
        """Filter to the lists of the team and the user's own."""
        return self.filter(models.Q(user=None) | models.Q(user=user))


class SavedList(models.Model):
    """A name for the question, search, filters, order and columns of a list. Its rows are never stored."""

    #: The only user who sees it. A list of the team has none.
    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.CASCADE, null=True, related_name="+", verbose_name="compte"
    )
    #: The URL namespace of the list's viewset.
    list_name = models.CharField("liste", max_length=100)
    name = models.CharField("nom", max_length=120)
    #: The query string as {name: [values]}. It is decoded so that an erasure finds a name that was searched.
    parameters = models.JSONField("critères")
    changed_by = account_field("modifiée par")
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    objects = SavedListQuerySet.as_manager()

    wagtail_reference_index_ignore = True

    class Meta:
        verbose_name = "liste enregistrée"
        verbose_name_plural = "listes enregistrées"
        ordering = ["name"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["user", "list_name", "name"], name="unique_saved_view_name"),
            models.UniqueConstraint(
                fields=["list_name", "name"], condition=models.Q(user=None), name="unique_team_list_name"
            ),
        ]

    def __str__(self) -> str:
        return self.name

    def get_backoffice_url(self) -> str:
        return reverse(f"{self.list_name}:index", query=self.parameters)


class ListActionRun(models.Model):
    """One confirmed action on the rows of a list. Only its author reads it, and it is kept for a few days."""

    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.CASCADE, related_name="+", verbose_name="compte"
    )
    #: The hash of the confirmation, so that a second click starts nothing.
    token = models.CharField("jeton", max_length=64, unique=True)
    #: The URL namespace of the list's viewset.
    list_name = models.CharField("liste", max_length=100)
    #: The list's query string and the posted form, each as {name: [values]}.
    parameters = models.JSONField("critères")
    form_data = models.JSONField("formulaire", default=dict)
    #: The slug of the registered action. A transition and « Écrire » have none: they do their own work.
    slug = models.CharField("code", max_length=100, blank=True)
    label = models.CharField("action", max_length=200)
    created_at = models.DateTimeField("lancée le", auto_now_add=True)
    finished_at = models.DateTimeField("terminée le", null=True)
    #: Why it ended before its last line.
    error = models.TextField("erreur", blank=True)
    file = models.FileField("fichier", upload_to="list-actions/", storage=private_storage, blank=True)
    file_name = models.CharField("nom du fichier", max_length=255, blank=True)
    #: All the permissions with which the file was made. Its columns depend on them.
    file_permissions = models.JSONField("droits du fichier", default=list)

    wagtail_reference_index_ignore = True

    class Meta:
        verbose_name = "action sur une liste"
        verbose_name_plural = "actions sur une liste"
        default_permissions = ()

    def __str__(self) -> str:
        return self.label

    @property
    def status_label(self) -> str:
        if self.finished_at is None:
            return "En cours"
        return "Interrompue" if self.error else "Terminée"

    def get_backoffice_url(self) -> str:
        return reverse("list_action_run", args=[self.pk])

    def get_list_url(self) -> str:
        return reverse(f"{self.list_name}:index", query=self.parameters)


class ListActionLineQuerySet(models.QuerySet["ListActionLine"]):
    def done_for(self, model: type[models.Model]) -> Self:
        """Filter to the lines that were acted on, and that name a record of this model."""
        content_type = ContentType.objects.get_for_model(model)
        return self.filter(state=ListActionLine.State.DONE, content_type=content_type)


class ListActionLine(models.Model):
    """What a run does, or did, to one record. The lines are in the order of the list."""

    class State(models.IntegerChoices):
        """The states, in the order of a report."""

        LEFT_OUT = 1, "Écartée"
        PENDING = 2, "À faire"
        DONE = 3, "Faite"

    run = models.ForeignKey(ListActionRun, models.CASCADE, related_name="lines", verbose_name="action")
    #: The record that the line names. It may have been deleted since, even by the action.
    content_type = models.ForeignKey(ContentType, models.CASCADE, related_name="+", verbose_name="nature")
    object_id = models.CharField("identifiant", max_length=40)
    name = models.TextField("nom")
    #: What a registered action receives.
    key = models.BigIntegerField("clé", null=True)
    state = models.PositiveSmallIntegerField("statut", choices=State, default=State.PENDING)
    message = models.TextField("remarque", blank=True)

    objects = ListActionLineQuerySet.as_manager()

    wagtail_reference_index_ignore = True

    class Meta:
        verbose_name = "ligne d’une action"
        verbose_name_plural = "lignes d’une action"
        ordering = ["id"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.name
