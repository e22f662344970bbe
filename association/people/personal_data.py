"""The personal data declarations and retention periods for the tables of people."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from django.db.models import PROTECT, Exists, ManyToOneRel, Model, OuterRef, Q, QuerySet

from association.people.models import InterestDeclaration, InterestLink, Person
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, active_until, declare_no_personal_data, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


PARTICIPATION_POLICY = {
    "purpose": "Savoir qui participe au réseau, et écrire aux bonnes personnes",
    "retention": "Le temps de la participation au réseau, puis trois ans",
}
DECLARATION_POLICY = {
    "purpose": "Garantir l’indépendance des avis du réseau (prévention des conflits d’intérêts)",
    "retention": "Dix ans après la fin de validité",
    "erasure": Erasure.KEEP,
    "reason": "Les déclarations d’intérêts sont gardées dix ans, sans votre nom : elles montrent que les "
    "avis du réseau ont été rendus en toute indépendance.",
    "is_confidential": True,
}
EXPORTED_PERSON_FIELDS = ("title", "last_name", "first_name", "gender", "rpps", "professions", "specialties",
                  "palliative_care", "phone", "notes", "source", "profile_confirmed_on", "departed_on",
                  "departure_reason", "created_at", "updated_at", "last_used_at")  # fmt: skip


def erase_people(rows: QuerySet[Person], subject: Subject) -> None:
    """Delete each person, or anonymise the record if retained rows still refer to it."""
    for person in rows:
        if is_referenced(person):
            anonymise_person(person)
        else:
            person.delete()


def is_referenced(person: Person, ignored_model: type[Model] | None = None) -> bool:
    """Return whether rows of other tables still refer to the person."""
    return any(
        relation.related_model._base_manager.filter(**{relation.field.name: person}).exists()
        for relation in (*Person._meta.related_objects, *_get_hidden_protecting_relations())
        if relation.related_model is not ignored_model
    )


def _get_hidden_protecting_relations() -> list[ManyToOneRel]:
    """Return the foreign keys that forbid deleting a person, and have no reverse name."""
    relations = Person._meta.get_fields(include_hidden=True)
    return [
        relation
        for relation in relations
        if isinstance(relation, ManyToOneRel) and relation.hidden and relation.on_delete is PROTECT
    ]


def anonymise_person(person: Person) -> None:
    person.last_name = f"{Person.ERASED} n° {person.pk}"
    person.first_name = ""
    person.title = ""
    person.gender = ""
    person.phone = ""
    person.notes = ""
    person.rpps = None
    person.user = None
    person.profile_confirmed_on = None
    person.custom_values = {}
    person.palliative_care = False
    person.source = Person.ERASED
    person.save()
    person.professions.clear()
    person.specialties.clear()


def get_subject_declarations(subject: Subject) -> QuerySet[InterestDeclaration]:
    """Return the subject's declarations. A self-service export gets only those that Mon espace shows."""
    rows = InterestDeclaration.objects.filter(person=subject.person_id or 0)
    return rows.readable_by_declarant(subject.emails, subject.user_id) if subject.is_self_service else rows


def get_unreferenced_erased_people(cutoff: datetime) -> QuerySet[Person]:
    """Return the anonymised records, last changed before the cutoff, that nothing refers to any more."""
    return Person.objects.filter(
        *(
            ~Exists(relation.related_model._base_manager.filter(**{relation.field.name: OuterRef("pk")}))
            for relation in _get_hidden_protecting_relations()
        ),
        source=Person.ERASED,
        updated_at__lt=cutoff,
        **{relation.name: None for relation in Person._meta.related_objects},
    )


declare_table(
    "people.Person",
    "Fiche : nom, genre s’il est noté, n° RPPS, professions, téléphone, notes de l’équipe",
    **PARTICIPATION_POLICY,
    erasure=Erasure.ANONYMISE,
    reason="La fiche est supprimée ; si des données à conserver y sont rattachées, elle est anonymisée.",
    person=("pk",),
    export_columns={Person._meta.get_field(name).verbose_name: name for name in EXPORTED_PERSON_FIELDS}
    | {"Champs personnalisés": Person.format_custom_values},
    erase=erase_people,
    erase_last=True,
)
declare_table(
    "people.PersonEmail",
    "Adresses e-mail professionnelles",
    **PARTICIPATION_POLICY,
    erasure=Erasure.DELETE,
    person=("person",),
)
declare_table(
    "people.Affiliation",
    "Lieux d’exercice, fonctions et dates",
    **PARTICIPATION_POLICY,
    erasure=Erasure.DELETE,
    person=("person",),
    active_filter=active_until("end_on"),
)
declare_table(
    "people.Consent",
    "Réponses à vos demandes de consentement",
    purpose="Prouver ce qui a été accepté, et quand",
    retention=PARTICIPATION_POLICY["retention"],
    erasure=Erasure.DELETE,
    person=("person",),
)
declare_table(
    "people.PublicProfile",
    "Fiche publiée sur le site",
    purpose="Figurer dans l’annuaire public, si vous l’avez choisi",
    retention="Jusqu’à ce que vous la retiriez",
    erasure=Erasure.DELETE,
    person=("person",),
    active_filter=lambda cutoff: Q(published=True) | Q(updated_at__gt=cutoff),
)
declare_table(
    "people.InterestDeclaration",
    "Déclarations d’intérêts",
    **DECLARATION_POLICY
    | {
        "retention": (
            f"{DECLARATION_POLICY['retention']}. Pour les déclarations faites avec une autre "
            "adresse, contactez "
            "le réseau"
        )
    },
    person=("person",),
    hidden=("declarant_email_hash", "nothing_to_declare"),
    erase=lambda rows, subject: rows.update(declarant_email_hash=""),
    active_filter=active_until("declared_on"),
)
declare_table(
    "people.InterestLink",
    "Liens d’intérêts déclarés",
    **DECLARATION_POLICY,
    person=("declaration__person",),
    rows=lambda subject: InterestLink.objects.filter(declaration__in=get_subject_declarations(subject)),
)
declare_table(
    "people.DeclarationAccess",
    "Consultations de déclarations d’intérêts",
    **DECLARATION_POLICY,
    person=("declaration__person",),
    account=("reader",),
    # The author of a declaration is told who read it, which is the purpose of this table.
    export_columns={
        "Déclaration": "declaration",
        "Consultée par": "reader",
        "Motif": "reason",
        "Le": "accessed_at",
    },
    erase=lambda rows, subject: Mentions(subject).redact_rows(rows, "reason"),
)
declare_no_personal_data(
    "people",
    Profession="a vocabulary",
    Specialty="a vocabulary",
    ConsentText="the words people agree to, not their answers",
)

# The purge runs in order of code, so an anonymised record can be deleted on the same night as its last
# declaration.
declare_retention(
    "people.interest_declarations",
    "Déclarations d’intérêts",
    months=120,
    minimum=60,
    basis="Dix ans après la fin de validité : prescription et contrôle de l’indépendance",
    find_expired=lambda cutoff: InterestDeclaration.objects.filter(valid_until__lt=cutoff.date()),
)
declare_retention(
    "people.records_emptied",
    "Fiches anonymisées sans donnée rattachée",
    months=1,
    basis="RGPD, art. 5.1.e : la conservation n’est plus justifiée",
    find_expired=get_unreferenced_erased_people,
)
