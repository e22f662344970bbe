"""Factories of courses, funders and charters that go through the real services."""

from datetime import date, time, timedelta
from decimal import Decimal

from django.utils import timezone

from association.governance.bodies.signatories import get_signatories
from association.governance.models import Body, Mandate, Seat
from cms.core.dated import today
from cms.site.pages.models import Theme
from tests import factories
from training.catalogue.models import (
    Course,
    CourseSession,
    CourseTrainer,
    SessionSlot,
    Trainer,
    TrainingProvider,
)
from training.catalogue.services import update_session_dates
from training.charter.models import CharterText, Funder, FundingCharter
from training.charter.services import approval, funders, funding, interests, texts
from training.charter.services.content import build_content_to_sign
from training.charter.services.versions import open_version

SIGNER = approval.Signer("Dr Anne Martin", "présidence du réseau", "presidente@exemple.invalid")
#: What an agreement must state, besides what `course()` sets.
AGREEMENT_DETAILS = {
    "programme": "<ul><li>Mises en situation</li></ul>",
    "teaching_methods": "Jeux de rôle filmés",
    "evaluation": "Quiz final",
}


def create_provider(**fields):
    if not fields:
        network_provider = TrainingProvider.objects.filter(is_network=True).first()
        return network_provider or TrainingProvider.objects.create(name="Réseau d’essai", is_network=True)
    return TrainingProvider.objects.create(**{"name": "Organisme d’essai"} | fields)


def create_trainer(**fields):
    fields = {"email": "intervenante@exemple.invalid"} | fields
    return Trainer.objects.create(
        person=factories.create_person(**fields), qualifications="Oncologue, CH d’essai"
    )


def create_course(title="Annoncer une maladie grave", *, team=True, themes=("soins-de-support",), **fields):
    """Create a course with its scientific lead and the first version of its charter."""
    new_course = Course(
        title=title,
        provider=fields.pop("provider", None) or create_provider(),
        summary="Une journée pour s’exercer.",
        objectives="Choisir ses mots\nAccueillir une émotion",
        hours=Decimal(7),
        contact_email="formations@exemple.invalid",
        accessibility_contact="Référente handicap : 05 36 49 00 12",
        **fields,
    )
    new_course.themes = Theme.objects.filter(slug__in=themes)
    new_course.save()
    if team:
        CourseTrainer.objects.create(
            course=new_course, trainer=create_trainer(), role=CourseTrainer.Role.LEAD
        )
    open_version(course=new_course)
    return new_course


def create_session(course, *, days=30, **fields):
    """Create a one-day session from 9:00 to 17:00, a number of days ahead."""
    new_session = CourseSession.objects.create(course=course, **{"city": "Albi", "capacity": 20} | fields)
    day = today() + timedelta(days=days)
    for start, end in ((time(9), time(12, 30)), (time(13, 30), time(17))):
        SessionSlot.objects.create(session=new_session, day=day, start=start, end=end)
    return update_session_dates(new_session)


def create_bare_session(course, *, days=30, **fields):
    """Store a session without half-days that starts exactly `days` from now (None: undated) and lasts 8 h."""
    if days is not None:
        starts_at = timezone.now() + timedelta(days=days)
        fields = {"starts_at": starts_at, "ends_at": starts_at + timedelta(hours=8)} | fields
    return CourseSession.objects.create(course=course, **fields)


def get_dst_start():
    """Return the Sunday of next year on which daylight saving time starts."""
    last = date(today().year + 1, 3, 31)
    return last - timedelta(days=(last.weekday() + 1) % 7)


def create_two_day_session(course, **fields):
    """Create a session over a clock change: Saturday in Albi, Sunday in Rodez with its own trainer."""
    new_session = create_session(course, **{"place": "Salle Garonne", "city": "Albi"} | fields)
    saturday = get_dst_start() - timedelta(days=1)
    sunday = get_dst_start()
    new_session.slots.all().delete()
    for start, end in ((time(9), time(12, 30)), (time(13, 30), time(17))):
        SessionSlot.objects.create(session=new_session, day=saturday, start=start, end=end)
    other_venue = {"modality": "on_site", "place": "Hôpital d’essai", "city": "Rodez"}
    slot = SessionSlot(session=new_session, day=sunday, start=time(9), end=time(12), **other_venue)
    slot.trainers = [team_member.trainer for team_member in course.team.teaching()[:1]]
    slot.save()
    return update_session_dates(CourseSession.objects.get(pk=new_session.pk))


