"""What the records of people hold, and how long it is kept."""

from association.people.models import InterestDeclaration, InterestLink, Person, RppsEntry
from cms.privacy.handling import Erasure, declare_table, declare_without_people, until
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention

TAKING_PART = {
    "why": "Savoir qui participe au réseau, et écrire aux bonnes personnes",
    "kept": "Le temps de la participation au réseau, puis trois ans",
}
DECLARED = {
    "why": "Garantir l’indépendance des avis du réseau (prévention des conflits d’intérêts)",
    "kept": "Dix ans après la fin de validité",
    "erasure": Erasure.KEEP,
    "reason": "Les déclarations d’intérêts sont gardées dix ans, sans votre nom : elles montrent que les "
    "avis du réseau ont été rendus en toute indépendance.",
    "confidential": True,
}
SAID_OF_PERSON = ("title", "last_name", "first_name", "gender", "rpps", "professions", "specialties",
                  "palliative_care", "phone", "notes", "source", "profile_confirmed_on", "gone_on",
                  "gone_because", "created_at", "updated_at")  # fmt: skip


def erase_people(rows, subject):
    """Delete the record, or empty it of all that identifies where kept rows refer to it."""
    for person in rows:
        if is_referred_to(person):
            empty(person)
        else:
            person.delete()


def is_referred_to(person):
    """Whether rows of other tables still refer to the person."""
    return any(
        relation.related_model._base_manager.filter(**{relation.field.name: person}).exists()
        for relation in Person._meta.related_objects
    )


def empty(person):
    person.last_name, person.first_name = f"{Person.ERASED} n° {person.pk}", ""
    person.title = person.gender = person.phone = person.notes = ""
    person.rpps = person.user = person.profile_confirmed_on = person.ended_rows = None
    person.palliative_care, person.source = False, Person.ERASED
    person.save()
    person.professions.clear()
    person.specialties.clear()


def declarations_of(subject):
    """Theirs; of those, whoever reads by themselves is given what Mon espace shows them."""
    rows = InterestDeclaration.objects.filter(person=subject.person_id or 0)
    return rows.open_to(subject.emails, subject.user_id) if subject.signed_in else rows


def left_empty(cutoff):
    """Emptied records nothing refers to any more."""
    return Person.objects.filter(
        source=Person.ERASED,
        updated_at__lt=cutoff,
        **{one.name: None for one in Person._meta.related_objects},
    )


declare_table(
    "people.Person",
    "Fiche : nom, genre s’il est noté, n° RPPS, professions, téléphone, notes de l’équipe",
    **TAKING_PART,
    erasure=Erasure.ANONYMISE,
    reason="La fiche est supprimée ; si des lignes conservées s’y rattachent, elle est vidée de tout ce qui "
    "l’identifie.",
    person=("pk",),
    describe={Person._meta.get_field(name).verbose_name: name for name in SAID_OF_PERSON},
    hidden=("ended_rows",),
    erase=erase_people,
    last=True,
)
declare_table(
    "people.PersonEmail",
    "Adresses e-mail professionnelles",
    **TAKING_PART,
    erasure=Erasure.DELETE,
    person=("person",),
)
declare_table(
    "people.Affiliation",
    "Lieux d’exercice, fonctions et dates",
    **TAKING_PART,
    erasure=Erasure.DELETE,
    person=("person",),
    tie=until("end_on"),
)
declare_table(
    "people.Consent",
    "Réponses à vos demandes de consentement",
    why="Prouver ce qui a été accepté, et quand",
    kept=TAKING_PART["kept"],
    erasure=Erasure.DELETE,
    person=("person",),
)
declare_table(
    "people.PublicProfile",
    "Fiche publiée sur le site, ligne par ligne",
    why="Figurer dans l’annuaire public, si vous l’avez choisi",
    kept="Jusqu’à ce que vous la retiriez",
    erasure=Erasure.DELETE,
    person=("person",),
)
declare_table(
    "people.InterestDeclaration",
    "Déclarations d’intérêts",
    **DECLARED
    | {"kept": f"{DECLARED['kept']}. Ce qui fut déclaré sous une autre adresse se demande au réseau"},
    person=("person",),
    hidden=("known_at", "nothing_to_declare"),
    erase=lambda rows, subject: rows.update(known_at=""),
    tie=until("declared_on"),
)
declare_table(
    "people.InterestLink",
    "Liens d’intérêts déclarés",
    **DECLARED,
    person=("declaration__person",),
    rows=lambda subject: InterestLink.objects.filter(declaration__in=declarations_of(subject)),
)
declare_table(
    "people.InterestReading",
    "Consultations de déclarations d’intérêts",
    **DECLARED,
    person=("declaration__person",),
    account=("reader",),
    # Who read a declaration is told to whoever made it: that is its purpose.
    describe={"Déclaration": "declaration", "Lue par": "reader", "Raison": "reason", "Le": "at"},
    erase=lambda rows, subject: Mentions(subject).blank(rows, "reason"),
)
declare_table(
    "people.RppsEntry",
    "Ligne du répertoire public RPPS portant votre numéro",
    why="Préremplir une fiche sans faute de frappe",
    kept="Six mois après la date du fichier",
    erasure=Erasure.DELETE,
    reason="Le répertoire est public : un prochain chargement peut ramener la ligne, sans lien avec aucune "
    "fiche.",
    rows=lambda subject: RppsEntry.objects.filter(number=subject.rpps or "-"),
    hidden=("search_text",),
)
declare_without_people(
    "people",
    RppsLoad="the progress of a reading, and who of the staff asked; the file itself goes",
    Profession="a vocabulary",
    Specialty="a vocabulary",
    ConsentText="the words people agree to, not their answers",
)

# In this order of codes, the purge frees a record the same night as its last declaration.
declare_retention(
    "people.interest_declarations",
    "Déclarations d’intérêts",
    months=120,
    least=60,
    basis="Dix ans après la fin de validité : prescription et contrôle de l’indépendance",
    due=lambda cutoff: InterestDeclaration.objects.filter(valid_until__lt=cutoff.date()),
)
declare_retention(
    "people.rpps_entries",
    "Lignes du répertoire RPPS",
    months=6,
    basis="Un répertoire ancien induit en erreur ; il sert à préremplir, pas à écrire",
    due=lambda cutoff: RppsEntry.objects.filter(file_date__lt=cutoff.date()),
)
declare_retention(
    "people.records_emptied",
    "Fiches vidées auxquelles plus rien ne se rattache",
    months=1,
    basis="RGPD, art. 5.1.e : plus rien ne justifie de garder la ligne",
    due=left_empty,
)
