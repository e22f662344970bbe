"""The evidence that the site's records provide for each Qualiopi indicator, and the gaps in it.

Each indicator has a function without arguments that returns an Evidence. To find that of indicator 31, run
`git grep "@proves(31)"`.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial

from django.db.models import Count, Exists, Model, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils import timezone

from cms.core.french import format_count
from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.models import Course, CourseSession, CourseTrainer, Trainer, TrainingNeed
from training.quality.models import (
    Complaint,
    Improvement,
    NeedsAnswer,
    PartnerOpinion,
    TrainerDocument,
    WelcomeDocument,
)
from training.quality.results import results_by_course
from training.quality.services import get_unanswered_needs
from training.registration.models import Registration, SignUpTerms
from training.registration.rules.lifecycle import State

# The Evidence class and its helpers.

#: At most this many records are listed by name. The rest are only counted.
MAX_LISTED_RECORDS = 3


@dataclass
class Evidence:
    """The computed evidence for one indicator.

    Attributes:
        links: (label, URL) of each page that shows the evidence.
        gaps: (message, URL of the page that fixes it) for each gap.
        prompt: A prompt for the evidence that staff must add by hand, or an empty string.
    """

    links: list = field(default_factory=list)
    gaps: list = field(default_factory=list)
    prompt: str = ""


EVIDENCE_FUNCTIONS = {}


def evidence_for_indicator(number: int) -> Callable:
    """Register the decorated function as the source of the Evidence for an indicator."""

    def add(function):
        EVIDENCE_FUNCTIONS[number] = function
        return function

    return add


def get_published_network_courses() -> QuerySet[Course]:
    return Course.objects.training().filter(provider__is_network=True).online().order_by("search_text", "pk")


def get_courses_link() -> tuple[str, str]:
    return (
        f"Vos formations en ligne ({get_published_network_courses().count()})",
        f"{reverse('course:index')}?online=yes",
    )


def list_course_gaps(courses: QuerySet[Course], sentence: str, field_name: str) -> list[tuple[str, str]]:
    """Return one gap per course: its title and `sentence`, linked to a field of its edit form."""
    return list_gaps(
        courses,
        lambda course: f"« {course} » {sentence}",
        lambda course: f"{reverse('course:edit', args=[course.pk])}#id_{field_name}",
    )


def get_detail_url(record: Model) -> str:
    return record.get_backoffice_url()


def _count(records: QuerySet | Sequence) -> int:
    return records.count() if isinstance(records, QuerySet) else len(records)


def list_gaps(
    records: QuerySet | Sequence,
    get_message: Callable[..., str],
    get_url: Callable[..., str] = get_detail_url,
) -> list[tuple[str, str]]:
    """Return (message, URL) for the first few records. The last message says how many more there are."""
    gaps = [(get_message(record), get_url(record)) for record in records[:MAX_LISTED_RECORDS]]
    if len(gaps) == MAX_LISTED_RECORDS and (others := _count(records) - MAX_LISTED_RECORDS):
        label, url = gaps[-1]
        gaps[-1] = (f"{label}, et {format_count(others, 'autre')}", url)
    return gaps


# Criteria 5 and 6: staff development, monitoring of the field and subcontractors. The site records none of
# these.

MANUAL_EVIDENCE_PROMPTS = {
    22: "Ajoutez les formations et les entretiens professionnels de l’équipe cette année.",
    23: (
        "Ajoutez vos sources (newsletters, adhésions), un exemple récent et les changements qui en ont "
        "résulté."
    ),
    24: "Ajoutez votre veille sur les métiers de la cancérologie et les changements qui en ont résulté.",
    25: "Ajoutez une innovation pédagogique que vous avez étudiée et les suites données.",
    27: "Ajoutez les contrats de vos sous-traitants, ou indiquez que vous n’en avez pas.",
}
EVIDENCE_FUNCTIONS.update(
    {number: partial(Evidence, prompt=asked) for number, asked in MANUAL_EVIDENCE_PROMPTS.items()}
)


# Criteria 1, 2 and 5: course information and trainers.


@evidence_for_indicator(1)
def public_information() -> Evidence:
    courses = get_published_network_courses()
    catalogue = get_catalogue_url()
    links = [("Catalogue public", catalogue)] if catalogue else []
    gaps = list_course_gaps(
        courses.filter(evaluation=""), "n’indique pas les modalités d’évaluation des acquis", "evaluation"
    ) + list_course_gaps(
        courses.filter(teaching_methods=""), "n’indique pas ses méthodes pédagogiques", "teaching_methods"
    )
    if not courses.exists():
        gaps = [("Aucune de vos formations n’est en ligne", reverse("course:index"))]
    return Evidence(
        [*links, get_courses_link()],
        gaps,
        "Indiquez les délais d’accès et les financements possibles dans le catalogue, puis ajoutez la "
        "preuve ici.",
    )


@evidence_for_indicator(4)
def get_needs_evidence() -> Evidence:
    total = TrainingNeed.objects.count()
    waiting = TrainingNeed.objects.filter(state=TrainingNeed.State.NEW).count()
    index = reverse("trainingneed:index")
    if not total:
        return Evidence(gaps=[("Aucun besoin de formation n’est enregistré", index)])
    waiting_text = f"{waiting} besoins attendent" if waiting > 1 else "Un besoin attend"
    return Evidence(
        [(f"Besoins exprimés ({total})", index), ("Besoins et offre", reverse("training_adequacy"))],
        [(f"{waiting_text} une réponse", f"{index}?state=new")] if waiting else [],
    )


@evidence_for_indicator(5)
def get_objectives_evidence() -> Evidence:
    courses = get_published_network_courses()
    gaps = list_course_gaps(courses.filter(objectives=""), "n’a pas d’objectifs", "objectives")
    return Evidence([get_courses_link()] if courses.exists() else [], gaps)


@evidence_for_indicator(6)
def get_contents_evidence() -> Evidence:
    gaps = list_course_gaps(
        get_published_network_courses().filter(programme="", programme_items=None),
        "n’a pas de programme",
        "programme",
    )
    return Evidence([get_courses_link()] if get_published_network_courses().exists() else [], gaps)


@evidence_for_indicator(18)
def get_coordination_evidence() -> Evidence:
    leads = CourseTrainer.objects.filter(course=OuterRef("pk"), role=CourseTrainer.Role.LEAD)
    gaps = list_course_gaps(
        get_published_network_courses().exclude(Exists(leads)), "n’a pas de responsable scientifique", "team"
    )
    return Evidence([("Intervenants et formations", reverse("trainer:index"))], gaps)


@evidence_for_indicator(21)
def get_trainers_evidence() -> Evidence:
    teaching = (
        Trainer.objects.filter(courses__course__in=get_published_network_courses())
        .exclude(courses__role="reviewer")
        .distinct()
    )
    without_presentation = teaching.filter(presentation="", documents=None).select_related("person")
    without_documents = teaching.filter(documents=None).select_related("person")
    documents_link = (f"CV et diplômes ({TrainerDocument.objects.count()})", reverse("trainerdocument:index"))
    trainers_link = (f"Titres et qualités des intervenants ({teaching.count()})", reverse("trainer:index"))
    presentation_gaps = list_gaps(
        without_presentation,
        lambda trainer: f"{trainer} : expérience et qualités pédagogiques non renseignées",
        lambda trainer: f"{reverse('trainer:edit', args=[trainer.pk])}#id_presentation",
    )
    document_gaps = list_gaps(
        without_documents,
        lambda trainer: f"{trainer} : ni CV ni diplôme",
        lambda trainer: reverse("trainerdocument:add", query={"intervenant": trainer.pk}),
    )
    return Evidence([trainers_link, documents_link], presentation_gaps + document_gaps)


# Criterion 7: feedback, complaints and improvements.


@evidence_for_indicator(30)
def get_feedback_evidence() -> Evidence:
    """Count the feedback from participants' questionnaires, and from trainers and employers."""
    partner_count = PartnerOpinion.objects.exclude(answered_at=None).count()
    partners = (
        f"Avis des intervenants et des employeurs ({partner_count})",
        reverse("training_partner_opinions"),
    )
    participant_count = sum(results.number for results in results_by_course().values())
    participants = (f"Avis des participants ({participant_count})", reverse("training_results"))
    gaps = [] if participant_count else [get_results_link("Aucun avis de participant n’est encore recueilli")]
    return Evidence([participants, partners], gaps)