def get_or_adopt_text():
    """Return the charter text, adopting it as of a year ago if needed."""
    text = CharterText.objects.first()
    if text.adopted_on is None:
        texts.adopt(text=text, on=today() - timedelta(days=365), decision="CA, n° 2025-11")
    return CharterText.objects.get(pk=text.pk)


def create_funder(name="Laboratoire Exemple", kind="industry", *, signed=True):
    new_funder = Funder.objects.create(name=name, kind=kind)
    if signed:
        funders.sign_text(
            funder=new_funder,
            text=get_or_adopt_text(),
            signed_on=today() - timedelta(days=30),
            signatory="Claude Petit",
            capacity="directrice",
        )
    return new_funder


def add_funding_line(course, payer, amount=1000, **fields):
    defaults = {"category": "grant", "purpose": "Location de la salle", "agreement": "C-2026-1"}
    return funding.add_line(course=course, funder=payer, amount=Decimal(amount), **defaults | fields)


def declare_team_interests(charter, *, links=()):
    """Record and examine a declaration of interest for every member of the team."""
    for interest in charter.interests.all():
        interest = interests.answer_by_link(interest=interest, nothing_to_declare=not links, links=links)
        if links:
            interests.examine(interest=interest, relevance="related", mitigation="announced")


def complete_charter(course, *, payers=(), given=1000, budget=10_000, by=None):
    """Return the course's charter, complete with its funding and declarations of interest."""
    text = get_or_adopt_text()
    for payer in payers:
        add_funding_line(course, payer, given)
    charter = open_version(course=course, user=by)
    charter = funding.declare_budget(
        charter=charter,
        budget=Decimal(budget),
        nothing_received=not any(payer.kind == "industry" for payer in payers),
        commitments=[commitment.sentence for commitment in text.commitments.all()],
        user=by,
    )
    declare_team_interests(charter)
    return send_for_signature(charter, by=by)


def get_president_pk():
    """Return the primary key of the network's president, who is created if need be."""
    for key, signatory in get_signatories().items():
        if signatory.person.preferred_contact:
            return key
    board = Body.objects.filter(kind=Body.Kind.BOARD).first() or Body.objects.create(
        name="Conseil d’essai", short_name="Conseil", slug="conseil-d-essai", kind=Body.Kind.BOARD
    )
    since = today() - timedelta(days=400)
    seat = Seat.objects.create(body=board, label="Présidence d’essai", office="president", start_on=since)
    person = factories.create_person(
        first_name="Anne", last_name="Martin", title="dr", email="presidente@exemple.invalid"
    )
    Mandate.objects.create(seat=seat, person=person, start_on=since)
    return person.pk


def send_for_signature(charter, *, signer=SIGNER, by=None):
    approval.name_signer(charter=charter, signer=signer, user=by)
    return approval.submit(charter=charter, user=by)


def read_charter(charter):
    """Return the checksum that the signer's page would carry."""
    return approval.get_reading_checksum(charter, build_content_to_sign(charter))


def read_and_sign(charter):
    charter = FundingCharter.objects.get(pk=charter.pk)
    return approval.sign(charter=charter, expected_checksum=read_charter(charter))


def complete_and_sign_charter(course, **options):
    return read_and_sign(complete_charter(course, **options))


def complete_next_charter(course):
    """Return the next charter version, opened if needed and sent for signature."""
    return send_for_signature(open_version(course=course))


def publish_next_charter(course):
    """Sign and publish the next charter version."""
    return approval.publish(charter=read_and_sign(complete_next_charter(course)))


def publish_with_charter(course, **options):
    """Publish the course and return its charter."""
    return approval.publish(charter=complete_and_sign_charter(course, **options))


def create_published_course(title="Annoncer une maladie grave", **fields):
    """Create a course and take its funding charter through signature and publication."""
    published = create_course(title, **fields)
    publish_with_charter(published)
    return published
