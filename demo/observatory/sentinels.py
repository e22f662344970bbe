"""Fictitious sentinels, three survey cycles (the last still open) and lessons from the 2020 crisis."""

from datetime import datetime, time, timedelta

from django.utils import timezone

from association.organisations.models import Organisation
from association.people.models import Affiliation, Person, PersonEmail
from cms.core.dated import today
from cms.requests.kinds import get_kind
from cms.requests.services import ask_again
from cms.site.editorial.models import Crisis
from demo.association.people.people import SOURCE
from demo.care.facilities import LICENSED_ON
from demo.care.facilities import SOURCE as LICENCE
from demo.size import by_size
from demo.utils.randomness import seeded_random
from observatory.models import Answer, Cycle, Difficulty, Lesson, ObservatorySettings, Sentinel
from observatory.sentinels import rules, services

FIRST_NAMES = (
    "Agathe",
    "Bastien",
    "Coralie",
    "Driss",
    "Estelle",
    "Firmin",
    "Gwenaëlle",
    "Honoré",
    "Isaure",
    "Joachim",
)
LAST_NAMES = ("Alauzet", "Bécane", "Cazelles", "Dardé", "Escaffre", "Fourcadier")
TEXTS = {
    "diagnostic": "Trois semaines d’attente pour une IRM.",
    "chirurgie": "Une salle de bloc fermée, faute d’infirmiers.",
    "medicaments": "Tension d’approvisionnement sur une chimiothérapie.",
    "domicile": "Peu de transports sanitaires le vendredi.",
    "personnel": "Un poste d’oncologue vacant depuis l’été.",
}
#: (kind, title, finding, action, days until it is due, whether it is done).
LESSONS = [
    ("failed", "La baisse des dossiers a été vue deux mois trop tard",
    "Les comptes ont été faits à la main, après coup.",
     "Compter les dossiers chaque quinzaine.", -400, True),
    ("worked", "Les RCP en visioconférence ont tenu", "Presque toutes les séances ont eu lieu, à distance.",
    "", 0, False),
    ("failed", "Personne à appeler dans un établissement sur trois",
    "Les coordonnées dataient de plusieurs années.",
     "Nommer une sentinelle dans chaque établissement autorisé.", -12, False),
]  # fmt: skip


def create_sentinels(staff):
    ObservatorySettings.objects.update(cadence="monthly", coordinator_email="coordination@demo.invalid")
    places = list(Organisation.objects.filter(licences__source=LICENCE).distinct().order_by("pk"))
    place_count = by_size(small=25, full=50)
    places = sorted(seeded_random("sentinelles").sample(places, place_count), key=lambda record: record.pk)
    people = [
        Person(first_name=first, last_name=last, source=SOURCE)
        for last in by_size(small=LAST_NAMES[:3], full=LAST_NAMES)
        for first in FIRST_NAMES
    ]
    for rank, person in enumerate(people):
        person.phone = f"05 36 49 71 {rank:02}"
        person.prepare_for_save()
    Person.objects.bulk_create(people)
    PersonEmail.objects.bulk_create(
        PersonEmail(person=record, address=f"sentinelle{rank}@demo.invalid", preferred=True)
        for rank, record in enumerate(people, start=1)
    )
    sentinels = Sentinel.objects.bulk_create(
        Sentinel(
            person=record,
            organisation=places[rank % place_count],
            role="holder" if rank < place_count else "deputy",
            start_on=LICENSED_ON,
        )
        for rank, record in enumerate(people)
    )
    Affiliation.objects.bulk_create(
        Affiliation(
            person=record.person,
            organisation=record.organisation,
            function="Cadre de santé",
            main=True,
            start_on=LICENSED_ON,
        )
        for record in sentinels
    )
    sentinels = sentinels[:place_count]
    open_themes = {}
    for days, share in ((63, 0.82), (33, 0.76), (2, 0.9)):
        opened_on = today() - timedelta(days=days)
        cycle = Cycle.objects.create(opened_on=opened_on, due_on=opened_on + rules.DURATION)
        _create_answers(cycle, sentinels, share, open_themes)
        if days > 9:
            figures = services.get_cycle_figures(cycle)
            day = cycle.due_on + timedelta(days=2)
            published = {"published_on": day, "closed_on": day, "published_by": staff}
            Cycle.objects.filter(pk=cycle.pk).update(
                figures=figures, text=rules.draft_synthesis(figures), **published
            )
    # The e-mails with their links go to the local mailbox.
    ask_again(kind=get_kind(Answer), campaign=cycle, requests=cycle.answers.filter(answered_at=None))
    _create_lessons(people[0])


def _create_answers(cycle, sentinels, share, open_themes):
    """Create a cycle's answers. `open_themes` maps sentinels to their unresolved theme, and is updated."""
    rng = seeded_random(f"réponses {share}")
    answers = []
    difficulties = []
    at = timezone.make_aware(datetime.combine(cycle.opened_on, time(9)))
    for sentinel in sentinels:
        answer = Answer(
            cycle=cycle, organisation_id=sentinel.organisation_id, asked_on=cycle.opened_on, sent_at=at
        )
        answers.append(answer)
        if rng.random() > share:
            continue
        answer.answered_at = at + timedelta(minutes=rng.randrange(540))
        answer.sentinel = sentinel
        if theme := open_themes.pop(sentinel, None):
            severity = rng.choice((0, 0, 1, 2))
            is_ongoing = True
        elif rng.random() < 0.3:
            theme = rng.choice(list(TEXTS))
            severity = rng.choice((1, 1, 2))
            is_ongoing = False
        else:
            continue
        difficulties.append(
            Difficulty(
                answer=answer, theme=theme, severity=severity, is_ongoing=is_ongoing, text=TEXTS[theme]
            )
        )
        if severity:
            open_themes[sentinel] = theme
    difficulties[-1].severity = Difficulty.Severity.SEVERE
    open_themes[difficulties[-1].answer.sentinel] = difficulties[-1].theme
    Answer.objects.bulk_create(answers)
    Difficulty.objects.bulk_create(difficulties)


def _create_lessons(responsible):
    crisis = Crisis.objects.get(state=Crisis.State.OVER)
    for kind, title, finding, action, days, done in LESSONS:
        due_on = today() + timedelta(days=days) if action else None
        Lesson.objects.create(
            crisis=crisis, kind=kind, title=title, finding=finding, action=action,
            responsible=responsible if action else None, due_on=due_on, done_on=due_on if done else None,
        )  # fmt: skip
