"""MIME structure of e-mails: headers, both parts and attachments."""

from datetime import UTC, datetime
from email import message_from_bytes, policy

import pytest
from django.core.mail import EmailMessage, EmailMultiAlternatives, send_mail
from hypothesis import given
from hypothesis import strategies as st

from cms.mail import rules
from cms.mail.message_queue import compose_message
from cms.mail.models import Attachment, Message, State
from cms.mail.services import AttachmentFile


def compose_and_parse(message):
    """Return the message as a recipient's mail client parses it."""
    return message_from_bytes(compose_message(message), policy=policy.default)


def get_only_message(address="eva@chu.invalid"):
    return Message.objects.get(address=address)


@pytest.mark.django_db
class TestHeaders:
    def test_headers_mark_automated_french_message(self, make_message, settings):
        settings.DEFAULT_FROM_EMAIL = "contact@reseau.invalid"
        message = make_message(subject="Réunion d’été", reply_to="secretariat@reseau.invalid")
        parsed = compose_and_parse(message)
        assert parsed["Subject"] == "Réunion d’été"
        assert parsed["To"] == "eva@chu.invalid"
        assert parsed["From"].addresses[0].addr_spec == "contact@reseau.invalid"
        assert parsed["From"].addresses[0].display_name, "the network's name stands before its address"
        assert parsed["Reply-To"] == "secretariat@reseau.invalid"
        assert parsed["Message-ID"] == message.message_id
        assert message.message_id.endswith("@testserver>")
        assert parsed["Date"].datetime == message.created_at.replace(microsecond=0)
        assert (parsed["Auto-Submitted"], parsed["Content-Language"]) == ("auto-generated", "fr")
        assert "Bcc" not in parsed

    def test_output_is_seven_bit_with_short_lines(self, make_message):
        make_message(
            subject="É" * 500,
            text="é" * 5_000 + "\n",
            html="<p>" + "ç" * 5_000 + "</p>",
            attachments=[AttachmentFile("compte rendu d’été.txt", "text/plain", "déjà\n".encode("latin-1"))],
        )
        data = compose_message(get_only_message())
        assert data.isascii()
        lines = data.split(b"\r\n")
        assert b"\n" not in b"".join(lines)
        assert max(map(len, lines)) < 998
        assert message_from_bytes(data, policy=policy.default)["Subject"] == "É" * 500

    def test_output_is_deterministic(self, make_message):
        make_message(attachments=[AttachmentFile("a.pdf", "application/pdf", b"%PDF")])
        assert compose_message(get_only_message()) == compose_message(get_only_message())

    @pytest.mark.parametrize("field", ["subject", "reply_to", "sender"])
    def test_header_injection_is_prevented(self, make_message, field):
        make_message(**{field: '"Réseau\r\nBcc: tous@chu.invalid\n\nCorps" <a@chu.invalid>'})
        parsed = compose_and_parse(get_only_message())
        assert "Bcc" not in parsed
        assert parsed.get_body(("plain",)).get_content().splitlines() == ["Bonjour."]

    def test_custom_header_cannot_duplicate_or_override_standard_ones(self, make_message):
        given_headers = {
            "message-id": "<autre@ailleurs>", "TO": "autre@chu.invalid", "Content-Type": "text/evil",
            "X-Suivi": "un\r\nBcc: b@chu.invalid",
        }  # fmt: skip
        parsed = compose_and_parse(make_message(headers=given_headers))
        assert len(parsed.get_all("Message-ID")) == len(parsed.get_all("To")) == 1
        assert parsed["To"] == "eva@chu.invalid"
        assert parsed["X-Suivi"] == "un Bcc: b@chu.invalid"

    def test_invalid_header_raises_error(self, make_message):
        with pytest.raises(ValueError, match="header"):
            make_message(headers={"X-A: b\r\nBcc": "c"})

    def test_quotes_and_backslashes_in_sender_name_are_replaced(self, make_message, settings):
        settings.DEFAULT_FROM_EMAIL = "contact@reseau.invalid"
        from cms.mail import identity

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(
                identity, "get_current_identity", lambda: identity.SenderIdentity('Réseau "Onco", Sud\\Ouest')
            )
            parsed = compose_and_parse(make_message())
        assert parsed["From"].addresses[0].display_name == "Réseau ’Onco’, Sud’Ouest"
        assert parsed["From"].addresses[0].addr_spec == "contact@reseau.invalid"


