"""The reading of .eml and .msg files, and the formats that can be filed."""

import struct
from datetime import UTC, datetime

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from association.correspondence import received_emails
from association.correspondence.note_forms import NoteForm
from association.correspondence.received_emails import read_eml, read_msg
from cms.backoffice.file_types import COMPOUND_FILE_SIGNATURE

HEADERS = (
    b"From: =?iso-8859-1?Q?H=E9l=E8ne?= <h@chu.invalid>\r\nSubject: =?utf-8?B?UsOpdW5pb24=?=\r\n"
    b"Date: Fri, 03 May 2024 10:00:00 +0200\r\n"
)
SENDER = "Hélène <h@chu.invalid>"
PLAIN = b"Content-Type: text/plain\r\n\r\n"
HTML = b"Content-Type: text/html; charset=utf-8\r\n\r\n"
SECTOR = 512
#: A stream of this size is stored in plain sectors.
STREAM_SIZE = 4096
END_OF_CHAIN = 0xFFFFFFFE
NONE = 0xFFFFFFFF


def join_parts(subtype, *parts):
    boundary = b"--" + subtype
    body = b"".join(boundary + b"\r\n" + part + b"\r\n" for part in parts)
    return b"Content-Type: multipart/%b; boundary=%b\r\n\r\n%b%b--" % (subtype, subtype, body, boundary)


