"""Personal data held by the quality app, with its retention and erasure rules."""

from datetime import datetime

from django.db.models import Q
from django.utils import timezone

from cms.backoffice.soft_deletion import connect_file_cleanup
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table
from training.quality.models import AddedProof, Complaint, NeedsAnswer, TrainerDocument

declare_table(
    "quality.Complaint",
    "Réclamations sur les formations, et les réponses données",
    purpose="Répondre aux réclamations et améliorer les formations",
    retention="Cinq ans ; anonymisation en cas d’effacement de la personne",
    erasure=Erasure.ANONYMISE,
    person=("person",),
    texts=("subject", "details", "answer"),
    hidden=("answered_by",),
    anonymous_values={"person": None},
)
declare_table(
    "quality.Improvement",
    "Actions d’amélioration des formations, qui citent la personne",
    purpose="Suivre les actions d’amélioration et leurs résultats",
    retention="Sans limite de durée ; anonymisation en cas d’effacement de la personne",
    erasure=Erasure.ANONYMISE,
    account=("responsible",),
    texts=("action", "effect"),
    hidden=("reminded_due_on",),
    anonymous_values={"responsible": None},
)
declare_table(
    "quality.NeedsAnswer",
    "Réponses aux aménagements demandés pour une formation",
    purpose="Adapter l’accueil des participants",
    retention="Un mois après la session ; seule l’existence d’une réponse est conservée ensuite",
    erasure=Erasure.DELETE,
    person=("registration__person",),
    hidden=("answered_by",),
)
declare_table(
    "quality.AddedProof",
    "Preuves de la qualité des formations, qui citent la personne",
    purpose="Justifier de la démarche qualité lors d’un audit",
    retention="Tant que la preuve est valable",
    erasure=Erasure.ANONYMISE,
    texts=("title", "note"),
)
declare_table(
    "quality.TrainerDocument",
    "CV et diplômes des intervenants",
    purpose="Justifier des compétences des intervenants",
    retention="Aussi longtemps que la fiche de l’intervenant",
    erasure=Erasure.DELETE,
    person=("trainer__person",),
)
declare_table(
    "quality.PartnerOpinion",
    "Avis d’intervenants et d’employeurs sur une session",
    purpose="Améliorer les formations",
    retention="Aussi longtemps que la session ; anonymisation en cas d’effacement de la personne",
    erasure=Erasure.ANONYMISE,
    person=("person",),
    address=("address",),
    texts=("comment",),
    anonymous_values={"person": None, "address": ""},
)
connect_file_cleanup(TrainerDocument)
connect_file_cleanup(AddedProof)
declare_no_personal_data("quality", WelcomeDocument="rules and welcome documents, the same for everybody")


def session_ended_before(moment: datetime) -> Q:
    """Build the NeedsAnswer filter for sessions that ended before a time or, if undated, were cancelled."""
    session = "registration__session__"
    day = timezone.localdate(moment)
    undated = Q(**{f"{session}ends_at": None, f"{session}cancelled_on__lt": day})
    return Q(**{f"{session}ends_at__lt": moment}) | undated


declare_retention(
    "quality.needs",
    "Réponses aux demandes d’aménagement",
    days=30,
    basis="RGPD, art. 5-1 c et e : elles ne servent qu’à l’accueil",
    find_expired=lambda cutoff: NeedsAnswer.objects.filter(session_ended_before(cutoff)).exclude(
        request="", answer=""
    ),
    purge=lambda rows: rows.update(request="", answer=""),
)
declare_retention(
    "quality.complaints",
    "Réclamations sur les formations",
    months=60,
    basis="Code civil, art. 2224 : prescription de cinq ans",
    find_expired=lambda cutoff: Complaint.objects.filter(
        received_on__lt=cutoff, person__isnull=False
    ).exclude(answered_on__gte=cutoff),
    purge=lambda rows: rows.update(person=None),
)
