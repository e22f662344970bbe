"""The sending of an edition to members, authorities and visitors, and its proof."""

from datetime import timedelta
from types import SimpleNamespace

import pytest

from association.organisations.models import Organisation
from cms.core.errors import BusinessRuleError
from cms.documents.services import add_version
from cms.mail.models import Message
from observatory.document_kinds import EDITION
from observatory.models import Edition, EditionDelivery, ObservatoryPage
from observatory.reports.services import deliveries
from tests.care.factories import LONG_AGO, days_from_today
from tests.care.helpers import read_fields
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import OrganisationFactory, create_member, now, today
from tests.shared_fixtures import shared_fixture

ARS = "ars@x.invalid"


@shared_fixture
def members(observatory_site):
    """Two members that share an address, and one that has none."""
    addresses = ("direction@x.invalid", "direction@x.invalid", "")
    return [create_member(OrganisationFactory(email=address)).organisation for address in addresses]


@shared_fixture
def edition(members):
    return create_edition(2025)


def create_edition(year, number=1):
    edition = Edition.objects.create(
        kind="rapport", year=year, number=number, content={}, published_on=LONG_AGO
    )
    add_version(kind=EDITION, record=edition, content=b"%PDF rapport")
    return edition


def send(edition, members=True, authorities=()):
    with record_effects() as effects:
        deliveries.send_edition(edition=edition, members=members, authorities=authorities)
        deliveries.queue_pending_edition_emails(edition.pk)
    return effects


def test_each_address_gets_one_email_and_only_an_authority_gets_the_file(edition, members):
    effects = send(edition, authorities=[ARS, ARS])
    assert effects.actions == ["observatory.send_edition"]
    assert effects.emails == [("observatory.edition", ARS), ("observatory.edition", "direction@x.invalid")]
    to_authority, shared = effects.messages
    assert [message.attachments.count() for message in effects.messages] == [1, 0]
    assert dict(edition.deliveries.values_list("organisation", "message")) == {
        None: to_authority.pk, members[0].pk: shared.pk, members[1].pk: shared.pk, members[2].pk: None,
    }  # fmt: skip
    with pytest.raises(BusinessRuleError, match="déjà reçu"):
        send(edition, authorities=[ARS])


@pytest.mark.parametrize(("limit", "attached"), [(12, 1), (11, 0)])
def test_large_file_is_not_attached(edition, monkeypatch, limit, attached):
    monkeypatch.setattr(deliveries, "MAX_ATTACHED_PDF_BYTES", limit)
    (message,) = send(edition, members=False, authorities=[ARS]).messages
    assert message.attachments.count() == attached


def test_email_of_a_member_serves_neither_an_authority_nor_another_edition(edition):
    send(edition)
    expected = [("observatory.edition", "direction@x.invalid")]
    assert send(edition, authorities=["direction@x.invalid"]).emails == expected
    assert send(create_edition(2024)).emails == expected


def test_member_that_gains_an_address_is_sent_the_edition_alone(edition, members):
    Organisation.objects.filter(pk=members[1].pk).update(email="")
    send(edition)
    Organisation.objects.filter(pk=members[2].pk).update(email="accueil@x.invalid")
    assert send(edition).emails == [("observatory.edition", "accueil@x.invalid")]
    assert list(edition.deliveries.order_by("organisation").values_list("address", flat=True)) == [
        "direction@x.invalid", "", "accueil@x.invalid",
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("state", "delivered_on", "address", "is_pending"),
    [
        ("queued", None, "autre@x.invalid", False),
        ("cancelled", None, "direction@x.invalid", True),
        ("rejected", None, "direction@x.invalid", False),
        ("rejected", None, "autre@x.invalid", True),
        ("deleted", None, "direction@x.invalid", True),
        ("deleted", LONG_AGO, "direction@x.invalid", False),
    ],
)
def test_member_is_sent_it_again_only_if_it_failed_and_may_succeed(
    edition, members, state, delivered_on, address, is_pending
):
    send(edition)
    if state == "deleted":
        Message.objects.all().delete()
    else:
        Message.objects.update(state=state)
    edition.deliveries.update(delivered_on=delivered_on)
    Organisation.objects.filter(pk=members[0].pk).update(email=address)
    assert (members[0].pk in deliveries.get_pending_member_recipients(edition)) is is_pending


