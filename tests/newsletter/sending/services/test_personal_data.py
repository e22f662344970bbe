"""Tests of the anonymisation of deliveries."""

from association.people.models import Person
from cms.privacy.subjects import Subject
from newsletter.audiences.models import Contact
from newsletter.sending import personal_data
from newsletter.sending.models import Delivery
from tests.newsletter.audiences.factories import create_contact, create_person
from tests.newsletter.sending.factories import create_campaign, create_delivery, get_states, minutes_ago


def test_anonymising_keeps_the_outcomes_and_the_date_of_each_recipients_last_email(campaign, issues):
    anne = create_person("anne")
    luc, zoe, kept = (create_contact(name) for name in ("luc", "zoe", "kept"))
    Contact.objects.filter(pk=kept.pk).update(last_used_at=(later := minutes_ago(1)))
    to_anne = create_delivery(campaign, to=anne)
    to_luc = create_delivery(campaign, luc.address, to=luc, settled_at=minutes_ago(40))
    create_delivery(campaign, kept.address, to=kept)
    create_delivery(campaign, zoe.address, "rejected", to=zoe)
    create_delivery(campaign, "attend@chu.invalid", "queued")
    create_delivery(create_campaign(issues[1]), "autre@chu.invalid")
    assert personal_data.anonymize_deliveries(campaign.deliveries.all()) == 5
    assert get_states(campaign) == ["accepted"] * 3 + ["rejected", "excluded"]
    assert Delivery.objects.exclude(address="").get().address == "autre@chu.invalid"
    assert Person.objects.get().last_used_at == to_anne.settled_at
    last_uses = Contact.objects.order_by("pk").values_list("last_used_at", flat=True)
    assert list(last_uses) == [to_luc.settled_at, None, later]


def test_delivery_expires_from_its_end_or_else_from_its_preparation(campaign, issues):
    expired = {
        create_delivery(campaign, "a@chu.invalid", settled_at=minutes_ago(50)),
        create_delivery(campaign, "b@chu.invalid", "excluded"),
    }
    create_delivery(campaign, "c@chu.invalid")
    create_delivery(campaign, "", "excluded", address_hash="")
    create_delivery(create_campaign(issues[1], prepared_at=minutes_ago(1)), state="queued")
    assert set(personal_data.get_expired_deliveries(minutes_ago(40))) == expired


def test_erasure_covers_former_addresses_and_names_but_a_self_service_export_does_not(campaign):
    anne = create_person("anne")
    own = {create_delivery(campaign, "avant@chu.invalid", to=anne), create_delivery(campaign)}
    create_delivery(campaign, "ancienne@chu.invalid", to=create_contact("anne"))
    named = create_delivery(campaign, "service@chu.invalid", values={"nom": "Anne Zola"})
    other = create_delivery(campaign, "luc@chu.invalid", values={"nom": "Luc Petit"})
    identity = {"person_id": anne.pk, "emails": ("anne@chu.invalid",), "names": (("Anne", "Zola"),)}
    assert set(personal_data.get_subject_deliveries(Subject(**identity, is_self_service=True))) == own
    rows = personal_data.get_subject_deliveries(Subject(**identity))
    assert set(Delivery.objects.exclude(pk__in=rows)) == {other}
    personal_data.erase_deliveries(rows, Subject(**identity))
    assert set(Delivery.objects.exclude(address="")) == {named, other}
    assert "Zola" not in Delivery.objects.get(pk=named.pk).values["nom"]
