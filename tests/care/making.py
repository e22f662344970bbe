"""Boards, facilities and those who keep them, for tests."""

from datetime import date, datetime

from django.utils import timezone

from association.organisations.models import (
    CancerActivity,
    OrganisationType,
    SupportiveCare,
    TreatmentLicence,
    TumourSite,
)
from care.boards.rules.quorum import read_quorum
from care.boards.rules.rhythm import clean_rhythm
from care.entries.services import batches, changes
from care.entries.values import label_of
from care.models import (
    BoardCode,
    BoardsPage,
    CareService,
    CentreAttachment,
    Change,
    DirectorySettings,
    FacilitiesPage,
    HelpPage,
    Keeper,
    TumorBoard,
)
from tests import factories
from tests.public_site import add

TRIO = "oncologie, radiotherapie, chirurgie"
LONG_AGO = date(2024, 1, 8)
MENDE = {"city": "Mende", "postcode": "48000", "department_id": "48"}


def at(*when):
    """A moment of the French clock."""
    return timezone.make_aware(datetime(*when))  # noqa: DTZ001


def pages(home):
    add(home, BoardsPage(title="Trouver une RCP", slug="rcp"))
    add(home, FacilitiesPage(title="Établissements autorisés", slug="etablissements"))
    add(home, HelpPage(title="Trouver de l’aide", slug="aide"))


def facility(name=None, *licences, **fields):
    """A facility in Toulouse, unless said otherwise, with the licences of these codes."""
    names = {"name": name, "display_name": name} if name else {}
    made = factories.OrganisationFactory(**{"department_id": "31"} | names | fields)
    for activity in CancerActivity.objects.filter(code__in=licences):
        TreatmentLicence.objects.create(organisation=made, activity=activity, start_on=LONG_AGO)
    return made


def centre(*facilities, **fields):
    made = facility(type=OrganisationType.objects.get(code="3c"), kind="other", **fields)
    for one in facilities:
        CentreAttachment.objects.create(facility=one, centre=made, start_on=LONG_AGO)
    return made


def secretary(organisation, email="maryse@3c.invalid"):
    """The account of somebody who keeps the boards of an organisation."""
    user = factories.UserFactory(email=email)
    person = factories.person(email=email, user=user)
    Keeper.objects.create(person=person, organisation=organisation, start_on=LONG_AGO)
    return user


def sites(*codes):
    return sorted(TumourSite.objects.filter(code__in=codes).values_list("pk", flat=True))


def values(
    title="RCP digestive",
    organisation=None,
    rhythm="jeudi 17 h 30",
    site="digestif",
    code="202",
    quorum=TRIO,
    **others,
):
    return {
        "title": title,
        "organisation": (organisation or facility()).pk,
        "rhythm": clean_rhythm(rhythm),
        "sites": sites(site),
        "code": BoardCode.objects.get(code=code).pk,
        "quorum": read_quorum(quorum),
    } | others


def draft(*args, **said):
    """A board that staff typed, which waits for the next batch."""
    return changes.open_entry(model=TumorBoard, values=values(*args, **said), checked=True)


def board(*args, **said):
    """A public board: every Thursday at 17:30, for digestive cases, unless said otherwise."""
    return _published(draft(*args, **said))


def cares(*codes):
    return sorted(SupportiveCare.objects.filter(code__in=codes).values_list("pk", flat=True))


def service_draft(
    title="Psychologue", organisation=None, kind="soins-de-support", care="psychologique", **said
):
    """A service that staff typed, which waits for the next batch."""
    usual = {"cares": cares(care), "price": "gratuit"} if kind == "soins-de-support" else {}
    named = {"title": title, "kind": kind, "organisation": (organisation or facility()).pk}
    return changes.open_entry(model=CareService, values=named | usual | said, checked=True)


def service(*args, **said):
    """A public service: a psychologist, free, in a facility of Toulouse, unless said otherwise."""
    return _published(service_draft(*args, **said))


def in_town(title="Claire Fabre, psychologue", **said):
    """A public professional in town, in Mende."""
    at = {"postcode": "48000", "city": "Mende", "phone": "04 65 71 00 42", "price": "payant"}
    usual = {
        "kind": "soins-de-support",
        "cares": cares("psychologique"),
        "keeper_email": "claire@ville.invalid",
    }
    values = {"title": title, "organisation": None} | usual | at | said
    return _published(changes.open_entry(model=CareService, values=values, checked=True))


def _published(made):
    made.changes.all().delete()
    made.validated_on = factories.today()
    made.save()
    return made


def validate(refusals=()):
    """The authority answers what waits."""
    return batches.record_answer(
        batch=batches.make_batch(), refusals=dict(refusals), signatory="A. Durand, ARS"
    )


def fresh(entry):
    return type(entry).objects.get(pk=entry.pk)


def session(board, *day):
    return board.sessions.get(planned_on=date(*day))


def days_held(board, year, month):
    return [one.day.day for one in board.sessions.held() if (one.day.year, one.day.month) == (year, month)]


def batch_of_312():
    """(a batch of 312 lines, its 52 boards): six changes each in strict mode, one secretary for all."""
    organisation, quiet = facility(), "5e dimanche, 8 h"
    secretary(organisation)
    DirectorySettings.objects.create(strict=True)
    said = values(organisation=organisation, rhythm=quiet)
    del said["title"], said["sites"], said["organisation"], said["code"]
    boards = [
        TumorBoard.objects.create(
            directory="tumorboard", slug=f"rcp-{number}", title=f"RCP {number:02}", organisation=organisation,
            validated_on=LONG_AGO, **said,
        )
        for number in range(52)
    ]  # fmt: skip
    fields = ("place", "access", "papers", "cost", "secretariat", "charter_version")
    Change.objects.bulk_create(
        Change(entry=one, field=name, label=label_of(one, name), value="Nouveau", state="checked")
        for one in boards
        for name in fields
    )
    return batches.make_batch(), boards
