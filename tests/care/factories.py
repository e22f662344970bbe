"""Test factories for tumour boards, facilities and directory contacts."""

from datetime import date, datetime, timedelta

from django.utils import timezone

from association.organisations.models import (
    CancerActivity,
    OrganisationType,
    SupportiveCare,
    TreatmentLicence,
    TumourSite,
)
from care.boards.rules.quorum import parse_quorum
from care.boards.rules.schedule import clean_schedule
from care.entries.services import batches, changes
from care.entries.values import get_entry_field_label
from care.models import (
    BoardCode,
    BoardsPage,
    CareService,
    CentreAttachment,
    Change,
    DirectoryContact,
    DirectorySettings,
    Entry,
    FacilitiesPage,
    HelpPage,
    TumorBoard,
)
from tests import factories
from tests.public_site import add_page

TRIO = "oncologie, radiotherapie, chirurgie"
LONG_AGO = date(2024, 1, 8)
MENDE = {"city": "Mende", "postcode": "48000", "department_id": "48"}


def local_datetime(*when):
    """Return an aware datetime in French local time."""
    return timezone.make_aware(datetime(*when))  # noqa: DTZ001


def days_from_today(offset):
    """Return the date that is `offset` days after today."""
    return factories.today() + timedelta(days=offset)


def create_pages(home):
    add_page(home, BoardsPage(title="Trouver une RCP", slug="rcp"))
    add_page(home, FacilitiesPage(title="Établissements autorisés", slug="etablissements"))
    add_page(home, HelpPage(title="Trouver de l’aide", slug="aide"))


def create_facility(name=None, *licences, **fields):
    """Create a facility, by default in Toulouse, with the licences of the given codes."""
    names = {"name": name, "display_name": name} if name else {}
    organisation = factories.OrganisationFactory(**{"department_id": "31"} | names | fields)
    for activity in CancerActivity.objects.filter(code__in=licences):
        TreatmentLicence.objects.create(organisation=organisation, activity=activity, start_on=LONG_AGO)
    return organisation


def create_centre(*facilities, **fields):
    new_centre = create_facility(type=OrganisationType.objects.get(code="3c"), kind="other", **fields)
    for attached_facility in facilities:
        CentreAttachment.objects.create(facility=attached_facility, centre=new_centre, start_on=LONG_AGO)
    return new_centre


def create_secretary(organisation, email="maryse@3c.invalid"):
    """Create the account of a directory contact for the organisation's boards."""
    user = factories.UserFactory(email=email)
    person = factories.create_person(email=email, user=user)
    DirectoryContact.objects.create(person=person, organisation=organisation, start_on=LONG_AGO)
    return user


def get_tumour_site_ids(*codes):
    return sorted(TumourSite.objects.filter(code__in=codes).values_list("pk", flat=True))


def build_board_values(
    title="RCP digestive",
    organisation=None,
    schedule="jeudi 17 h 30",
    site="digestif",
    code="202",
    quorum=TRIO,
    **others,
):
    return {
        "title": title,
        "organisation": (organisation or create_facility()).pk,
        "schedule": clean_schedule(schedule),
        "sites": get_tumour_site_ids(site),
        "code": BoardCode.objects.get(code=code).pk,
        "quorum": parse_quorum(quorum),
    } | others


def create_entry(model=TumorBoard, organisation=None, sites=(), **fields):
    """Insert a validated entry directly, which is much quicker than through the services."""
    slug = f"fiche-{Entry.objects.count()}"
    defaults = {"title": slug, "validated_on": LONG_AGO}
    if model is CareService:
        defaults["kind"] = "soins-de-support"
    new_entry = model.objects.create(
        directory=model._meta.model_name,
        slug=slug,
        organisation=organisation or create_facility(),
        **defaults | fields,
    )
    if sites:
        new_entry.sites.set(TumourSite.objects.filter(code__in=sites))
    return new_entry


