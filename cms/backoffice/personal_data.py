"""Personal data declarations for the audit log, imports, issued documents, the trash and task results."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import datetime

from django.contrib.contenttypes.models import ContentType
from django.db.models import Model, Q, QuerySet
from django.tasks import TaskResultStatus
from django_tasks_db.models import DBTaskResult

from cms.backoffice.log_formatting import describe_action
from cms.backoffice.soft_deletion import connect_file_cleanup
from cms.core.errors import BusinessRuleError
from cms.core.models import ANONYMOUS_LABEL, AuditEntry
from cms.documents.models import IssuedDocument
from cms.imports.formats import all_formats, find_format
from cms.imports.models import ImportBatch, ImportEffect, ImportRow
from cms.imports.reading import has_row
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import (
    Erasure,
    TablePolicy,
    declare_no_personal_data,
    declare_table,
    get_table_policies,
)

Status = ImportBatch.Status
IN_PROGRESS_STATUSES = (Status.UPLOADED, Status.ANALYSING, Status.UNDOING)
ERASED_FILE_LABEL = "Fichier effacé"
IMPORT_RETENTION_LABEL = "Douze mois après le dépôt du fichier"
ERASED_BEFORE_IMPORT_MESSAGE = "Ce fichier a été effacé avant d’être importé : déposez-le de nouveau."
IMPORT_ROW_FIELDS = {
    "Contenu": "raw", "Valeurs lues": "values", "Changements": "changes", "Remarques": "messages",
    "Titre": "title", "Clés": "keys",
}  # fmt: skip
FINISHED_TASK_STATUSES = (TaskResultStatus.SUCCESSFUL, TaskResultStatus.FAILED)


def find_audit_entries(subject: Subject) -> QuerySet[AuditEntry]:
    """Return the audit entries about the person's own rows, and those whose values or label mention them."""
    logged_type_ids = set(AuditEntry.objects.order_by().values_list("content_type", flat=True).distinct())
    about_own_rows = Q(pk__in=[])
    # The history of a record is not the person's own if they only wrote the record or it only holds their
    # e-mail address. Nor is it if they are shown only some of its columns, because the history holds the
    # others too.
    owner = (
        subject if subject.include_mentions else Subject(person_id=subject.person_id, include_mentions=False)
    )
    for handling, content_type in get_personal_data_tables():
        sees_whole_row = subject.include_mentions or "pk" in handling.person or not handling.export_columns
        if content_type.pk in logged_type_ids and handling.erasure != Erasure.KEEP and sees_whole_row:
            keys = [str(pk) for pk in handling.get_rows(owner).values_list("pk", flat=True)]
            keys += map(str, get_merged_person_pks(handling.model_class, subject))
            about_own_rows |= Q(content_type=content_type, object_id__in=keys)
    if subject.person_id and subject.include_mentions and not subject.is_self_service:
        # The label of an entry about an office that they hold contains their name, even if the name is
        # unverified.
        about_own_rows |= Q(data__person=subject.person_id)
    mentioning = Mentions(subject).rows(AuditEntry.objects.all(), "values", "label")
    not_erased = AuditEntry.objects.exclude(label=ANONYMOUS_LABEL, values__isnull=True)
    if subject.is_self_service:  # An import may have been undone because it wrote someone else's data.
        undone_batch_ids = list(ImportBatch.objects.filter(status=Status.UNDONE).values_list("pk", flat=True))
        not_erased = not_erased.exclude(
            pk__in=AuditEntry.objects.filter(data__import__in=undone_batch_ids).values("pk")
        )
    return not_erased.filter(about_own_rows | Q(pk__in=mentioning.values("pk")))


def get_merged_person_pks(model: type[Model], subject: Subject) -> list[int]:
    """Return the primary keys of the Person records that were merged into the subject's record.

    The list is empty for any other model, and when the person is viewing their own data.
    """
    if model._meta.model_name != "person" or not subject.person_id or subject.is_self_service:
        return []
    return subject.merged_person_pks


def get_personal_data_tables() -> list[tuple[TablePolicy, ContentType]]:
    """Return the declaration and content type of every table with personal data, except the audit log."""
    others = [handling for handling in get_table_policies() if handling.model_class is not AuditEntry]
    # The table of a many-to-many field has no content type, and no history of its own.
    others = [handling for handling in others if not handling.model_class._meta.auto_created]
    content_types = ContentType.objects.get_for_models(*(handling.model_class for handling in others))
    return [(handling, content_types[handling.model_class]) for handling in others]


def find_expired_audit_entries(cutoff: datetime) -> QuerySet[AuditEntry]:
    """Return the entries older than the cutoff that still hold values, or the label of a personal record."""
    personal_type_ids = [content_type.pk for _, content_type in get_personal_data_tables()]
    old = AuditEntry.objects.filter(timestamp__lt=cutoff)
    return old.filter(
        Q(values__isnull=False) | (Q(content_type__in=personal_type_ids) & ~Q(label=ANONYMOUS_LABEL))
    )


