"""The needs that members submit, their answers, and their sending to the authorities."""

from io import BytesIO

import pytest
from openpyxl import load_workbook

from association.people.models import User
from care.coverage import services
from care.models import DirectoryContact, RegionalNeed
from cms.core.errors import BusinessRuleError
from tests.care.factories import LONG_AGO, create_facility, create_secretary
from tests.care.helpers import read_fields
from tests.effects import record_effects
from tests.factories import today
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("need")
SECRETARY = "maryse@3c.invalid"
FACILITY = "accueil@hopital.invalid"


@shared_fixture
def need():
    """A need for INCa, which the secretary of a hospital submitted."""
    hospital = create_facility("Hôpital des Essais", email=FACILITY)
    return RegionalNeed.objects.create(
        topic="national", title="Un besoin", organisation=hospital, requested_by=create_secretary(hospital)
    )


def test_repeated_need_counts_once_while_it_is_open(need):
    def submit(title):
        services.submit_need(
            organisation=need.organisation,
            topic="national",
            title=title,
            description="",
            user=need.requested_by,
        )
        return RegionalNeed.objects.filter(requested_by=need.requested_by).count()

    with record_effects() as effects:
        assert [submit("Un besoin"), submit("Un autre")] == [1, 2]
    assert (effects.actions, effects.emails) == ([], [])
    RegionalNeed.objects.update(closed_on=today())
    assert submit("Un besoin") == 3


def test_answer_is_sent_once_closes_the_need_and_can_reopen_it(need):
    with record_effects() as effects:
        for _ in range(2):
            services.answer_need(need=need, state="aboutie", outcome="Elle est écrite.")
    assert read_fields(need, "state", "outcome", "closed_on") == ("aboutie", "Elle est écrite.", today())
    assert (effects.actions, effects.emails) == (["care.answer_need"], [("care.need_answered", SECRETARY)])
    RegionalNeed.objects.update(closed_on=LONG_AGO)
    services.answer_need(need=need, state="sans-suite", outcome="")
    assert read_fields(need, "closed_on") == LONG_AGO
    services.answer_need(need=need, state="en-cours", outcome="")
    assert read_fields(need, "closed_on") is None


@pytest.mark.parametrize(
    ("model", "values", "addresses"),
    [
        (User, {"is_active": False}, [FACILITY]),
        (DirectoryContact, {"end_on": LONG_AGO.replace(year=2025)}, [FACILITY]),
        (RegionalNeed, {"requested_by": None}, [FACILITY]),
        (RegionalNeed, {"organisation": None}, []),
    ],
)
def test_answer_goes_to_the_facility_once_the_requester_has_left(need, model, values, addresses):
    model.objects.update(**values)
    DirectoryContact.objects.create(organisation=create_facility(), person=need.requested_by.person)
    with record_effects() as effects:
        services.answer_need(need=need, state="en-cours", outcome="")
    assert effects.emails == [("care.need_answered", address) for address in addresses]


def test_member_withdraws_an_open_need_once(need):
    other = RegionalNeed.objects.create(topic="dcc")
    with record_effects() as effects:
        for _ in range(2):
            services.withdraw_need(need=need, user=need.requested_by)
    assert read_fields(need, "state", "closed_on") == ("retiree", today())
    assert read_fields(other, "state") == "recue"
    assert (effects.actions, effects.emails) == (["care.answer_need"], [])


def test_open_need_for_inca_is_forwarded_once(need):
    refused = [
        RegionalNeed.objects.create(topic="dcc"),
        RegionalNeed.objects.create(topic="national", closed_on=today()),
    ]
    with record_effects() as effects:
        services.forward_need_to_inca(need=need, to="inca@x.invalid", cover_note="")
    assert list(RegionalNeed.objects.filter(sent_on=today())) == [need]
    assert (effects.actions, effects.emails) == (["care.pass_on"], [("care.needs", "inca@x.invalid")])
    assert "Hôpital des Essais" in effects.messages[0].html
    for other in (need, *refused):
        with pytest.raises(BusinessRuleError, match="déjà transmis"):
            services.forward_need_to_inca(need=other, to="inca@x.invalid", cover_note="")


def test_open_needs_for_the_authority_are_sent_once_a_day_as_a_pdf_and_a_table(need):
    RegionalNeed.objects.create(topic="visio", title="Réglé", closed_on=today())
    with pytest.raises(BusinessRuleError, match="Aucun besoin"):
        services.send_needs(to="ars@x.invalid", cover_note="")
    camera = RegionalNeed.objects.create(topic="visio", title="Caméra", organisation=need.organisation)
    with record_effects() as effects:
        for _ in range(2):
            services.send_needs(to="ars@x.invalid", cover_note="")
    assert list(RegionalNeed.objects.filter(sent_on=today())) == [camera]
    assert (set(effects.actions), effects.emails) == ({"care.send_needs"}, [("care.needs", "ars@x.invalid")])
    pdf, table = effects.messages[0].attachments.all()
    assert bytes(pdf.content).startswith(b"%PDF")
    _, row = load_workbook(BytesIO(table.content)).active.values
    assert (row[1], row[3]) == ("Caméra", "Hôpital des Essais")
