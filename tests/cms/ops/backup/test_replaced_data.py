"""What a restore keeps of the database that it replaces. A rolled-back transaction plays the restore."""

from contextlib import contextmanager
from datetime import timedelta
from unittest.mock import Mock

import pytest
from django.db import transaction
from django.urls import reverse
from django.utils import timezone
from wagtail.models import Page

from association.finance.card.services import start_checkout
from association.finance.models import NumberSeries, Payment
from association.finance.rules import Series
from association.finance.services.numbering import settle_restore, take_number
from association.finance.tasks import read_open_checkouts
from association.people.models import ConsentPurpose, Person, PublicProfile, User
from association.people.services.consents import has_consented, record_consent
from association.privacy.models import ErasureRequest
from association.privacy.services.expiring import keep_people
from association.privacy.services.identities import Identity
from association.privacy.services.periods import get_period_lengths, set_retention_period
from association.privacy.services.purge import purge
from association.privacy.services.requests import grant_request, receive_request
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.opt_outs import get_opted_out
from cms.ops.backup import id_gap, replaced_data
from knowledge.following.models import Follower
from newsletter.audiences.models import Contact, SubscriptionPreference, address_hash
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.services.suppression_list import suppress
from newsletter.issues.models import IssuePage
from newsletter.issues.services import create_issue
from tests.association.finance.factories import make_invoice, reload_invoice, set_finance_settings
from tests.association.privacy.services.factories import create_row
from tests.clock import advance_clock
from tests.factories import create_person
from tests.knowledge.factories import create_published_guideline, get_guideline_status, publish_next_version
from tests.newsletter.audiences.factories import create_other_newsletter