def find_import_rows(subject: Subject) -> QuerySet[ImportRow]:
    """Return the import rows that target one of the person's records, or that mention the person.

    A mention is an identifier, an e-mail address, or both the first name and the last name.
    """
    columns = ("raw", "values", "changes", "messages", "title", "keys")
    condition = Q(
        pk__in=Mentions(subject).rows(ImportRow.objects.all(), *columns, match_split_names=True).values("pk")
    )
    handling_by_model = {
        handling.model_class: handling for handling in get_table_policies() if handling.person
    }
    for import_format in all_formats():
        if handling := handling_by_model.get(import_format.model):
            keys = import_format.model._default_manager.filter(handling.get_subject_filter(subject)).values(
                "pk"
            )
            about = Q(object_id__in=keys) | Q(
                object_id__in=get_merged_person_pks(import_format.model, subject)
            )
            creating_rows = ImportEffect.objects.filter(about).values("row")  # Rows that created a record.
            condition |= Q(batch__format=import_format.name) & (about | Q(pk__in=creating_rows)) & ~Q(raw={})
    return ImportRow.objects.filter(condition)


def erase_import_rows(rows: QuerySet[ImportRow], subject: Subject) -> None:
    """Erase the content of import rows, but keep the rows and their outcome."""
    rows.update(raw={}, values={}, changes={}, messages=[], title="", keys=[])


def find_import_batches(subject: Subject) -> QuerySet[ImportBatch]:
    """Return the analysed imports that mention the person in a row, in the file or in their metadata.

    Files are not scanned when the person is viewing their own data.
    """
    mentions = Mentions(subject)
    analysed = ImportBatch.objects.exclude(status__in=IN_PROGRESS_STATUSES)
    mentioning = mentions.rows(analysed, "file_name", "notes", "error", "headings", "options")
    condition = Q(pk__in=find_import_rows(subject).values("batch")) | Q(pk__in=mentioning.values("pk"))
    if not subject.is_self_service:
        files_to_scan = analysed.exclude(file="").exclude(condition)
        condition |= Q(pk__in=[batch.pk for batch in files_to_scan if file_may_mention(batch, mentions)])
    return analysed.filter(condition)


def file_may_mention(batch: ImportBatch, mentions: Mentions) -> bool:
    """Return whether the uploaded file mentions the person. An unreadable file is assumed to."""
    import_format = find_format(batch.format)
    if import_format and import_format.is_streamed:  # This is a national register of up to 200 MB.
        return False
    try:
        with batch.file.open("rb") as file:
            return has_row(file.read(), lambda cells: mentions.occurs_in(cells, match_split_names=True))
    except BusinessRuleError, OSError:
        return True


def erase_import_files(rows: Collection[ImportBatch], subject: Subject | None = None) -> int:
    """Delete the files of import batches, erase what the batches quote from them, and return the batch count.

    A batch that was still waiting to be imported is abandoned, because its file can no longer be read.
    """
    for batch in rows:
        if batch.file:
            batch.file.delete(save=False)
        batch.file_name = f"{ERASED_FILE_LABEL} (import n° {batch.pk})"
        batch.notes = []
        batch.headings = []
        batch.options = {}
        batch.error = ""
        if batch.status in (Status.MAPPING, Status.READY):
            batch.status = Status.ABANDONED
            batch.error = ERASED_BEFORE_IMPORT_MESSAGE
        batch.save()
    return len(rows)


def find_expired_batches(cutoff: datetime) -> QuerySet[ImportBatch]:
    """Return the idle imports older than the cutoff that still have their file, file name or rows.

    Those of a removed format expire at once: nobody can read their rows, and an erasure could miss some.
    """
    is_removed = ~Q(format__in=[import_format.name for import_format in all_formats()])
    idle = ImportBatch.objects.exclude(status__in=IN_PROGRESS_STATUSES)
    expired = idle.filter(Q(created_at__lt=cutoff) | is_removed)
    return expired.filter(
        ~Q(file_name__startswith=ERASED_FILE_LABEL) | ~Q(file="") | Q(rows__isnull=False)
    ).distinct()


def purge_batches(rows: Iterable[ImportBatch]) -> int:
    """Delete the rows and files of import batches, and return the number of batches."""
    batches = list(rows)
    ImportRow.objects.filter(batch__in=[batch.pk for batch in batches]).delete()
    return erase_import_files(batches)


def find_task_results(subject: Subject) -> QuerySet[DBTaskResult]:
    """Return the finished tasks whose traceback, return value or arguments mention the person."""
    finished = DBTaskResult.objects.filter(status__in=FINISHED_TASK_STATUSES)
    return Mentions(subject).rows(finished, "traceback", "return_value", "args_kwargs")


