"""A doctor and her hospital, who hold a row of nearly every kind of involvement. Others hold the rest."""

from dataclasses import dataclass, replace
from datetime import date

from association.finance.services.files import store_invoice_pdf
from association.finance.services.invoices import Customer
from association.governance.prefecture.services import request_details
from association.involvements.events import EventKind
from association.meetings.date_polls import open_poll
from association.meetings.schedule import Slot
from association.membership.document_kinds import YEAR_STATEMENT
from association.membership.dues.services.dues import call_due
from association.membership.models import College
from association.membership.services.memberships import change_college
from association.membership.year_statement.editions import Edition
from association.organisations.models import Organisation, OrganisationType
from association.people.models import Person, PersonEmail, User
from association.people.services.declaration_requests import request_declaration
from care.models import AssociatedSite, CareService, TumorBoard
from cms.core import audit
from cms.core.dated import today
from cms.documents.services import add_version
from newsletter.audiences.services.preferences import record_preference
from observatory.sentinels.services import open_cycle
from tests import factories
from tests.association.finance.factories import make_invoice, pay, set_finance_settings
from tests.association.governance.meetings import scenes
from tests.association.groups.factories import create_invitee, create_meeting
from tests.association.life_events.helpers import enter_event
from tests.association.membership import rows as members
from tests.association.membership.dues_factories import create_rate
from tests.association.privacy.services.factories import create_row
from tests.association.questionnaires import factories as questionnaires
from tests.association.row_factories import build_period, create_profile, create_site, days_from_today
from tests.care import factories as care
from tests.care.trials.factories import create_trial
from tests.knowledge import factories as knowledge
from tests.newsletter.audiences.factories import create_consent, create_other_newsletter
from tests.newsletter.sending.factories import create_campaign, create_delivery, create_issue
from tests.observatory import factories as observatory
from tests.project.life_events.emails import run_worker
from tests.steering.factories import create_agreement, create_project
from tests.training import factories as training
from tests.training import rows as seats
from training.catalogue.models import CourseTrainer, TrainingNeed
from training.charter.services import interests
from training.registration.services.attendance_sheet_link import send_attendance_sheet_link
from training.registration.services.certificates import sync_certificate

ADDRESS = "docteur@hopital.invalid"
#: The doctor's other address, which the next director may inherit.
DIRECTOR_ADDRESS = "direction@hopital.invalid"
#: The address of a newsletter contact that is nobody's.
TAKEN_ADDRESS = "contact@ailleurs.invalid"


@dataclass
class Cast:
    """The busy records, and those who step in.

    Attributes:
        clinic: It holds what the hospital cannot hold too: a due that was never asked, and a 3C's alert.
        absorber: The member that hires the doctor, or absorbs the hospital.
        partner: It holds a partnership, which no member may.
        outsider: It is not a member, and can thus take a partnership over.
        twins: {record: its duplicate}.
    """

    user: User
    doctor: Person
    successor: Person
    hospital: Organisation
    clinic: Organisation
    absorber: Organisation
    partner: Organisation
    outsider: Organisation
    college: College
    other_college: College
    twins: dict


def populate(site):
    cast = create_cast()
    give_identity(cast)
    give_membership(cast)
    give_money(cast)
    give_seats(cast)
    give_meetings(cast)
    give_groups(cast)
    give_registrations(cast)
    give_courses(cast)
    give_directory_entries(cast)
    give_surveys(cast)
    give_projects(cast)
    give_guideline(cast, site)
    give_newsletters(cast)
    give_twins(cast)
    run_worker()
    return cast


def create_cast():
    set_finance_settings()
    college = factories.CollegeFactory()
    hospital = seats.create_hospital(email=ADDRESS)
    clinic = seats.create_hospital(None, type=OrganisationType.objects.get(code="3c"), kind="other")
    absorber = seats.create_hospital(seats.OTHER_SIRET)
    for organisation in (hospital, clinic, absorber):
        members.create_membership(college=college, organisation=organisation)
    members.create_term(clinic, "direction@clinique.invalid")
    members.create_term(absorber, "direction@repreneur.invalid")
    return Cast(
        user=factories.UserFactory(is_superuser=True),
        doctor=factories.create_person(email=ADDRESS, user=factories.UserFactory(email=ADDRESS)),
        successor=factories.create_person(email="successeur@hopital.invalid"),
        hospital=hospital,
        clinic=clinic,
        absorber=absorber,
        partner=seats.create_hospital(None),
        outsider=seats.create_hospital(None, email="accueil@tiers.invalid"),
        college=college,
        other_college=factories.CollegeFactory(),
        twins={},
    )


