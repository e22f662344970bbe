"""« Messages envoyés » in the back office, and the local mailbox."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone

from cms.backoffice.roles import Role
from cms.mail.kinds import get_kind_label, get_safe_title
from cms.mail.message_queue import message_queue
from cms.mail.models import Message, State
from cms.mail.personal_data import erase_message_contents
from cms.mail.rules import LOCAL_DELIVERY_REPLY
from cms.mail.sender import drain
from cms.mail.services import AttachmentFile
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.queries import count_page_queries

pytestmark = pytest.mark.django_db


@pytest.fixture
def administrator(staff_client):
    return staff_client(Role.NETWORK_ADMINISTRATOR)


def in_state(message, state, **fields):
    fields = {"state": state, "lease_owner": message.uuid, "settled_at": timezone.now()} | fields
    Message.objects.filter(pk=message.pk).update(**fields)
    message.refresh_from_db()
    return message


class TestList:
    def test_list_shows_recipient_subject_and_status(self, administrator, make_message):
        in_state(make_message(subject="Convocation"), State.REJECTED)
        page = administrator.get("/admin/message/").text
        for expected in ("Convocation", "eva@chu.invalid", "Avis", "Non distribué"):
            assert expected in page

    def test_list_is_searched_by_email_or_subject(self, administrator, make_message):
        make_message(subject="Convocation")
        make_message(subject="Attestation", to="hugo@chu.invalid")
        for query in ("eva@chu", "convocation"):
            page = administrator.get("/admin/message/", {"q": query}).text
            assert "Convocation" in page
            assert "Attestation" not in page

    def test_list_is_filtered_by_state_kind_and_date(self, administrator, make_message):
        old = make_message(subject="Ancien")
        recent = make_message(subject="Récent", kind="tests.secret")
        Message.objects.filter(pk=old.pk).update(created_at=timezone.now() - timedelta(days=40))
        in_state(recent, State.REJECTED)
        a_week_ago = f"{timezone.localdate() - timedelta(days=7):%d/%m/%Y}"
        subject_by_query = {
            "state=rejected": "Récent", "state=queued": "Ancien", "kind=tests.secret": "Récent",
            f"since={a_week_ago}": "Récent", f"until={a_week_ago}": "Ancien",
        }  # fmt: skip
        for query, subject in subject_by_query.items():
            page = administrator.get(f"/admin/message/?{query}").text
            assert subject in page
            assert {"Récent": "Ancien", "Ancien": "Récent"}[subject] not in page

    def test_list_is_exported_as_csv(self, administrator, make_message):
        make_message(subject="Convocation")
        exported = administrator.get("/admin/message/?export=csv").getvalue().decode()
        assert "Convocation" in exported
        assert "Réponse du serveur" in exported

    @pytest.mark.parametrize("address", ["/admin/message/", "/boite-locale/"])
    def test_query_count_is_independent_of_row_count(self, administrator, make_message, address):
        for number in range(2):
            in_state(make_message(to=f"p{number}@chu.invalid"), State.UNCERTAIN)
        baseline_queries = count_page_queries(administrator, address)
        for number in range(2):
            in_state(make_message(to=f"q{number}@chu.invalid"), State.UNCERTAIN)
        assert count_page_queries(administrator, address) == baseline_queries <= 25


class TestDetailPage:
    def test_detail_shows_history_in_local_time(self, administrator, make_message, sink):

        sink.script_replies("rcpt", "450 greylisted")
        message = make_message()
        drain(message_queue)
        page = administrator.get(f"/admin/message/inspect/{message.pk}/").text
        assert "450 greylisted" in page
        assert f"{timezone.localtime():%d/%m/%Y %H:}" in page

    def test_detail_shows_message_in_isolated_frame(self, administrator, make_message):
        message = make_message(html="<html><head></head><body>Bonjour<script>alert(1)</script></body></html>")
        frame_url = f"/admin/message/mise-en-forme/{message.pk}/"
        page = administrator.get(f"/admin/message/inspect/{message.pk}/").text
        assert f'src="{frame_url}"' in page
        assert "allow-scripts" not in page
        assert "allow-same-origin" not in page
        frame = administrator.get(frame_url)
        assert 'target="_blank"' in frame.text
        policy = frame.headers["Content-Security-Policy"]
        assert "default-src 'none'" in policy
        assert "sandbox allow-popups" in policy
        assert "script" not in policy

    def test_a_confidential_text_is_never_shown(self, administrator, make_message):
        message = make_message(kind="tests.secret", text="le code 123456", html="<p>le code 123456</p>")
        assert "123456" not in administrator.get(f"/admin/message/inspect/{message.pk}/").text
        assert administrator.get(f"/admin/message/mise-en-forme/{message.pk}/").status_code == 404

    def test_detail_and_person_page_link_to_each_other(self, administrator, make_message):
        person = factories.create_person(first_name="Éva", last_name="Durand", email="eva@chu.invalid")
        message = make_message(recipient=person)
        detail_url = f"/admin/person/inspect/{person.pk}/"
        assert f'href="{detail_url}"' in administrator.get(f"/admin/message/inspect/{message.pk}/").text
        assert f'href="/admin/message/inspect/{message.pk}/"' in administrator.get(detail_url).text

    def test_people_manager_sees_only_that_message_was_sent(self, staff_client, make_message):
        client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
        person = factories.create_person(first_name="Éva", last_name="Durand", email="eva@chu.invalid")
        make_message(recipient=person, subject="Convocation")
        page = client.get(f"/admin/person/inspect/{person.pk}/").text
        assert (get_kind_label(Message.objects.get().kind) in page, "Convocation" in page) == (True, False)
        assert "/admin/message/" not in page

    def test_purged_message_cannot_be_resent_and_shows_guidance(self, administrator, make_message):
        message = in_state(make_message(kind="tests.secret", html=""), State.REJECTED, text="")
        page = administrator.get(f"/admin/message/inspect/{message.pk}/").text
        assert "Demandez un nouveau lien." in page
        assert "/renvoyer/" not in page


class TestActions:
    @pytest.mark.parametrize(
        ("action", "before", "after"),
        [
            ("renvoyer", State.UNCERTAIN, State.QUEUED),
            ("renvoyer", State.REJECTED, State.QUEUED),
            ("marquer-remis", State.UNCERTAIN, State.ACCEPTED),
            ("annuler", State.QUEUED, State.CANCELLED),
            ("annuler", State.CLAIMED, State.CANCELLED),
        ],
    )
    def test_staff_actions_change_message_state(self, administrator, make_message, action, before, after):
        message = in_state(make_message(), before)
        action_url = f"/admin/message/{action}/{message.pk}/"
        assert "Conséquences" in administrator.get(action_url).text
        administrator.post(action_url)
        message.refresh_from_db()
        assert message.state == after

    def test_outdated_action_shows_error(self, administrator, make_message):
        message = in_state(make_message(), State.ACCEPTED)
        page = administrator.post(f"/admin/message/annuler/{message.pk}/", follow=True).text
        assert "a maintenant le statut" in page


class TestUncertain:
    def uncertain(self, make_message, **fields):
        return in_state(make_message(**fields), State.UNCERTAIN)

    def test_selected_messages_are_resolved_together(self, administrator, make_message):
        messages = [self.uncertain(make_message, to=f"p{number}@chu.invalid") for number in range(3)]
        selected_ids = [message.pk for message in messages[:2]]
        administrator.post("/admin/message/marquer-remis/", {"selected": selected_ids})
        states = [Message.objects.get(pk=message.pk).state for message in messages]
        assert states == [State.ACCEPTED, State.ACCEPTED, State.UNCERTAIN]

    def test_dashboard_links_to_uncertain_messages(self, administrator, make_message):
        self.uncertain(make_message)
        page = administrator.get("/admin/taches/").text
        assert "E-mails dont l’envoi est à vérifier" in page
        assert "/admin/message/?state=uncertain" in page


class TestLocalMailbox:
    def test_local_mailbox_shows_links_text_and_attachments(self, client, make_message):
        message = make_message(
            text="Bonjour.\n\nOuvrir :\nhttp://testserver/compte/lien/cle/\n\nhttp://testserver\n",
            attachments=[AttachmentFile("ordre du jour.pdf", "application/pdf", b"%PDF")],
        )
        assert message.subject in client.get("/boite-locale/").text
        page = client.get(f"/boite-locale/{message.uuid}/").text
        assert "À suivre dans ce message" in page
        assert page.count("http://testserver/compte/lien/cle/</a>") == 2
        assert "ordre du jour.pdf" in page
        file = client.get(f"/boite-locale/{message.uuid}/pieces/{message.attachments.get().pk}/")
        assert file.content == b"%PDF"
        assert file.headers["Content-Disposition"] == 'attachment; filename="ordre du jour.pdf"'
        frame = client.get(f"/boite-locale/{message.uuid}/mise-en-forme/")
        assert "sandbox allow-popups" in frame.headers["Content-Security-Policy"]

    @pytest.mark.parametrize(("site", "port"), [("http://localhost:8001", 8001), ("https://a.invalid", 8000)])
    def test_links_follow_the_port_of_a_local_site(self, client, make_message, settings, site, port):
        link = "http://localhost:8000/lien/"
        message = make_message(text=link, html=f'<a href="{link}">Ouvrir</a>')
        settings.SITE_URL = site
        for subpath in ("", "mise-en-forme/"):
            page = client.get(f"/boite-locale/{message.uuid}/{subpath}").text
            assert f'href="http://localhost:{port}/lien/"' in page

    def test_local_mailbox_shows_reply_address_and_state_once(self, client, make_message):
        message = make_message(reply_to="eva@reseau.invalid")
        in_state(message, State.ACCEPTED, reply=LOCAL_DELIVERY_REPLY)
        page = client.get(f"/boite-locale/{message.uuid}/").text
        assert "<dd>eva@reseau.invalid</dd>" in page
        assert page.count(LOCAL_DELIVERY_REPLY) == 1

    def test_local_mailbox_is_searched_by_email(self, client, make_message):
        make_message(subject="Pour Éva")
        make_message(subject="Pour Hugo", to="hugo@chu.invalid")
        page = client.get("/boite-locale/", {"a": "HUGO"}).text
        assert "Pour Hugo" in page
        assert "Pour Éva" not in page
        assert "Aucun e-mail n’est destiné" in client.get("/boite-locale/", {"a": "personne"}).text

    def test_local_mailbox_returns_404_when_disabled(self, client, make_message, settings):
        settings.OUTBOX_LOCAL_MAILBOX = False
        message = make_message(attachments=[AttachmentFile("a", "text/plain", b"a")])
        file = message.attachments.get()
        for subpath in (
            "",
            f"{message.uuid}/",
            f"{message.uuid}/mise-en-forme/",
            f"{message.uuid}/pieces/{file.pk}/",
        ):
            assert client.get(f"/boite-locale/{subpath}").status_code == 404


def test_warning_is_shown_without_mail_server(administrator, make_message):
    message = in_state(make_message(), State.ACCEPTED, reply=LOCAL_DELIVERY_REPLY)
    for url in ("/admin/message/", message.get_backoffice_url()):
        html = get_html(administrator.get(url))
        assert "Conservé dans la boîte locale" in html
    assert "/boite-locale/" in administrator.get("/admin/message/").text


@pytest.mark.parametrize(
    ("reply", "kept", "state"),
    [(LOCAL_DELIVERY_REPLY, LOCAL_DELIVERY_REPLY, LOCAL_DELIVERY_REPLY), ("OK <a@h.invalid>", "", "Délivré")],
)
def test_erased_email_still_says_whether_it_left_the_site(make_message, reply, kept, state):
    in_state(make_message(), State.ACCEPTED, reply=reply)
    erase_message_contents(Message.objects.all())
    message = Message.objects.get()
    assert (message.reply, message.get_state_display()) == (kept, state)


def test_upgrade_hides_the_subject_of_a_kind_that_nothing_sends(make_message):
    make_message(subject="Votre audition")
    Message.objects.update(kind="membership.hearing")
    import_module("cms.mail.migrations.0006_retired_kinds").replace_retired_kinds(apps, None)
    assert get_safe_title(Message.objects.get()) == "Autre e-mail"