def build_msg(texts):
    """Return an Outlook message (MS-CFB, MS-OXMSG) with some texts, given as {property id: text}."""
    streams = {f"__substg1.0_{key:04X}001F": text.encode("utf-16-le") for key, text in texts.items()}
    streams["__properties_version1.0"] = bytes(32) + b"".join(
        struct.pack("<HH12x", 0x1F, key) for key in texts
    )
    entry = struct.Struct("<64sHBBIII36xIQ")
    directory = entry.pack("Root Entry".encode("utf-16-le"), 22, 5, 1, NONE, NONE, 1, END_OF_CHAIN, 0)
    chains = [0xFFFFFFFD, 2, END_OF_CHAIN]  # The table itself, then the two sectors of the directory.
    for number, name in enumerate(streams, start=1):
        sibling = number + 1 if number < len(streams) else NONE
        first = len(chains)
        encoded = name.encode("utf-16-le")
        directory += entry.pack(encoded, len(encoded) + 2, 2, 1, NONE, sibling, NONE, first, STREAM_SIZE)
        chains += [*range(first + 1, first + STREAM_SIZE // SECTOR), END_OF_CHAIN]
    header = struct.pack(
        "<16x5H6x10I", 62, 3, 0xFFFE, 9, 6, 0, 1, 1, 0, 4096, END_OF_CHAIN, 0, END_OF_CHAIN, 0, 0
    )
    return b"".join(
        [
            (COMPOUND_FILE_SIGNATURE + header).ljust(SECTOR, b"\xff"),
            struct.pack(f"<{len(chains)}I", *chains).ljust(SECTOR, b"\xff"),
            directory.ljust(2 * SECTOR, b"\0"),
            *(content.ljust(STREAM_SIZE, b"\0") for content in streams.values()),
        ]
    )


@pytest.mark.parametrize("start", [b"", b"\xef\xbb\xbf", b"\r\n"])
def test_headers_are_decoded(start):
    email = read_eml(start + HEADERS + PLAIN + b"Oui")
    assert (email.sender, email.subject) == (SENDER, "Réunion")
    assert email.sent_at == datetime(2024, 5, 3, 8, tzinfo=UTC)


@pytest.mark.parametrize(
    ("body", "text"),
    [
        (
            b"Content-Type: text/plain; charset=iso-8859-1\r\n"
            b"Content-Transfer-Encoding: quoted-printable\r\n\r\nL=92=E9t=\r\n=E9, 5 =80",
            "L’été, 5 €",
        ),
        (PLAIN + "Été".encode(), "Été"),
        (PLAIN + "Été".encode() + b"\xe9", f"Été\ufffd\n\n{received_emails.LOST_CHARACTERS_NOTICE}"),
        (b"Content-Type: text/plain; charset=us-ascii\r\n\r\n" + "Été".encode(), "Été"),
        (b"Content-Type: text/plain; charset=iso-8859-15\r\n\r\n5 \xa4", "5 €"),
        (b"Content-Type: text/plain; charset=inconnu\r\n\r\nOui", received_emails.UNKNOWN_CHARSET_NOTICE),
        (HTML + b"<style>p{}</style><p>&Eacute;t&eacute;</p><img src=x><p>1 &lt; 2", "Été\n\n1 < 2"),
        (join_parts(b"alternative", PLAIN + b"Oui", HTML + b"<b>Oui</b>"), "Oui"),
        (join_parts(b"alternative", PLAIN, HTML + b"<b>Oui</b>"), "Oui"),
        (
            join_parts(
                b"mixed", PLAIN + b"Un", b"Content-Type: image/png; name=a.png\r\n\r\n", PLAIN + b"Deux"
            ),
            "Un\n\nDeux\n\n[Joint à l’original : a.png]",
        ),
        (
            join_parts(
                b"mixed", PLAIN + b"Vu", b"Content-Type: message/rfc822\r\n\r\n" + HEADERS + PLAIN + b"Oui"
            ),
            f"Vu\n\n[Message transféré]\nDe : {SENDER}\nObjet : Réunion\n\nOui",
        ),
        (join_parts(b"mixed", PLAIN + b"Oui")[:-9], f"Oui\n\n{received_emails.INCOMPLETE_NOTICE}"),
        (b"Content-Type: application/pkcs7-mime\r\n\r\nMIAG", received_emails.NO_TEXT_NOTICE),
        (PLAIN + b"a" * 20_001, f"{'a' * 20_000}\n\n{received_emails.TRUNCATION_NOTICE}"),
    ],
    ids=lambda value: "",
)
def test_text_is_read_or_a_notice_says_why_not(body, text):
    assert read_eml(HEADERS + body).text == text


@pytest.mark.parametrize("body", [{0x1000: "Été\r\n\r\n \r\nOui"}, {0x1013: "<p>Été</p><p>Oui</p>"}])
def test_outlook_message_gives_the_address_of_its_sender_rather_than_an_exchange_path(body):
    sender = {0x0C1A: "Hélène", 0x0C1F: "/O=CHU/CN=HELENE", 0x5D01: "h@chu.invalid"}
    email = read_msg(build_msg({0x0037: "Réunion"} | sender | body))
    assert (email.sender, email.subject, email.text) == (SENDER, "Réunion", "Été\n\nOui")


def name_streams(names):
    return COMPOUND_FILE_SIGNATURE + names.encode("utf-16-le")


@pytest.mark.parametrize(
    ("name", "content", "refusal"),
    [
        ("lettre.pdf", b"%PDF-1.4", ""),
        ("scan.TIF", b"II*\0", ""),
        ("word.doc", name_streams("WordDocument"), ""),
        ("message.EML", HEADERS + PLAIN, ""),
        ("macro.doc", name_streams("WordDocument _VBA_PROJECT"), "pas reconnu"),
        ("script.bat", HEADERS, "pas reconnu"),
        ("cut.msg", build_msg({0x0037: "Réunion"})[:700], "illisible"),
        ("page.eml", b"<html></html>", "illisible"),
    ],
    ids=lambda value: "",
)
def test_letter_is_recognised_by_its_content(name, content, refusal):
    form = NoteForm({}, {"letter": SimpleUploadedFile(name, content)})
    assert form.is_valid() == (not refusal)
    assert refusal in str(form.errors)


def test_text_ends_with_the_recipients_so_that_an_erasure_finds_them():
    recipients = b"To: a@reseau.invalid\r\nCc: =?utf-8?Q?Zo=C3=A9_Canari?= <zoe@chu.invalid>\r\n"
    email = read_eml(HEADERS + recipients + PLAIN + b"Oui")
    assert email.text == "Oui\n\n[Adressé à\u00a0: a@reseau.invalid, Zoé Canari <zoe@chu.invalid>]"
