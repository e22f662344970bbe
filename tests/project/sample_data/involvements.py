"""A row for each kind of involvement that the other sample data lacks. The permission crawl needs none."""

from datetime import timedelta

from association.governance.models import Body
from association.meetings.models import DatePoll
from association.meetings.schedule import Slot
from association.membership.document_kinds import YEAR_STATEMENT
from association.membership.models import Application
from association.membership.year_statement.editions import Edition
from care.models import CareService, TumorBoard
from cms.documents.services import add_version
from newsletter.audiences.services.preferences import record_preference
from newsletter.issues.models import Newsletter
from newsletter.sending.models import Campaign
from observatory.models import EditionDelivery, Indicator, Lesson
from steering.models import Agreement, Project
from tests import factories
from tests.association.finance.rows import create_invoice
from tests.association.governance.meetings import scenes
from tests.association.membership.rows import create_contact, create_due, create_membership
from tests.care.factories import create_centre, create_entry
from tests.newsletter.sending.factories import create_delivery
from tests.observatory.factories import create_alert
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_registration
from training.billing.models import InvoicedSeat
from training.catalogue.models import Course, TrainingProvider
from training.charter.models import Funder
from training.quality.models import PartnerOpinion
from training.registration.models import Registration


def populate():
    """Complete `site.populate()`, around one more person and one more hospital."""
    person = factories.create_person(email="implique@exemple.invalid")
    hospital = factories.OrganisationFactory(siret="73282932000074")
    factories.OrganisationFactory(kind="site", parent=hospital)
    create_address_rows(person)
    create_membership_rows(hospital)
    create_governance_rows(person, hospital)
    create_steering_rows(person, hospital)
    create_training_rows(person, hospital)
    create_newsletter_rows(person)
    create_care_rows(person, hospital)


def create_address_rows(person):
    """Give a person's address to an organisation, to its contact, and to an invoice of each source."""
    email = person.preferred_email
    clinic = factories.OrganisationFactory(email=email)
    create_contact(clinic, role="billing", email=email)
    for source in ("dues", "training"):
        create_invoice(organisation=clinic, source=source, email=email)


def create_membership_rows(hospital):
    create_due(create_membership(organisation=hospital))
    Application.objects.update(organisation=hospital)
    add_version(kind=YEAR_STATEMENT, record=hospital, content=b"%PDF-1.4", key=Edition(2025).key)


def create_governance_rows(person, hospital):
    body = Body.objects.get(kind=Body.Kind.BOARD)
    consultation = scenes.create_meeting(body, in_days=3, is_consultation=True, convened_at=factories.now())
    scenes.add_participant(consultation, seat=body.seats.first(), person=person, organisation=hospital)
    item = scenes.add_item(scenes.create_meeting(body, "closed", in_days=-9), audience="confidential")
    scenes.add_text(item, state="adopted", owner=person, decided_at=factories.now())
    poll = DatePoll.objects.create(
        title="Rentrée", owner_name=str(body), slots=[Slot(**scenes.get_times(20))]
    )
    poll.invitees.create(person=person)
    scenes.update(body, date_poll=poll)


def create_steering_rows(person, hospital):
    Agreement.objects.update(person=person, organisation=hospital)
    project = Project.objects.earliest("pk")
    project.partners.create(organisation=hospital)
    project.steps.create(title="Relire", responsible=person)


def create_training_rows(person, hospital):
    """Give a course and an event the same rows, since those who manage events must read only one."""
    provider = TrainingProvider.objects.get()
    for kind in Course.Kind.values:
        course = training_factories.create_course(f"Essai {kind}", kind=kind, provider=provider, team=False)
        course.team.create(trainer=Course.objects.earliest("pk").team.first().trainer)
        past, coming = (training_factories.create_session(course, days=days) for days in (-5, 30))
        create_registration(coming, person=person, organisation=hospital)
        create_registration(past, "attended", person=person, organisation=hospital)
    for seat in Registration.objects.filter(state="attended", marks=None):
        seat.marks.create(slot=seat.session.slots.first(), present=True)
    TrainingProvider.objects.update(organisation=hospital)
    Funder.objects.update(siren=hospital.siret[:9])
    InvoicedSeat.objects.update(employer=hospital)
    PartnerOpinion.objects.update(organisation=hospital, answered_at=factories.now())


def create_newsletter_rows(person):
    record_preference(
        subscriber=person, newsletter=Newsletter.objects.get(), is_subscribed=True, source="space"
    )
    create_delivery(Campaign.objects.earliest("pk"), to=person)


def create_care_rows(person, hospital):
    TumorBoard.objects.earliest("pk").followers.add(person)
    create_entry(CareService, hospital, closed_on=factories.today() - timedelta(days=1))
    create_alert(scope=f"3c-{create_centre().pk}")
    Lesson.objects.update(responsible=person)
    EditionDelivery.objects.update(delivered_on=factories.today())
    Indicator.objects.earliest("pk").values.create(
        organisation=hospital, year=2025, numerator=5, source="Essai"
    )
