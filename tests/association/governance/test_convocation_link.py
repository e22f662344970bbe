"""The page that the link in a convocation opens."""

from datetime import timedelta
from pathlib import PurePath

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.urls import reverse
from django.utils import timezone

from association.governance.meetings.convocation_letter import render_convocation_pdf
from association.governance.meetings.services import convocation
from association.governance.meetings.services.document_bundles import (
    BUNDLE_STORAGE_FOLDER,
    build_document_bundles,
)
from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.governance.models import AgendaDocument, Answer, Meeting, Proxy
from association.membership.representatives.models import Representative
from association.people.models import PersonEmail
from association.people.services.emails import add_email
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from cms.mail.models import Message
from tests import factories
from tests.association.governance.convocation_helpers import get_convocation_link, get_emailed_link
from tests.association.governance.factories import (
    create_assembly,
    create_deputy,
    get_participant,
    reload_meeting,
    start_meeting,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.images import make_png
from tests.public_site import make_site
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    make_site()
    return create_assembly()


def last_message(kind):
    return Message.objects.filter(kind=f"governance.{kind}").order_by("pk").last()


def test_opening_the_link_answers_nothing_and_answering_twice_records_one_answer(client, meeting):
    path = get_convocation_link(meeting, "Hôpitaux 1")
    assert "Salle Garonne" in get_html(client.get(path))
    assert not Answer.objects.exists()

    for _ in range(2):
        client.post(path, {"kind": "present"})

    answer = Answer.objects.get()
    assert (answer.kind, answer.via, str(answer.participant)) == ("present", "link", "Hôpitaux 1")


def test_proxy_holder_is_chosen_among_eligible_members(client, meeting):
    client.post(get_convocation_link(meeting, "Hôpitaux 3"), {"kind": "absent"})
    client.post(get_convocation_link(meeting, "Hôpitaux 4"), {"kind": "present"})
    path = get_convocation_link(meeting, "Hôpitaux 1")
    offered = get_html(client.get(path))
    assert "Hôpitaux 2" in offered and "présence confirmée" in offered
    assert "Hôpitaux 3" not in offered, "it said that it does not come"
    assert "Libéraux 1" not in offered, "another college"
    assert "Choisissez à qui" in get_html(client.post(path, {"kind": "proxy"}))
    page = client.post(
        path, {"kind": "proxy", "holder": get_participant(meeting, "Hôpitaux 4").pk}, follow=True
    )
    assert "Vous donnez pouvoir aux Hôpitaux 4" in get_html(page)
    assert (
        last_message("proxy_received").address
        == get_participant(meeting, "Hôpitaux 4").person.preferred_email
    )
    client.post(path, {"kind": "proxy", "holder": "blank"})
    assert Proxy.objects.get(ended_at=None).holder is None
    assert (
        last_message("proxy_taken_back").address
        == get_participant(meeting, "Hôpitaux 4").person.preferred_email
    )


def test_declined_proxy_returns_to_giver(client, meeting):
    giver, holder = (get_convocation_link(meeting, name) for name in ("Hôpitaux 1", "Hôpitaux 2"))
    client.post(giver, {"kind": "proxy", "holder": get_participant(meeting, "Hôpitaux 2").pk})
    page = get_html(client.get(holder))
    assert "Pouvoirs reçus" in page and "Hôpitaux 1" in page
    assert "Je donne pouvoir" not in page, "whoever holds a proxy comes"

    for _ in range(2):
        client.post(holder, {"operation": "decline", "proxy": Proxy.objects.get().pk})

    assert Proxy.objects.get().end_reason == Proxy.EndReason.DECLINED
    assert "Votre pouvoir n’a plus de mandataire" in get_html(client.get(giver))


def test_guessing_ids_reveals_no_names(client, meeting):
    stranger = factories.create_person(last_name="Inconnue")
    page = get_html(
        client.post(
            get_convocation_link(meeting, "Hôpitaux 1"),
            {"kind": "deputy", "deputy": stranger.pk},
            follow=True,
        )
    )
    assert "Cette personne n’est pas suppléante" in page and "Inconnue" not in page
    assert not Answer.objects.exists()


def test_deputy_can_be_announced_then_withdrawn(client, meeting):
    deputy = create_deputy(get_participant(meeting, "Hôpitaux 1").organisation)
    path = get_convocation_link(meeting, "Hôpitaux 1")
    assert "Mon suppléant vient&nbsp;: Claude Second" in get_html(client.get(path))
    client.post(path, {"kind": "deputy", "deputy": deputy.pk})
    deputy_path = get_emailed_link("second@membres.invalid")
    page = get_html(client.get(deputy_path))
    assert "Votre présence est attendue à cette séance" in page and "Je viens" not in page
    assert "C’est à Alix de Hôpitaux 1 de répondre" in get_html(client.post(deputy_path, {"kind": "present"}))
    for _ in range(2):
        client.post(deputy_path, {"operation": "withdraw"})
    assert Answer.objects.count() == 2
    assert "Claude Second ne peut pas venir à votre place" in get_html(client.get(path))
    assert get_convocation_link(meeting, "Hôpitaux 1") and last_message("deputy_away")
    client.post(path, {"kind": "deputy", "deputy": deputy.pk})
    client.post(path, {"kind": "present"})
    assert last_message("deputy_released").address == "second@membres.invalid"
    assert "votre présence n’est pas nécessaire" in get_html(client.get(deputy_path))
    assert "Votre présence n’est plus attendue" in get_html(
        client.post(deputy_path, {"operation": "withdraw"})
    )


def test_deputy_answers_when_seat_has_no_holder(client, meeting):
    organisation = get_participant(meeting, "Hôpitaux 1").organisation
    deputy = create_deputy(organisation)
    Representative.objects.filter(organisation=organisation, kind="holder").update(
        end_on=timezone.localdate()
    )
    path = ConvocationLink(get_participant(meeting, "Hôpitaux 1"), deputy).path
    client.post(path, {"kind": "present"})
    assert Answer.objects.get().kind == "present"


def test_link_sent_to_unverified_email_expires_when_better_email_is_known(client, meeting):
    holder = get_participant(meeting, "Hôpitaux 1").person
    holder.emails.update(source=PersonEmail.FROM_APPLICATION, verified_at=None)
    path = ConvocationLink(get_participant(meeting, "Hôpitaux 1"), holder).path
    assert client.get(path).status_code == 200
    add_email(person=holder, address="eva@chu.invalid")
    assert "ne mène plus" in get_html(client.get(path)) or client.get(path).status_code == 404


def test_only_proxy_can_be_given_after_meeting_opens(client, meeting):
    path = get_convocation_link(meeting, "Hôpitaux 1")
    start_meeting(meeting)
    assert "Cette séance est en cours" in get_html(client.post(path, {"kind": "present"}))
    assert not Answer.objects.exists()
    assert "Je viens" not in get_html(client.get(path))
    page = client.post(
        path, {"kind": "proxy", "holder": get_participant(meeting, "Hôpitaux 2").pk}, follow=True
    )
    assert "Vous donnez pouvoir aux Hôpitaux 2" in get_html(page)


def test_forged_or_expired_link_shows_message_and_changes_nothing(client, meeting):
    holder = get_participant(meeting, "Hôpitaux 1")
    token = ConvocationLink(holder, holder.person).token
    other_token = ConvocationLink(
        get_participant(meeting, "Hôpitaux 2"), get_participant(meeting, "Hôpitaux 2").person
    ).token
    forged = [f"{other_token.split(':')[0]}:{token.split(':', 1)[1]}", token[:-1], "é", "x" * 3000]
    mismatched_token = ConvocationLink(holder, get_participant(meeting, "Hôpitaux 2").person).token
    paths = [reverse("governance_convocation", args=[bad_link]) for bad_link in (*forged, mismatched_token)]

    def assert_invalid_link(path):
        for response in (client.get(path), client.post(path, {"kind": "absent"})):
            assert response.status_code == 404 and "Ce lien n’est plus valable" in get_html(response)
            assert response["Referrer-Policy"] == "strict-origin" and "no-store" in response["Cache-Control"]

    for path in paths:
        assert_invalid_link(path)
    valid_path = reverse("governance_convocation", args=[token])
    representation = Representative.objects.filter(person=holder.person)
    representation.update(end_on=timezone.localdate())  # The person no longer represents the member.
    assert_invalid_link(valid_path)
    assert_invalid_link(reverse("governance_document", args=[token, 1]))
    representation.update(end_on=None)
    assert client.get(valid_path).status_code == 200
    yesterday = timezone.now() - timedelta(days=1)
    Meeting.objects.update(starts_at=yesterday - timedelta(hours=3), ends_at=yesterday)
    assert_invalid_link(valid_path)
    assert not Answer.objects.exists()


def test_cancelled_meeting_shows_reason(client, meeting):
    path = get_convocation_link(meeting, "Hôpitaux 1")
    convocation.cancel(meeting=meeting, reason="Salle inondée")
    page = get_html(client.get(path))
    assert "Cette séance est annulée" in page and "Salle inondée" in page and "Je viens" not in page
    assert "Cette séance est annulée" in get_html(client.post(path, {"kind": "present"}))
    assert not Answer.objects.exists()


def test_link_serves_documents_and_calendar_file_but_nothing_confidential(client, meeting):
    first, second = meeting.items.all()[:2]
    type(second).objects.filter(pk=second.pk).update(audience="confidential")
    document, confidential_document = (
        AgendaDocument.objects.create(item=item, title=title, file=ContentFile(b"%PDF-1.4", name="a.pdf"))
        for item, title in ((first, "Rapport moral"), (second, "Litige en cours"))
    )
    convocation.invite_guest(
        meeting=reload_meeting(meeting), person=factories.create_person(email="invite@essais.invalid")
    )
    path = get_convocation_link(meeting, "Hôpitaux 1")
    page = get_html(client.get(path))
    assert f"{path}documents/{document.pk}/" in page and "remis en séance" in page
    printed = parse_pdf(render_convocation_pdf(reload_meeting(meeting))).words
    assert "Rapport moral" in printed and "Litige en cours" not in printed + page
    assert f"{path}documents/{confidential_document.pk}/" not in page
    document_response = client.get(f"{path}documents/{document.pk}/")
    assert (
        document_response.getvalue() == b"%PDF-1.4"
        and "rapport-moral.pdf" in document_response["Content-Disposition"]
    )
    assert client.get(f"{path}documents/{confidential_document.pk}/").status_code == 404
    guest_path = get_emailed_link("invite@essais.invalid")
    assert "réservé aux membres" in get_html(client.get(guest_path))
    assert client.get(f"{guest_path}documents/{document.pk}/").status_code == 404
    calendar = client.get(f"{path}rendez-vous/")
    assert b"BEGIN:VEVENT" in calendar.content and calendar["Content-Type"].startswith("text/calendar")


def test_documents_are_merged_into_one_file_with_bookmarks(client, meeting):
    pdf = render_convocation_pdf(meeting)
    files = {"Rapport.pdf": pdf, "Photo.png": make_png(), "Budget.xlsx": b"PK", "Abîmé.pdf": b"%PDF-1.4"}
    for item, (name, content) in zip(meeting.items.all(), files.items(), strict=False):
        item.documents.create(title=PurePath(name).stem, file=ContentFile(content, name=name))
    path = get_convocation_link(meeting, "Hôpitaux 1")
    assert f'{path}documents/"' not in get_html(client.get(path))
    build_document_bundles.call()
    assert f'{path}documents/"' in get_html(client.get(path))
    bundle = b"".join(client.get(f"{path}documents/"))
    parsed = parse_pdf(bundle)
    assert parsed.pages == 1 + parse_pdf(pdf).pages + 1
    assert all(
        title in parsed.words for title in ("Rapport , page 2", "Photo , page", "Budget – à télécharger")
    )
    assert "Abîmé – à télécharger à part" in parsed.words
    assert bundle.count(b"/Dest") >= 3, "bookmarks"

    # Once a document changes, the outdated bundle is no longer served and its file is deleted.
    AgendaDocument.objects.filter(title="Rapport").update(title="Rapport corrigé")
    assert client.get(f"{path}documents/").status_code == 404
    for _ in range(2):
        build_document_bundles.call()
    assert len(storages["private"].listdir(BUNDLE_STORAGE_FOLDER)[1]) == 1


def test_action_by_link_records_signed_in_user(client, meeting, create_staff_user):
    """A proxy that staff give through a member's link is not attributed to the member."""
    path = get_convocation_link(meeting, "Hôpitaux 1")
    insider = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    client.force_login(insider)
    client.post(path, {"kind": "proxy", "holder": get_participant(meeting, "Hôpitaux 2").pk})
    for record, user_field in ((Proxy.objects.get(), "recorded_by"), (Answer.objects.get(), "answered_by")):
        assert (record.via, getattr(record, user_field)) == ("link", insider)
    entry = AuditEntry.objects.get(action="governance.give_proxy")
    assert (entry.user, entry.data["link"]) == (insider, get_participant(meeting, "Hôpitaux 1").person_id)
    assert "Pouvoir donné, par un lien personnel" in entry.message
    client.logout()
    client.post(get_convocation_link(meeting, "Hôpitaux 3"), {"kind": "present"})
    last = AuditEntry.objects.filter(action="governance.answer").latest("pk")
    assert (last.user, last.data["link"]) == (None, get_participant(meeting, "Hôpitaux 3").person_id)