@pytest.fixture(autouse=True)
def _site(db, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    set_finance_settings()


@contextmanager
def lost_by_a_restore(*, is_new_machine=False):
    """Back up, run the block, and restore. Yield a list that then holds the sentences of the losses."""
    advance_clock(timedelta(minutes=1))
    made_at = timezone.now()
    losses = []
    with transaction.atomic():
        yield losses
        with replaced_data.remembered(made_at, is_empty=is_new_machine):
            transaction.set_rollback(True)
    id_gap.skip_ids(replaced_data.plan_last_ids(made_at))
    losses += replaced_data.carry_over(made_at)


def test_no_number_of_any_series_is_given_twice():
    with lost_by_a_restore() as losses:
        lost_invoice = make_invoice(250)
        lost = {take_number(series, today()) for series in Series}
    assert any(lost_invoice.number in sentence and "250,00" in sentence for sentence in losses)
    assert replaced_data.get_losses() == losses
    assert make_invoice().number == f"F{today().year}-0003"
    assert lost.isdisjoint(take_number(series, today()) for series in Series)


def test_restore_that_loses_nothing_asks_nothing():
    make_invoice()
    with lost_by_a_restore() as losses:
        pass
    assert losses == []
    assert make_invoice().number.endswith("-0002")


def test_new_machine_numbers_nothing_until_the_last_numbers_are_confirmed():
    make_invoice()
    with lost_by_a_restore(is_new_machine=True):
        pass
    with lost_by_a_restore():  # A second restore does not lift the doubt.
        pass
    for series in set(Series) - {Series.IMPORTED}:
        with pytest.raises(BusinessRuleError, match="confirmer les derniers numéros"):
            take_number(series, today())
    last_numbers = dict(NumberSeries.objects.values_list("pk", "last_number"))
    invoices = NumberSeries.objects.get(prefix=Series.INVOICE)
    with pytest.raises(BusinessRuleError, match="au moins 1"):
        settle_restore(last_numbers=last_numbers | {invoices.pk: 0}, user=None)
    settle_restore(last_numbers=last_numbers | {invoices.pk: 7}, user=None)
    assert make_invoice().number.endswith("-0008")
    assert replaced_data.get_losses() == []


@pytest.mark.parametrize("reader", ["_read_origin", "_read_last_entry_id"])
def test_database_of_another_site_or_out_of_date_does_not_vouch_for_the_numbers(reader, monkeypatch):
    monkeypatch.setattr(replaced_data, reader, Mock(side_effect=[1, 2]))
    with lost_by_a_restore():
        pass
    with pytest.raises(BusinessRuleError, match="confirmer les derniers numéros"):
        make_invoice()


def test_restore_that_is_killed_and_run_again_forgets_nothing():
    with transaction.atomic():
        make_invoice()
        with replaced_data.remembered(timezone.now(), is_empty=False):
            transaction.set_rollback(True)
    with lost_by_a_restore():
        pass
    assert NumberSeries.objects.get(prefix=Series.INVOICE).last_number == 1


def test_accountant_is_led_to_confirm_the_numbers(staff_client):
    with lost_by_a_restore(is_new_machine=True):
        pass
    client = staff_client(Role.ACCOUNTANT)
    url = reverse("finance_after_restore")
    assert url in client.get("/admin/").text
    page = client.get(url)
    assert "HelloAsso" in page.text
    assert "Sauvegarde du" in page.text
    answers = {field.name: 4 for field in page.context["form"]}
    assert url not in client.post(url, answers, follow=True).text
    assert make_invoice().number.endswith("-0005")


@pytest.mark.parametrize("is_invoice_lost", [False, True])
def test_lost_card_payment_is_listed_and_recorded_again(helloasso, is_invoice_lost):
    invoice = make_invoice(80)
    with lost_by_a_restore() as losses:
        target = make_invoice(80) if is_invoice_lost else invoice
        start_checkout(
            target=target, amount=target.total, label="Place", page_url="https://reseau.invalid/p/"
        )
        helloasso.pay()
        read_open_checkouts()
        lost = Payment.objects.select_related("checkout").get()
    assert any(f"{lost.checkout.payment_number} de HelloAsso" in sentence for sentence in losses)
    read_open_checkouts()
    payment = Payment.objects.get()
    assert (payment.amount, payment.reference) == (80, lost.reference)
    assert payment.number != lost.number
    assert reload_invoice(invoice).outstanding == (80 if is_invoice_lost else 0)


def test_opt_outs_are_kept_even_of_somebody_whose_record_is_lost():
    person = create_person(email="eva@chu.invalid")
    with lost_by_a_restore():
        suppress(address="bloque@chu.invalid", reason="objection")
        contact = Contact.objects.create(address="hugo@presse.invalid")
        for subscriber in (person, contact):
            record_preference(subscriber=subscriber, newsletter=None, is_subscribed=False, source="link")
    people = {"bloque@chu.invalid": None, "eva@chu.invalid": person}
    assert get_opted_out(people) == set(people)
    assert not SubscriptionPreference.objects.get(address_hash=address_hash(contact.address)).is_subscribed


def test_withdrawn_consent_stays_withdrawn_and_its_profile_hidden():
    person = create_person()
    answer = {"person": person, "purpose": ConsentPurpose.PUBLIC_PROFILE, "source": "space"}
    record_consent(given=True, **answer)
    PublicProfile.objects.create(person=person, published=True)
    with lost_by_a_restore():
        record_consent(given=False, **answer)
    assert not has_consented(person, ConsentPurpose.PUBLIC_PROFILE)
    assert not PublicProfile.objects.get().published


def test_erased_person_does_not_come_back_but_one_deleted_by_mistake_does():
    erased = create_person(email="eva@chu.invalid")
    deleted = create_person()
    officer = User.objects.create_superuser(email="dpo@reseau.invalid")
    with lost_by_a_restore() as losses:
        grant_request(request=receive_request(person=erased, received_on=today(), by=officer), by=officer)
        Person.objects.filter(pk=deleted.pk).delete()
    assert losses == []
    assert list(Person.objects.filter(pk__in=[erased.pk, deleted.pk])) == [deleted]
    assert ErasureRequest.objects.get().state == ErasureRequest.State.DONE


def test_erased_assistant_does_not_come_back_and_her_colleague_stays():
    mailbox = "direction@chu.invalid"
    contacts = [
        create_row("organisations.OrganisationContact", name=name, email=mailbox)
        for name in ("Léa Durand", "Marc Roux")
    ]
    officer = User.objects.create_superuser(email="dpo@reseau.invalid")
    with lost_by_a_restore() as losses:
        request = receive_request(identity=Identity("Léa Durand", mailbox), received_on=today(), by=officer)
        grant_request(request=request, by=officer)
    assert losses == []
    assert list(type(contacts[1]).objects.all()) == [contacts[1]]
    assert ErasureRequest.objects.values_list("state", "name").get() == ("done", "")


def test_people_whom_staff_have_kept_outlast_the_next_purge():
    person = create_person()
    contact = Contact.objects.create(address="hugo@presse.invalid")
    advance_clock(timedelta(days=3 * 365 - 5))
    officer = User.objects.create_superuser(email="dpo@reseau.invalid")
    with lost_by_a_restore():
        for code in ("people.former_contacts", "audiences.contacts"):
            assert keep_people(code=code, ids=None, by=officer) == 1
    advance_clock(timedelta(days=10))
    purge()
    assert (Person.objects.not_erased().get(), Contact.objects.get()) == (person, contact)


def test_lengthened_retention_period_is_kept():
    with lost_by_a_restore():
        set_retention_period(code="audiences.contacts", length=60, by=None)
    assert get_period_lengths()["audiences.contacts"] == 60


def test_follower_who_left_is_not_written_to_again():
    page = Page.get_first_root_node()
    for name in ("reste", "part"):
        Follower.objects.create(page=page, email=f"{name}@chu.invalid")
    with lost_by_a_restore():
        Follower.objects.filter(email="part@chu.invalid").delete()
    assert Follower.objects.get().email == "reste@chu.invalid"


def test_number_of_a_lost_guideline_version_goes_to_no_other_text(site):
    lifecycle = create_published_guideline(site)
    with lost_by_a_restore() as losses:
        publish_next_version(lifecycle)
    assert any("Cancer du côlon" in sentence for sentence in losses)
    assert publish_next_version(get_guideline_status(lifecycle.page)).current_number == 3


def test_number_of_a_lost_issue_goes_to_no_other(site):
    newsletter = create_other_newsletter()
    with lost_by_a_restore():
        lost = create_issue(newsletter=newsletter, title="Perdue")
        IssuePage.objects.filter(pk=lost.pk).update(first_published_at=timezone.now())
    newsletter.refresh_from_db()
    assert create_issue(newsletter=newsletter, title="Suivante").number == lost.number + 1


def test_later_restore_of_an_archive_starts_beyond_an_earlier_one_on_any_machine():
    create_person()
    made_at = timezone.now()
    first = replaced_data.plan_last_ids(made_at)
    advance_clock(timedelta(days=1))
    second = replaced_data.plan_last_ids(made_at)
    assert all(second[name] - last > 80_000 for name, last in first.items())


@pytest.mark.parametrize("is_new_machine", [False, True])
def test_second_restore_of_one_archive_gives_no_id_of_the_first(is_new_machine):
    create_person()
    made_at = timezone.now()
    advance_clock(timedelta(hours=1))
    with transaction.atomic():
        id_gap.skip_ids(replaced_data.plan_last_ids(made_at))
        lost = [create_person().pk for _ in range(2)]
        with replaced_data.remembered(made_at, is_empty=is_new_machine):
            transaction.set_rollback(True)
    if is_new_machine:
        advance_clock(timedelta(minutes=1))
    id_gap.skip_ids(replaced_data.plan_last_ids(made_at))
    assert create_person().pk > max(lost)
