"""MIME composition of a campaign's e-mails: the shared text is encoded once, then personalized.

Soft line breaks (RFC 2045 §6.7) surround each merge tag value, so that no line is ever too long.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from email.utils import format_datetime, formataddr, parseaddr, quote
from functools import lru_cache
from html import escape
from typing import Self

from django.conf import settings
from django.utils import timezone

from cms.mail import bounces, identity, mime
from cms.mail.rules import clean_header_text, to_envelope_address
from newsletter.audiences.services import links
from newsletter.issues.merge_tags import PERSONAL_TAGS, fill_merge_tags, split_on_tags
from newsletter.sending.models import Campaign, Delivery
from newsletter.sending.tracked_links import rewrite_links

#: The name of the queue of newsletters. It is signed into bounce addresses, and must not change.
NEWSLETTER_QUEUE_NAME = "letter"
SOFT_LINE_BREAK = b"=\r\n"

#: An address appears in both parts of an e-mail, and many recipients share a reason for receiving it.
encode_cached = lru_cache(maxsize=1024)(mime.encode_text)


@dataclass(frozen=True)
class EncodedTemplate:
    """A body split on its merge tags, with the fixed parts already encoded as quoted-printable."""

    fixed: tuple
    names: tuple
    html: bool

    @classmethod
    def from_text(cls, text: str, *, html: bool = False) -> Self:
        parts = split_on_tags(text)
        return cls(tuple(encode_cached(part) for part in parts[::2]), tuple(parts[1::2]), html)

    def render_for(self, values: Mapping[str, str]) -> bytes:
        """Return the encoded body with one recipient's values."""
        chunks = [self.fixed[0]]
        encoded_values = {}
        for name, after in zip(self.names, self.fixed[1:], strict=True):
            if name not in encoded_values:
                value = values.get(name) or PERSONAL_TAGS.get(name, ("", ""))[1]
                encoded_values[name] = encode_cached(escape(value) if self.html else value)
            chunks += [SOFT_LINE_BREAK, encoded_values[name], SOFT_LINE_BREAK, after]
        return b"".join(chunks)


class CampaignEmailBuilder:
    """Builder of the e-mails of one campaign."""

    def __init__(self, campaign: Campaign) -> None:
        self.campaign = campaign
        self.text = EncodedTemplate.from_text(campaign.text)
        self.html = EncodedTemplate.from_text(rewrite_links(campaign), html=True)
        self.sender = to_envelope_address(parseaddr(settings.NEWSLETTER_FROM_EMAIL)[1])
        self.host = self.sender.rpartition("@")[2]
        self.subject_is_personal = len(split_on_tags(campaign.subject)) > 1
        self.shared_subject = self.subject({})
        self.shared_headers = self.headers()

    def message(self, delivery: Delivery, address: str) -> bytes:
        """Return the raw e-mail of a delivery, which is identical at every attempt.

        Args:
            address: The recipient's address, as given in the SMTP envelope.
        """
        reader = ("p", delivery.person_id) if delivery.person_id else ("c", delivery.contact_id)
        token = links.sign_recipient_token(*reader, self.campaign.issue.newsletter_id, delivery.address)
        values = delivery.values | links.get_footer_links(token)
        personal_headers = {
            "Subject": self.subject(values) if self.subject_is_personal else self.shared_subject,
            "To": address,
            "Message-ID": f"<c{self.campaign.pk}.d{delivery.pk}@{self.host}>",
            "List-Unsubscribe": f"<{values['desabonnement']}>",
            **bounces.get_bounce_headers(NEWSLETTER_QUEUE_NAME, delivery.pk),
        }
        return mime.build_message(
            self.shared_headers | personal_headers,
            text=self.text.render_for(values),
            html=self.html.render_for(values),
            boundary=f"{self.campaign.pk}-{delivery.pk}",
        )

    def subject(self, values: Mapping[str, str]) -> str:
        return mime.encode_header("Subject", fill_merge_tags(self.campaign.subject, values))

    def headers(self):
        """Return the shared headers, including the mailing list headers (RFC 2919, 2369, 8058)."""
        newsletter = self.campaign.issue.newsletter
        name = newsletter.sender_name or identity.get_current_identity().name
        return {
            "From": formataddr((clean_header_text(name), self.sender)),
            "Reply-To": to_envelope_address(newsletter.reply_to),
            "Date": format_datetime(timezone.localtime(self.campaign.began_at)),
            "List-Id": f"{_encode_list_name(newsletter.name)} <{newsletter.list_id}>",
            "List-Unsubscribe-Post": "List-Unsubscribe=One-Click",
            "List-Post": "NO",
            "X-Auto-Response-Suppress": "OOF, AutoReply",
            "Precedence": "bulk",
        }


@lru_cache(maxsize=4)
def get_composer(campaign_id: int) -> CampaignEmailBuilder:
    """Return the cached CampaignEmailBuilder of a campaign."""
    return CampaignEmailBuilder(Campaign.objects.select_related("issue__newsletter").get(pk=campaign_id))


def _encode_list_name(name: str) -> str:
    """Quote or encode a name for the List-Id header, which accepts only ASCII."""
    name = clean_header_text(name)
    return f'"{quote(name)}"' if name.isascii() else mime.encode_header("List-Id", name)