def give_identity(cast):
    doctor, hospital = cast.doctor, cast.hospital
    PersonEmail.objects.create(person=doctor, address=DIRECTOR_ADDRESS)
    factories.create_affiliation(doctor, hospital, function="Directrice", main=True)
    factories.create_affiliation(cast.successor, cast.absorber, function="Cadre", main=True)
    create_profile(person=doctor)
    create_consent(doctor, given=True)
    create_row("people.InterestDeclaration", person=doctor, valid_until=days_from_today(-40))
    request_declaration(person=doctor, user=cast.user)
    create_row("privacy.ErasureRequest", person=doctor, state="refused")
    create_site(hospital)
    members.create_contact(hospital, role="correspondent", name=str(doctor), email=ADDRESS)
    members.create_contact(hospital, role="billing", email="compta@hopital.invalid")
    cast.partner.partnerships.create(kind="network", **build_period())
    enter_event(EventKind.NAME, doctor, details={"first_name": "Alix"})
    enter_event(EventKind.RENAMING, hospital, details={"display_name": "Hôpital du Tarn"})
    for record in (doctor, hospital):
        record.correspondence.create(kind="note", note="Un appel")
        record.correspondence.create(kind="received", subject="Un courrier")
        questionnaires.ask(record)
        audit.record(record, "backoffice.edit", changes={"phone": ["05 36 49 00 00", ""]})


def give_membership(cast):
    doctor, hospital = cast.doctor, cast.hospital
    membership = hospital.memberships.get()
    members.create_term(hospital, person=doctor)
    for member in (membership, cast.clinic.memberships.get()):
        factories.sign_founding_texts(member)
    text = factories.FoundingTextFactory(kind="network_charter", version="2", adopted_on=today())
    campaign = create_row(
        "membership.SignatureCampaign", text=text, opened_at=factories.now(), due_on=days_from_today(30)
    )
    # She no longer represents the clinic, so the end of her term will not revoke that link.
    for member in (membership, cast.clinic.memberships.get()):
        members.create_link(member, ADDRESS, person=doctor, campaign=campaign)
    campaign = create_row("membership.ConfirmationCampaign", year=today().year, due_on=days_from_today(30))
    create_row(
        "membership.Confirmation",
        campaign=campaign,
        organisation=hospital,
        recipient=doctor,
        sent_at=factories.now(),
    )
    create_row("membership.ChangeProposal", organisation=hospital, values={"city": ["Toulouse", "Albi"]})
    members.create_application(organisation=cast.clinic)
    change_college(
        membership=cast.clinic.memberships.get(), college=cast.other_college, on=days_from_today(9)
    )
    add_version(kind=YEAR_STATEMENT, record=hospital, content=b"%PDF-1.4", key=Edition(2025).key)


def give_money(cast):
    """Post this year's due, partly paid, and an unpaid and an overpaid invoice of each customer."""
    membership = cast.hospital.memberships.get()
    year = today().year
    create_rate(cast.college, year=year)
    due = call_due(due=members.create_due(membership, 120), on=date(year, 1, 5), send=False)
    pay(due.invoice, amount=20)
    members.create_due(membership, 120, year + 1)
    doctor = Customer(str(cast.doctor), person=cast.doctor, email=ADDRESS)
    for customer in (doctor, replace(Customer.from_organisation(cast.hospital), email=ADDRESS)):
        store_invoice_pdf(invoice=make_invoice(customer=customer))
        pay(make_invoice(customer=customer), amount=150)


def give_seats(cast):
    """Give her an elected seat on the board with an office, and a seat that goes with her post."""
    board, executive, committee = map(scenes.create_body, ("board", "executive", "committee"))
    for_hospital = {"person": cast.doctor, "organisation": cast.hospital, **build_period()}
    scenes.create_seat(board, college=cast.college).mandates.create(**for_hospital)
    scenes.create_seat(executive, cast.doctor, office="president")
    scenes.create_seat(committee).mandates.create(origin="designation", **for_hospital)
    request_details(cast.doctor, cast.user)
    create_row("governance.PrefectureDeclaration", declared_on=days_from_today(-80))
    slots = [Slot(**scenes.get_times(days)) for days in (20, 21)]
    open_poll(owner=board, title="Rentrée", slots=slots)