declare_table(
    "core.AuditEntry",
    "Historique des modifications : anciennes et nouvelles valeurs, nom de la fiche",
    purpose="Retrouver qui a changé quoi, et corriger une erreur",
    retention="Douze mois pour les valeurs ; aussi longtemps que la fiche pour l’auteur, la date et le champ",
    erasure=Erasure.ANONYMISE,
    rows=find_audit_entries,
    export_columns={
        "Date": "timestamp",
        "Fiche": "label",
        "Action": describe_action,
        "Champs": lambda entry: (entry.data or {}).get("fields", []),
        "Valeurs": lambda entry: entry.values or {},
    },
    erase=lambda rows, subject: rows.erase_values(),
    is_history=True,
)
declare_table(
    "imports.ImportRow",
    "Lignes de fichiers importés qui citent la personne",
    purpose="Relire un import avant de le confirmer, et pouvoir l’annuler",
    retention=IMPORT_RETENTION_LABEL,
    erasure=Erasure.ANONYMISE,
    rows=find_import_rows,
    # The content is disclosed only on request: a row may be someone else's under a mistyped reference, and
    # its file may have columns about other people.
    export_columns={"Déposée le": "batch__created_at", **IMPORT_ROW_FIELDS},
    reviewed_columns=tuple(IMPORT_ROW_FIELDS),
    erase=erase_import_rows,
)
declare_table(
    "imports.ImportEffect",
    "Valeurs remplacées par un import",
    purpose="Pouvoir annuler un import",
    retention=IMPORT_RETENTION_LABEL,
    erasure=Erasure.DELETE,
    follows="row",
    export_columns={"Enregistré le": "written_at", "Avant": "before", "Ajouté": "undo_data"},
    reviewed_columns=("Avant", "Ajouté"),
)
declare_table(
    "imports.ImportBatch",
    "Fichiers importés dont une ligne cite la personne",
    purpose="Savoir d’où vient une donnée",
    retention=IMPORT_RETENTION_LABEL,
    erasure=Erasure.ANONYMISE,
    reason="Le fichier est supprimé ; le bilan chiffré de l’import reste.",
    rows=find_import_batches,
    export_columns={
        "Fichier": "file_name",
        "Déposé le": "created_at",
        "Remarques": "notes",
        "Colonnes": "headings",
        "Choix": "options",
        "Erreur": "error",
    },
    reviewed_columns=("Fichier", "Remarques", "Colonnes", "Choix", "Erreur"),
    erase=erase_import_files,
)
declare_table(
    "backoffice.DeletedRecord",
    "Éléments de la corbeille qui citent la personne",
    purpose="Restaurer un élément supprimé",
    retention="Trente jours",
    erasure=Erasure.DELETE,
    texts=("title", "rows"),
    export_columns={"Supprimé le": "deleted_at", "Élément": "title"},
    is_history=True,
)
declare_no_personal_data("backoffice", DeletedFile="goes with its deleted record, whose rows say its name")
declare_no_personal_data("jobs", LastResult="one error for each operation, with e-mail addresses masked")
declare_table(
    "backoffice.SavedList",
    "Listes enregistrées par la personne, ou qui la citent",
    purpose="Retrouver une liste avec ses filtres et ses colonnes",
    retention="Aussi longtemps que le compte",
    erasure=Erasure.DELETE,
    account=("user",),
    texts=("name", "parameters"),
    export_columns={"Nom de la liste": "name"},
)
declare_table(
    "imports.ImportAnswer",
    "Réponses mémorisées pour les prochains imports, si elles citent la personne",
    purpose="Ne pas poser deux fois la même question",
    retention="Aussi longtemps que des fichiers sont importés",
    erasure=Erasure.DELETE,
    texts=("question", "answer"),
)
declare_table(
    "django_tasks_database.DBTaskResult",
    "Comptes rendus de tâches de fond, s’ils citent la personne",
    purpose="Comprendre pourquoi une tâche a échoué",
    retention="Un mois",
    erasure=Erasure.DELETE,
    rows=find_task_results,
    export_columns={
        "Terminée le": "finished_at",
        "Arguments": "args_kwargs",
        "Résultat": "return_value",
        "Erreur": "traceback",
    },
)
declare_retention(
    "backoffice.audit_values",
    "Valeurs de l’historique des modifications",
    months=12,
    minimum=6,
    basis="Délibération CNIL n° 2021-122 : journaux, six à douze mois",
    find_expired=find_expired_audit_entries,
    purge=lambda rows: rows.erase_values(),
)
declare_retention(
    "backoffice.imports",
    "Fichiers importés et leurs lignes",
    months=12,
    basis="Durée nécessaire pour vérifier un import et l’annuler",
    find_expired=find_expired_batches,
    purge=purge_batches,
)
declare_retention(
    "jobs.task_results",
    "Comptes rendus des tâches de fond",
    months=1,
    basis="Durée utile à la recherche d’une panne",
    find_expired=lambda cutoff: DBTaskResult.objects.filter(
        status__in=FINISHED_TASK_STATUSES, finished_at__lt=cutoff
    ),
)

declare_table(
    "documents.IssuedDocument",
    "Documents émis dont la correction cite la personne",
    purpose="Conserver chaque document tel qu’il a été remis",
    retention="Aussi longtemps que la facture, la séance ou la formation qu’il concerne",
    erasure=Erasure.KEEP,
    reason="Un document remis à un tiers fait preuve : il ne peut plus être modifié.",
    texts=("reason",),
    export_columns={"Document": str, "Motif": "reason"},
    hidden=("key", "data_hash"),
)
connect_file_cleanup(IssuedDocument)
