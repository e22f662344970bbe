"""Personal data declarations for the runs of list actions."""

from django.db.models import Q, QuerySet

from cms.backoffice.list_actions.registry import find_list_action
from cms.backoffice.list_actions.runs import stop_run
from cms.backoffice.models import ListActionLine, ListActionRun
from cms.backoffice.soft_deletion import connect_file_cleanup
from cms.privacy.mentions import Mentions
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import Erasure, declare_table

PURPOSE = "Rendre compte d’une action faite sur une liste à la personne qui l’a lancée"
RETENTION = "Sept jours"
STOPPED_MESSAGE = "Des données personnelles ont été effacées entre-temps. Relancez l’action."


def find_lines(subject: Subject) -> QuerySet[ListActionLine]:
    """Return the lines about the person's record, and those that mention the person."""
    lines = ListActionLine.objects.all()
    condition = Q(pk__in=Mentions(subject).rows(lines, "name", "message").values("pk"))
    if subject.person_id:
        keys = [str(key) for key in (subject.person_id, *subject.merged_person_pks)]
        condition |= Q(content_type__app_label="people", content_type__model="person", object_id__in=keys)
    return lines.filter(condition)


def erase_lines(lines: QuerySet[ListActionLine], subject: Subject) -> None:
    """Delete some lines, and the files that may cite the person, even those that are being made.

    A column of any file may cite them, such as an organisation's representative. The nightly purge reaches
    only people who hold nothing, so it spares the files in which they have no line.
    """
    runs = ListActionRun.objects.all()
    if subject.is_purge:
        runs = runs.filter(pk__in=lines.values("run"))
    for run in runs.filter(finished_at=None):
        action = find_list_action(run.list_name, run.slug)
        if action and action.makes_file():
            stop_run(run_id=run.pk, reason=STOPPED_MESSAGE)
    for run in runs.exclude(file=""):
        run.file = ""
        run.save(update_fields=["file"])
    lines.delete()


declare_table(
    "backoffice.ListActionRun",
    "Actions sur une liste lancées par la personne, ou qui la citent",
    purpose=PURPOSE,
    retention=RETENTION,
    erasure=Erasure.DELETE,
    account=("user",),
    texts=("parameters", "form_data", "error"),
    export_columns={"Action": "label", "Lancée le": "created_at"},
    is_history=True,
)
declare_table(
    "backoffice.ListActionLine",
    "Lignes du résultat d’une action sur une liste qui citent la personne",
    purpose=PURPOSE,
    retention=RETENTION,
    erasure=Erasure.DELETE,
    rows=find_lines,
    export_columns={"Action": "run__label", "Lancée le": "run__created_at", "Remarque": "message"},
    reviewed_columns=("Remarque",),
    erase=erase_lines,
    is_history=True,
)
connect_file_cleanup(ListActionRun)