@pytest.mark.django_db
class TestParts:
    def test_parts_are_ordered_text_html_attachments(self, make_message):
        make_message(attachments=[AttachmentFile("ordre du jour.pdf", "application/pdf", b"%PDF-1.7")])
        parsed = compose_and_parse(get_only_message())
        assert parsed.get_content_type() == "multipart/mixed"
        alternative, file = parsed.iter_parts()
        assert [part.get_content_type() for part in alternative.iter_parts()] == ["text/plain", "text/html"]
        assert (file.get_filename(), file.get_content()) == ("ordre du jour.pdf", b"%PDF-1.7")

    def test_attachment_bytes_are_preserved_and_filename_is_cleaned(self, make_message):
        content = "nom;prénom\r\n".encode("cp1252") + bytes(range(256))
        make_message(attachments=[AttachmentFile('liste "d’été"\r\n2.csv', "text/csv", content)])
        (file,) = compose_and_parse(get_only_message()).iter_attachments()
        assert file.get_payload(decode=True) == content
        assert file.get_filename() == 'liste "d’été" 2.csv'
        assert file.get_content_type() == "text/csv"

    def test_invalid_content_type_is_tolerated(self, make_message):
        make_message(attachments=[AttachmentFile("x", "n’importe quoi", b"x")])
        (file,) = compose_and_parse(get_only_message()).iter_attachments()
        assert file.get_payload(decode=True) == b"x"

    def test_text_part_is_generated_for_html_only_message(self, make_message):
        make_message(text="", html="<p>Bonjour <b>Éva</b></p>")
        assert compose_and_parse(get_only_message()).get_body(("plain",)).get_content().splitlines() == [
            "Bonjour Éva"
        ]

    def test_unstorable_characters_are_removed(self, make_message):
        make_message(subject="a\x00b", text="ligne\x00 1\r\nligne\x07 2\rligne 3\ud800", html="<p>\x00</p>")
        message = get_only_message()
        assert (message.subject, message.text) == ("ab", "ligne 1\nligne 2\nligne 3")

    @pytest.mark.hypothesis
    def test_any_content_round_trips(self):
        message = Message(
            sender="contact@reseau.invalid",
            address="eva@chu.invalid",
            message_id="<a@b>",
            created_at=datetime(2026, 1, 1, tzinfo=UTC),
        )
        message.pk = 1
        message._prefetched_objects_cache = {"attachments": Attachment.objects.none()}

        @given(st.text(), st.text(max_size=600))
        def read_as_written(text, subject):
            message.subject = rules.clean_header_text(subject)[:500]
            message.text = rules.clean_body_text(f"–{text}")
            message.html = rules.clean_body_text(f"<p>{text}</p>")
            data = compose_message(message)
            assert data.isascii()
            parsed = message_from_bytes(data)
            assert len(parsed.get_all("Subject")) == len(parsed.get_all("To")) == 1
            plain = parsed.get_payload(0).get_payload(decode=True).decode().replace("\r\n", "\n")
            assert plain.rstrip("\n") == message.text.rstrip("\n")

        read_as_written()


@pytest.mark.django_db
class TestFromDjango:
    """send_mail and EmailMessage, as Wagtail and allauth use them."""

    def test_each_recipient_gets_separate_message_without_other_recipients(self):
        mail = EmailMessage(
            "Objet", "Texte", None, ["a@chu.invalid", "Éva <B@chu.invalid>"],
            cc=["b@chu.invalid"],
        )  # fmt: skip
        mail.bcc = ["c@chu.invalid"]
        mail.send()
        assert sorted(Message.objects.values_list("address", flat=True)) == [
            "a@chu.invalid", "b@chu.invalid", "c@chu.invalid",
        ]  # fmt: skip
        assert "b@chu.invalid" not in compose_message(get_only_message("a@chu.invalid")).decode()

    def test_invalid_recipient_is_rejected_and_others_are_queued(self):
        send_mail("Objet", "Texte", None, ["pas une adresse", "a@chu.invalid"])
        assert get_only_message("a@chu.invalid").state == State.QUEUED
        rejected = get_only_message("pas une adresse")
        assert (rejected.state, rejected.reply) == (
            State.REJECTED,
            "Cette adresse e-mail n’est pas valide.",
        )

    def test_attachments_and_non_html_alternatives_are_kept(self):
        mail = EmailMultiAlternatives("Objet", "Texte", None, ["eva@chu.invalid"])
        mail.attach_alternative("<p>Texte</p>", "text/html")
        mail.attach_alternative("BEGIN:VCALENDAR", "text/calendar")
        mail.attach("note.txt", "déjà", "text/plain")
        mail.attach(None, EmailMessage("Transféré", "Corps", None, ["x@chu.invalid"]), "message/rfc822")
        mail.send()
        files = list(compose_and_parse(get_only_message()).iter_attachments())
        assert [file.get_content_type() for file in files][:2] == ["text/calendar", "text/plain"]
        assert files[1].get_payload(decode=True) == "déjà".encode()
        assert b"Corps" in bytes(get_only_message().attachments.last().content)

    def test_very_long_idempotency_key_prevents_duplicates(self):
        for _ in range(2):
            EmailMessage(
                "Objet", "Texte", None, ["eva@chu.invalid"], headers={"X-Outbox-Key": "k" * 500}
            ).send()
        assert Message.objects.count() == 1
        assert "X-Outbox-Key" not in get_only_message().headers


@pytest.mark.django_db
@pytest.mark.parametrize("reply_to", [f"formation@{'é' * 60}.fr", "é <<a@", "é" + "(" * 250])
def test_invalid_reply_to_does_not_block_message(make_message, reply_to):
    make_message(reply_to=reply_to)
    assert compose_and_parse(get_only_message())["To"] == "eva@chu.invalid"