def test_cancelled_email_is_written_again_and_both_attempts_are_kept(edition, members):
    send(edition)
    Message.objects.update(state="cancelled")
    assert send(edition).emails == [("observatory.edition", "direction@x.invalid")]
    assert edition.deliveries.filter(organisation=members[0]).count() == 2


def test_edition_is_sent_only_while_it_is_the_latest_published_and_the_page_is_public(edition):
    ObservatoryPage.objects.update(live=False)
    with pytest.raises(BusinessRuleError, match="Publiez d’abord"):
        send(edition)
    create_edition(2025, number=2)
    with pytest.raises(BusinessRuleError, match="plus récente"):
        send(edition)
    Edition.objects.update(published_on=None)
    with pytest.raises(BusinessRuleError, match="pas publiée"):
        send(edition)


@pytest.mark.parametrize(
    ("model", "change"), [(Edition, {"published_on": None}), (ObservatoryPage, {"live": False})]
)
def test_emails_wait_while_their_link_leads_nowhere(edition, model, change):
    deliveries.send_edition(edition=edition, members=True)
    assert deliveries.get_pending_member_recipients(edition) == {}
    model.objects.update(**change)
    deliveries.queue_pending_edition_emails(edition.pk)
    assert not edition.deliveries.filter(is_queued=True).exists()


def test_sending_lets_other_processes_write_between_two_emails(edition, monkeypatch):
    deliveries.send_edition(edition=edition, members=False, authorities=[ARS, "inca@x.invalid"])
    edition.deliveries.create(to="authority", address="deja@x.invalid", is_queued=True)
    create_edition(2024).deliveries.create(to="authority", address=ARS)
    queued_at_each_pause = []
    monkeypatch.setattr("cms.core.pacing.connection", SimpleNamespace(vendor="sqlite", in_atomic_block=False))
    monkeypatch.setattr(
        "cms.core.pacing.time",
        SimpleNamespace(sleep=lambda _: queued_at_each_pause.append(Message.objects.count())),
    )
    deliveries.queue_pending_edition_emails(edition.pk)
    assert queued_at_each_pause == [1, 2]


def test_visitor_gets_the_link_once_a_day_without_the_name_that_was_typed(edition):
    with record_effects() as effects:
        for address in ("presse@x.invalid", "Presse@x.invalid"):
            deliveries.request_edition(edition=edition, address=address, name="La Dépêche")
        advance_clock(timedelta(days=1))
        deliveries.request_edition(edition=edition, address="presse@x.invalid", name="La Dépêche")
    assert effects.emails == [("observatory.requested", "presse@x.invalid")] * 2
    assert list(edition.deliveries.values_list("to", "name")) == [("request", "La Dépêche")] * 2
    assert f"/observatoire/rapports/{edition.pk}/" in effects.messages[0].text
    assert "La Dépêche" not in effects.messages[0].text


def test_accepted_email_dates_its_delivery_once_and_a_forgotten_one_is_queued(edition):
    send(edition, members=False, authorities=["a@x.invalid", "b@x.invalid", "c@x.invalid"])
    accepted, dated, rejected = edition.deliveries.all()
    Message.objects.update(state="accepted", settled_at=now() - timedelta(days=3))
    Message.objects.filter(pk=rejected.message_id).update(state="rejected")
    EditionDelivery.objects.filter(pk=dated.pk).update(delivered_on=today())
    edition.deliveries.create(to="authority", address=ARS)
    with record_effects() as effects:
        deliveries.update_edition_deliveries()
    assert [read_fields(row, "delivered_on") for row in (accepted, dated, rejected)] == [
        days_from_today(-3), today(), None,
    ]  # fmt: skip
    assert effects.emails == [("observatory.edition", ARS)]
