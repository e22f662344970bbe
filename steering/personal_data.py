"""The personal data in the steering tables. It concerns professionals and staff, never patients."""

from django.db.models import Q

from cms.backoffice.soft_deletion import connect_file_cleanup
from cms.privacy.table_policies import Erasure, active_until, declare_no_personal_data, declare_table
from steering.models import Attachment

connect_file_cleanup(Attachment)

ARCHIVE_RETENTION_POLICY = {
    "purpose": "Suivre les conventions et les projets du réseau",
    "retention": "Sans limite : archives de l’association",
    "erasure": Erasure.ANONYMISE,
}

declare_table(
    "steering.Agreement",
    "Conventions et nominations où la personne figure, ou qu’elle suit",
    **ARCHIVE_RETENTION_POLICY,
    person=("person",),
    account=("owner",),
    texts=("title", "other_parties", "purpose", "procedure", "decided_by"),
    export_columns={"Intitulé": "title", "À partir du": "start_on", "Jusqu’au": "last_on"},
    active_filter=lambda cutoff: active_until("last_on")(cutoff) | Q(renews_tacitly=True, not_renewed=False),
)
declare_table(
    "steering.Project",
    "Projets que la personne mène, ou qui la citent",
    **ARCHIVE_RETENTION_POLICY,
    person=("lead",),
    texts=("title", "summary", "method", "evaluator", "results"),
    anonymous_values={"lead": None},
    export_columns={"Intitulé": "title", "Objet": "summary"},
    active_filter=active_until("steps__done_on"),
)
declare_table(
    "steering.Step",
    "Étapes de projets confiées à la personne, ou qui la citent",
    **ARCHIVE_RETENTION_POLICY,
    person=("responsible",),
    texts=("title", "outcome"),
    anonymous_values={"responsible": None},
    active_filter=active_until("done_on"),
    export_columns={
        "Projet": "project__title",
        "Intitulé": "title",
        "Échéance": "due_on",
        "Résultat": "outcome",
    },
)
declare_table(
    "steering.Partner",
    "Rôles de partenaires qui citent la personne",
    **ARCHIVE_RETENTION_POLICY,
    texts=("contribution",),
    export_columns={"Projet": "project__title", "Rôle": "contribution"},
)
declare_table(
    "steering.Attachment",
    "Documents dont le titre cite la personne",
    **ARCHIVE_RETENTION_POLICY,
    texts=("title",),
    export_columns={"Titre": "title", "Ajouté le": "added_on"},
)
declare_table(
    "steering.Acknowledgement",
    "Textes que la personne a dû lire",
    purpose="Prouver que les procédures sont connues des personnes concernées",
    retention="Aussi longtemps que la fiche ou le compte de la personne",
    erasure=Erasure.DELETE,
    person=("person",),
    account=("account",),
    export_columns={"Demandé le": "asked_on", "Lu le": "answered_at"},
)
declare_no_personal_data(
    "steering",
    Call="a call, amounts and dates; only names who in the staff follows it",
    PublicationSchedule="a schedule; only names the staff member who owns it",
    WatchItem="what others published",
)
