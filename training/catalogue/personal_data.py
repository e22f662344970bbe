"""The personal data declarations of the catalogue: trainers, training needs and course contacts."""

from django.db.models import Q, QuerySet

from cms.backoffice.soft_deletion import connect_file_cleanup
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table
from cms.site.pages.models import FileUse
from training.catalogue.models import SessionMaterial, Trainer


def erase_trainers(trainers: QuerySet[Trainer], subject: Subject) -> None:
    """Empty the trainers' records, and delete their portraits unless something else shows them."""
    for trainer in trainers.select_related("portrait"):
        portrait = trainer.portrait
        trainer.qualifications = ""
        trainer.presentation = ""
        trainer.portrait = None
        trainer.in_use = False
        trainer.save()
        if portrait and not FileUse.objects.filter(image=portrait).exists():
            portrait.delete()


declare_table(
    "catalogue.Trainer",
    "Titres, présentation et portrait d’un intervenant",
    purpose="Proposer des formations et présenter leurs intervenants",
    retention=(
        "Tant que la personne enseigne. Son nom reste sur les programmes publiés avec un dossier de "
        "financement signé"
    ),
    erasure=Erasure.ANONYMISE,
    person=("person",),
    active_filter=lambda cutoff: Q(in_use=True),
    erase=erase_trainers,
)
declare_table(
    "catalogue.ProgrammeItem",
    "Lignes d’un programme qui citent la personne",
    purpose="Proposer des formations et présenter leurs intervenants",
    retention="Aussi longtemps que la formation",
    erasure=Erasure.ANONYMISE,
    texts=("title", "speakers"),
)
declare_table(
    "catalogue.SessionMaterial",
    "Supports d’une session dont le titre cite la personne",
    purpose="Partager les supports d’une formation ou d’un événement",
    retention="Jusqu’à leur retrait par l’équipe",
    erasure=Erasure.ANONYMISE,
    texts=("title",),
)
connect_file_cleanup(SessionMaterial)
declare_table(
    "catalogue.TrainingNeed",
    "Besoins de formation exprimés",
    purpose="Préparer des formations qui répondent aux besoins",
    retention="Sans limite de durée ; anonymisation en cas d’effacement de la personne",
    erasure=Erasure.ANONYMISE,
    person=("person",),
    texts=("subject", "details", "answer", "search_text"),
    hidden=("search_text",),
    anonymous_values={"person": None},
)
declare_table(
    "catalogue.Course",
    "Contact d’une formation, qui cite la personne",
    purpose="Indiquer le contact pour les questions et les demandes d’aménagement",
    retention="Aussi longtemps que la formation",
    erasure=Erasure.ANONYMISE,
    texts=("accessibility_contact", "contact_email"),
    hidden=("search_text",),
)
declare_table(
    "catalogue.TrainingProvider",
    "Signataire des certificats d’un organisme de formation",
    purpose="Délivrer les certificats de réalisation",
    retention="Jusqu’au changement de signataire",
    erasure=Erasure.KEEP,
    reason="Un certificat doit porter le nom de son signataire.",
    texts=("signatory",),
)
declare_no_personal_data(
    "catalogue",
    CourseSession="where it is held, and how many people come",
    SessionSlot="hours and a place; its trainers are told by Trainer",
    TicketType="a price and a limit",
)