def give_meetings(cast):
    doctor = cast.doctor
    hers = {"person": doctor, "organisation": cast.hospital}
    seat = doctor.mandates.get(seat__body__kind="board").seat
    board = seat.body
    meeting = scenes.create_meeting(board, in_days=20)
    scenes.add_proxy(scenes.add_participant(meeting, seat=seat, **hers), scenes.add_holder(meeting, "Albi"))
    assembly = scenes.create_meeting(scenes.create_body("assembly"), in_days=25)
    member = scenes.add_participant(assembly, college=cast.college, **hers)
    scenes.add_proxy(scenes.add_member(assembly, "Brive", cast.college), member)
    scenes.add_guest(scenes.create_meeting(scenes.create_body(), in_days=15), **hers)
    consultation = scenes.create_meeting(board, in_days=12, is_consultation=True)
    scenes.add_text(scenes.add_item(consultation))
    scenes.add_participant(consultation, seat=seat, **hers)
    as_deputy = {"person": scenes.create_person("Cahors"), "deputy": doctor, "organisation": cast.hospital}
    for college, candidacy in ((cast.college, hers), (None, hers), (None, as_deputy)):
        election = scenes.add_text(scenes.add_item(assembly), kind="election")
        election.seats.add(scenes.create_seat(board, college=college))
        election.candidates.create(**candidacy)
    past = scenes.create_drafted_meeting(board)
    scenes.add_participant(past, seat=seat, **hers)
    scenes.add_text(scenes.add_item(past), state="adopted", owner=doctor, decided_at=past.closed_at)
    draft = scenes.create_meeting(board, "draft", in_days=40)
    for meeting, subject in ((draft, "agenda"), (past, "minutes")):
        meeting.approvals.create(subject=subject, person=doctor, sent_at=factories.now())


def give_groups(cast):
    """She leads a group for the hospital, belongs to another in her own name, and is a guest of a third."""
    doctor, hospital = cast.doctor, cast.hospital
    group = factories.create_group_role(person=doctor, role="lead", organisation=hospital).group
    factories.create_group_role(group, cast.successor)
    for own in (group, factories.create_group_role(person=doctor).group):
        own.documents.create(title="Synthèse")
    group.actions.create(text="Relire", owner=doctor)
    create_invitee(create_meeting(group, days_from_today(-30)), doctor, "on_site", organisation=hospital)
    own, other = (
        create_meeting(host, days_from_today(20), "convened", convened_at=factories.now())
        for host in (group, factories.create_working_group())
    )
    create_invitee(own, doctor, role="lead", organisation=hospital)
    create_invitee(own, cast.successor, organisation=cast.absorber)
    create_invitee(other, doctor, role="guest", organisation=hospital)


def give_registrations(cast):
    """Give her a certificate, a paid seat and one to invoice. Her order for a colleague has a quote."""
    course = training.create_course(**training.AGREEMENT_DETAILS)
    past = training.create_session(course, days=-30, registered_seats=1)
    coming = training.create_session(course, registered_seats=3)
    congress = training.create_course("Journée régionale", kind="event", team=False)
    paid = training.create_session(congress, days=40, registered_seats=1)
    employer = {"fee": {"payer": "employer", "siret": cast.hospital.siret}, "organisation": cast.hospital}
    employer["convened_at"] = factories.now()
    order = seats.create_order(past, ADDRESS, ordered_by=str(cast.doctor))
    attended = seats.create_seat(past, cast.doctor, "attended", order=order, **employer)
    seats.mark(attended, past.slots.first())
    sync_certificate(registration=attended, slots=list(past.slots.all()))
    pay(seats.issue_for(seats.create_seat(paid, cast.doctor, **employer)))
    order = seats.create_order(coming, ADDRESS, ordered_by=str(cast.doctor))
    seats.issue_for(seats.create_seat(coming, "Aubry", order=order, **employer), kind="quote")
    # Somebody else ordered from her other address.
    seats.create_seat(coming, "Blanc", order=seats.create_order(coming, DIRECTOR_ADDRESS))
    ticket = seats.create_ticket(coming, "Adhérent", access="members")
    seats.create_seat(coming, cast.doctor, ticket_type=ticket, **employer)
    both = {"person": cast.doctor, "organisation": cast.hospital}
    create_row("quality.Complaint", **both)
    create_row("quality.PartnerOpinion", session=past, answered_at=factories.now(), **both)
    awaited = {"session": paid, "sent_at": factories.now(), "due_on": days_from_today(9)}
    for name, record in both.items():
        create_row("quality.PartnerOpinion", **awaited, **{name: record})
    TrainingNeed.objects.create(subject="L’annonce", **both)
    create_row("billing.BillingDocument", session=past, person=cast.doctor, kind="agreement")