@evidence_for_indicator(31)
def get_complaints_evidence() -> Evidence:
    late = [complaint for complaint in Complaint.objects.filter(answered_on=None) if complaint.is_late]
    index = reverse("complaint:index")
    return Evidence(
        [(f"Registre des réclamations et des aléas ({Complaint.objects.count()})", index)],
        list_gaps(late, lambda complaint: f"« {complaint} » attend une réponse"),
    )


@evidence_for_indicator(32)
def get_improvements_evidence() -> Evidence:
    index = reverse("improvement:index")
    number = Improvement.objects.count()
    if not number:
        return Evidence(gaps=[("Aucune action d’amélioration n’est enregistrée", reverse("improvement:add"))])
    gaps = list_gaps(Improvement.objects.overdue(), lambda improvement: f"« {improvement} » est en retard")
    if not Improvement.objects.filter(origin=Improvement.Origin.RISK).exists():
        gaps.append(("Aucune action n’est issue de l’analyse des risques", reverse("improvement:add")))
    return Evidence([(f"Actions d’amélioration ({number})", index)], gaps)


# Indicators 2, 8 and 11: participants' level before and after, and the published results.


def get_results_link(label: str = "Résultats de chaque formation") -> tuple[str, str]:
    return (label, reverse("training_results"))