def create_unlisted_entries(model=TumorBoard, organisation=None, **fields):
    """Insert the entries that no directory may list: one that is not validated, and one that closed today."""
    return [
        create_entry(model, organisation, **fields | reason)
        for reason in ({"validated_on": None}, {"closed_on": days_from_today(0)})
    ]


def create_draft_board(*args, **fields):
    """Create a board entered by staff that awaits the next batch."""
    return changes.create_entry(model=TumorBoard, values=build_board_values(*args, **fields), checked=True)


def create_board(*args, **fields):
    """Create a published board, by default for digestive cases on Thursdays at 17:30."""
    return _published(create_draft_board(*args, **fields))


def get_care_type_ids(*codes):
    return sorted(SupportiveCare.objects.filter(code__in=codes).values_list("pk", flat=True))


def create_draft_service(
    title="Psychologue", organisation=None, kind="soins-de-support", care="psychologique", **fields
):
    """Create a service entered by staff that awaits the next batch."""
    defaults = (
        {"care_types": get_care_type_ids(care), "price": "gratuit"} if kind == "soins-de-support" else {}
    )
    identity = {"title": title, "kind": kind, "organisation": (organisation or create_facility()).pk}
    return changes.create_entry(model=CareService, values=identity | defaults | fields, checked=True)


def create_service(*args, **fields):
    """Create a published service, by default a free psychologist in a Toulouse facility."""
    return _published(create_draft_service(*args, **fields))


def create_private_practice(title="Claire Fabre, psychologue", **fields):
    """Create a published professional in private practice in Mende."""
    practice = {"postcode": "48000", "city": "Mende", "phone": "04 65 71 00 42", "price": "payant"}
    defaults = {
        "kind": "soins-de-support",
        "care_types": get_care_type_ids("psychologique"),
        "contact_email": "claire@ville.invalid",
    }
    values = {"title": title, "organisation": None} | defaults | practice | fields
    return _published(changes.create_entry(model=CareService, values=values, checked=True))


def _published(entry):
    entry.changes.all().delete()
    entry.validated_on = factories.today()
    entry.save()
    return entry


def validate_changes(refusal_reasons_by_change_id=()):
    """Record the health authority's answer to the pending changes."""
    return batches.record_answer(
        batch=batches.make_batch(),
        refusal_reasons_by_change_id=dict(refusal_reasons_by_change_id),
        signatory="A. Durand, ARS",
    )


def reload_entry(entry):
    return type(entry).objects.get(pk=entry.pk)


def get_session(board, *when):
    return board.sessions.get(planned_on=date(*when))


def get_days_held(board, year, month):
    return [
        board_session.day.day
        for board_session in board.sessions.held()
        if (board_session.day.year, board_session.day.month) == (year, month)
    ]


def create_large_batch():
    """Return a validation batch of 312 changes and its 52 boards.

    Strict mode is on, each board has six changes, and all boards share one secretary.
    """
    organisation = create_facility()
    rare_rhythm = "5e dimanche, 8 h"
    create_secretary(organisation)
    DirectorySettings.objects.create(requires_authority_approval=True)
    board_values = build_board_values(organisation=organisation, schedule=rare_rhythm)
    del board_values["title"], board_values["sites"], board_values["organisation"], board_values["code"]
    boards = [
        TumorBoard.objects.create(
            directory="tumorboard", slug=f"rcp-{number}", title=f"RCP {number:02}", organisation=organisation,
            validated_on=LONG_AGO, **board_values,
        )
        for number in range(52)
    ]  # fmt: skip
    fields = ("place", "access", "required_documents", "cost", "secretariat", "charter_version")
    Change.objects.bulk_create(
        Change(
            entry=tumour_board,
            field=name,
            label=get_entry_field_label(tumour_board, name),
            value="Nouveau",
            state="checked",
        )
        for tumour_board in boards
        for name in fields
    )
    return batches.make_batch(), boards