def give_courses(cast):
    course = training.create_course("Parler de la douleur", team=False)
    trainer = create_row("catalogue.Trainer", person=cast.doctor, qualifications="Oncologue")
    CourseTrainer.objects.create(course=course, trainer=trainer, role="lead")
    interest = create_row("charter.ProgrammeInterest", charter=course.charters.get(), person=cast.doctor)
    interests.request_declaration(interest=interest)
    create_row("charter.ProgrammeInterest", person=cast.doctor, answered_at=factories.now())
    send_attendance_sheet_link(training.create_session(course, days=5), cast.doctor)
    training.create_provider(organisation=cast.hospital)
    create_row("charter.Funder", kind="foundation", siren=cast.hospital.siret[:9])


def give_directory_entries(cast):
    doctor, hospital = cast.doctor, cast.hospital
    values = {"organisation": hospital, "coordinator": doctor.pk, "schedule": "5e dimanche, 8 h"}
    board = care.create_board(**values)
    board.followers.add(doctor)
    scenes.update(board, participant_emails=ADDRESS)
    care.create_service(organisation=hospital)
    care.create_entry(CareService, hospital, closed_on=days_from_today(-40))
    care.create_entry(AssociatedSite, hospital, partner=care.create_facility(), agreed_on=care.LONG_AGO)
    care.create_centre(hospital)
    for organisation in (hospital, cast.clinic):
        organisation.directory_contacts.create(person=doctor, **build_period())
    create_trial(facility=hospital)
    licence = create_row("organisations.TreatmentLicence", organisation=hospital, **build_period())
    create_row("care.DeclaredActivity", organisation=hospital, activity=licence.activity, year=2025)
    for label in ("care.RegionalNeed", "care.DccDeployment", "care.ErrorReport"):
        create_row(label, organisation=hospital)


def give_surveys(cast):
    doctor, hospital = cast.doctor, cast.hospital
    sentinel = hospital.sentinels.create(person=doctor, **build_period())
    observatory.answer_survey(observatory.create_cycle(care.LONG_AGO), sentinel, chirurgie=2)
    open_cycle()
    observatory.create_collection("pps.remis")
    observatory.record_year_2026({TumorBoard.objects.get(): 30})
    observatory.create_alert(scope=f"3c-{cast.clinic.pk}")
    create_row("observatory.IndicatorValue", organisation=hospital, year=2025, numerator=5)
    create_row("observatory.EditionDelivery", organisation=hospital, to="member", delivered_on=today())
    create_row("observatory.Lesson", responsible=doctor)


def give_projects(cast):
    doctor = cast.doctor
    project = create_project(lead=doctor)
    project.partners.create(organisation=cast.hospital)
    project.steps.create(title="Relire", responsible=doctor)
    create_agreement(person=doctor, organisation=cast.hospital)
    for start in (-90, 60):
        create_agreement(kind="nomination", person=doctor, start_on=days_from_today(start))
    reading = create_row(
        "steering.AcknowledgementRound",
        founding_text=factories.FoundingTextFactory(),
        audience="representants",
        due_on=days_from_today(9),
    )
    reading.acknowledgements.create(person=doctor, sent_at=factories.now())


def give_guideline(cast, site):
    lifecycle = knowledge.create_draft(site, authors=[], attachments=[])
    create_row("knowledge.GuidelineAuthor", page=lifecycle.page, person=cast.doctor)
    knowledge.set_state(lifecycle, "internal_review")
    lifecycle.page.reviews.create(
        person=cast.doctor,
        version=1,
        stage="internal",
        asked_on=today(),
        sent_at=factories.now(),
    )


def give_newsletters(cast):
    newsletter = scenes.update(create_other_newsletter(), has_public_form=False)
    record_preference(subscriber=cast.doctor, newsletter=newsletter, is_subscribed=True, source="staff")
    create_delivery(create_campaign(create_issue(newsletter), "sent"), ADDRESS, to=cast.doctor)
    create_row("audiences.Contact", address=ADDRESS, organisation=cast.hospital.name).save()
    create_row("audiences.Contact", address=TAKEN_ADDRESS)


def give_twins(cast):
    """Give the doctor and the two members a duplicate, whose post, role or membership overlaps theirs."""
    doctor = cast.doctor
    twin = factories.create_person(first_name=doctor.first_name, last_name=doctor.last_name)
    factories.create_affiliation(twin, cast.hospital, function="Directrice")
    factories.create_group_role(doctor.group_roles.get(organisation=None).group, twin)
    cast.twins[doctor] = twin
    for organisation in (cast.hospital, cast.clinic):
        cast.twins[organisation] = members.create_membership(college=cast.college).organisation