@evidence_for_indicator(2)
def published_results() -> Evidence:
    published_count = sum(results.is_published for results in results_by_course().values())
    if not published_count:
        return Evidence(
            [get_results_link()], [get_results_link("Aucune formation n’a encore cinq avis à publier")]
        )
    return Evidence([get_results_link(f"Formations dont la page publie les résultats ({published_count})")])


@evidence_for_indicator(8)
def level_before() -> Evidence:
    """Accept the self-assessments made before a session, or a course's own registration questions."""
    course_count = SignUpTerms.objects.filter(questions__isnull=False).distinct().count()
    if course_count:
        questions = (
            f"Formations avec un questionnaire à l’inscription ({course_count})",
            reverse("signupterms:index"),
        )
        return Evidence([get_results_link(), questions])
    answered = any(results.before for results in results_by_course().values())
    return Evidence(
        [get_results_link()],
        [] if answered else [get_results_link("Aucun participant n’a évalué son niveau avant une session")],
    )


@evidence_for_indicator(11)
def level_after() -> Evidence:
    measured = any(results.progress for results in results_by_course().values())
    gap = get_results_link("Aucune formation n’a encore assez de réponses avant et après")
    return Evidence([get_results_link()], [] if measured else [gap])


# Criteria 3 and 4: welcome, support and teaching resources.

Kind = WelcomeDocument.Kind


def get_past_year_sessions() -> QuerySet[CourseSession]:
    """Return the network's sessions that ended in the last 365 days."""
    now = timezone.now()
    network_sessions = CourseSession.objects.not_cancelled().network_training()
    return network_sessions.filter(ends_at__lt=now, ends_at__gt=now - timedelta(days=365))


def get_sessions_link() -> tuple[str, str]:
    return (f"Sessions de l’année ({get_past_year_sessions().count()})", reverse("coursesession:index"))


@evidence_for_indicator(9)
def get_conditions_evidence() -> Evidence:
    """Check that the house rules and a welcome booklet go out with the convocations."""
    kinds_in_use = set(WelcomeDocument.objects.filter(in_use=True).values_list("kind", flat=True))
    return Evidence(
        [("Documents joints aux convocations", reverse("welcomedocument:index"))] if kinds_in_use else [],
        [
            (
                f"Aucun {kind.label.lower()} n’est joint aux convocations",
                f"{reverse('welcomedocument:add')}?nature={kind}",
            )
            for kind in (Kind.RULES, Kind.WELCOME)
            if kind not in kinds_in_use
        ],
    )


@evidence_for_indicator(10)
def get_adaptations_evidence() -> Evidence:
    answer_count = NeedsAnswer.objects.count()
    report_link = (f"Demandes d’aménagement et réponses ({answer_count})", reverse("training_needs"))
    gaps = list_gaps(
        get_unanswered_needs().select_related("person", "session__course"),
        lambda registration: (
            f"{registration.person.formal_name} attend une réponse à sa demande d’aménagement"
        ),
        lambda registration: reverse("training_needs_answer", args=[registration.pk]),
    )
    return Evidence([report_link], gaps)


@evidence_for_indicator(12)
def get_engagement_evidence() -> Evidence:
    """Count the past year's attendances, absences and cancellations. Reminders are sent automatically."""
    registrations = Registration.objects.filter(session__in=get_past_year_sessions())
    count = registrations.aggregate(
        came=Count("pk", filter=Q(state=State.ATTENDED)),
        missed=Count("pk", filter=Q(state__in=(State.ABSENT, State.CANCELLED))),
    )
    label = f"Inscriptions de l’année : {count['came']} présents, {count['missed']} absents ou désistements"
    return Evidence(
        [(label, f"{reverse('registration:index')}?when=past")],
        prompt="Ajoutez vos mesures de prévention et de traitement des violences et des discriminations.",
    )


@evidence_for_indicator(17)
def get_places_evidence() -> Evidence:
    return Evidence(
        [get_sessions_link()],
        prompt="Ajoutez les documents décrivant vos salles : convention, registre d’accessibilité, matériel.",
    )


@evidence_for_indicator(19)
def get_materials_evidence() -> Evidence:
    return Evidence(
        [("Formations et référentiels utilisés", reverse("course:index"))],
        prompt="Ajoutez un exemple des supports remis aux participants et précisez comment ils y accèdent.",
    )


@evidence_for_indicator(26)
def get_disability_evidence() -> Evidence:
    """Report no gaps: the accessibility contact is a required field of every course."""
    return Evidence(
        [("Demandes d’aménagement et réponses", reverse("training_needs"))],
        prompt="Ajoutez la liste de vos partenaires : Agefiph, Cap emploi, MDPH…",
    )
