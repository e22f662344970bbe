"""Make and verify the signed tokens of personal links. Making a token writes nothing to the database."""

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any, Protocol, Self, TypeVar, cast

from django.conf import settings
from django.core import signing
from django.db.models import Model, QuerySet
from django.urls import reverse
from django.utils import timezone

from cms.core import merged_records
from cms.links.models import Revocation
from cms.security.keys import make_short_hashes, matches_any_signature

#: No request lasts longer than this.
MAX_REQUEST_DURATION = timedelta(minutes=2)
#: The purpose of the revocations that end a person's links that name no address. Their target is the person.
UNBOUND_LINKS = "unbound"
#: How many values every token holds.
REQUIRED_LENGTH = 4
#: The next values of most tokens: no recovery and no data. They are left out, to keep links short.
USUAL_ENDING: list[Any] = [0, None]


class Person(Protocol):
    """What a link needs to know of a person. The model is in an app that `cms` does not import."""

    pk: int
    links_revoked_at: datetime | None

    @property
    def is_erased(self) -> bool: ...

    @property
    def has_died(self) -> bool: ...

    @property
    def preferred_email(self) -> str | None: ...

    def get_emails(self) -> list[str]: ...

    def get_trusted_emails(self) -> list[str]: ...


#: A person, the e-mail address of a shared mailbox, or None for whoever holds the link.
Recipient = Person | str | None
Target = TypeVar("Target", bound=Model)


class PersonalLink[Target: Model]:
    """A link that lets one recipient act on one record, its target.

    `SomeLink(target).url` makes a link, and `SomeLink.load(token)` verifies one. A link of any purpose ends
    when it expires, when its recipient is erased or no longer acts for the target, when the address that it
    was sent to leaves their record, and when all of their links are revoked (`links_revoked_at`). It survives
    the merge of its target or recipient.

    Attributes:
        purpose: A unique name that salts the signature, so that a token serves no other purpose.
        url_name: The name of the URL pattern, whose only argument is `token`.
        max_age: How long a link lasts, or None if it lasts as long as its target.
        ends_with_unverified_email: False for a harmless link that is sent once. See `get_required_email()`.
        ends_with_death: False for a link that the heirs of its recipient still need.
        may_be_quoted: True if the link opens only what its e-mail is about, and neither votes nor signs.
            Otherwise the outbox gives that e-mail no Reply-To, because a reply quotes the link.
        own_mail_kinds: For a link that opens more than one matter, the only kinds of e-mail that may carry
            it, as shell patterns. In any other, the outbox replaces it with `request_url_name`.
        request_url_name: The name of the public page where such a link is asked for.
        sent_to: The address of the person that gets the link, if it is not their preferred one.
        data: A JSON value that a subclass adds to the token. It is signed, but not encrypted.
    """

    purpose: str
    url_name: str
    max_age: timedelta | None = None
    ends_with_unverified_email = True
    ends_with_death = True
    may_be_quoted = False
    own_mail_kinds: tuple[str, ...] = ("*",)
    request_url_name = ""

    def __init__(self, target: Target, recipient: Recipient = None, *, sent_to: str = "") -> None:
        self.target = target
        self.sent_to = sent_to
        self.recipient = self.get_recipient() if recipient is None else recipient
        self.issued_at = timezone.now()
        # In a loaded link, this differs from `target.pk` if the target has been merged into another record.
        self.original_target_id = target.pk
        self.data: Any = None

    @classmethod
    def get_queryset(cls) -> QuerySet[Target]:
        """Return the records that a link may open today."""
        raise NotImplementedError

    @classmethod
    def get_target(cls, pk: int) -> Target | None:
        return merged_records.get_record_or_successor(cls.get_queryset(), pk)

    def get_recipient(self) -> Recipient:
        """Return the recipient of a target that has only one."""
        return None

    def get_allowed_recipients(self) -> Iterable[Recipient]:
        """Return those who may act for the target today. Override it for a target that has several."""
        return [self.get_recipient()]

    def get_required_email(self) -> str:
        """Return an e-mail address that must remain the person's for the link to work, or "".

        By default this is the address at which they are written to. If only a third party gave it, whoever
        made it up also loses the link once the person is known at a more reliable one. A link
        without a person may return an address of its target, and then ends when that address is changed.
        """
        if self.person is None:
            return ""
        return self.sent_to or self.person.preferred_email or ""

    def get_data(self) -> object:
        """Return the value that `data` will have when the link is loaded."""
        return None

    def is_valid(self) -> bool:
        """Check the conditions of this purpose that the queryset cannot express."""
        return True

    def is_revoked(self) -> bool:
        return False

    @property
    def person(self) -> Person | None:
        return None if isinstance(self.recipient, str) else self.recipient

    @property
    def token(self) -> str:
        """The signed token. It holds record numbers, times and keyed hashes, but no personal data."""
        email = self.get_required_email()
        recipient_id = self._identify(self.recipient)[0]
        email_hash = self._hash(email)[0] if email else ""
        payload = [
            self.target.pk,
            recipient_id,
            self.issued_at.timestamp(),
            email_hash,
            self._get_recovery_timestamp(),
            self.get_data(),
        ]
        if payload[REQUIRED_LENGTH:] == USUAL_ENDING:
            del payload[REQUIRED_LENGTH:]
        return self._get_signer().sign_object(payload)

    @property
    def path(self) -> str:
        return reverse(self.url_name, args=[self.token])

    @property
    def url(self) -> str:
        return settings.SITE_URL + self.path

    @classmethod
    def load(cls, token: str) -> Self | None:
        """Return the link of a token, or None if the token is forged or the link has ended."""
        try:
            payload = cls._get_signer().unsign_object(token)
        except signing.BadSignature:
            return None
        return cls.load_payload(payload)

    @classmethod
    def load_payload(cls, payload: list[Any]) -> Self | None:
        """Return the link of a token whose signature is verified, or None if the link has ended."""
        target_id, recipient_id, timestamp, email_hash = payload[:REQUIRED_LENGTH]
        known_recovery, data = payload[REQUIRED_LENGTH:] or USUAL_ENDING
        issued_at = datetime.fromtimestamp(timestamp, UTC)
        if cls.max_age is not None and timezone.now() - issued_at > cls.max_age:
            return None
        target = cls.get_target(target_id)
        if target is None:
            return None
        link = cls(target)
        link.issued_at = issued_at
        link.original_target_id = target_id
        link.data = data
        try:
            link.recipient = link._find_recipient(recipient_id)
        except LookupError:
            return None
        if link.person and not link._is_valid_for_person(link.person, email_hash, known_recovery):
            return None
        if link.person is None and email_hash and not link._has_same_mailbox(email_hash):
            return None
        return link if link.is_valid() and not link.is_revoked() else None

    @classmethod
    def _get_signer(cls) -> signing.Signer:
        return signing.Signer(salt=f"cms.links.{cls.purpose}")

    def _hash(self, email: str) -> list[str]:
        """Hash an e-mail address with each signing key, the current key first."""
        return make_short_hashes(self.purpose, f"{self.original_target_id} {email.lower()}")

    def _identify(self, recipient: Recipient) -> Sequence[int | str | None]:
        """Return the values by which a token may name a recipient, the current one first."""
        if isinstance(recipient, str):
            return self._hash(recipient)
        return [recipient.pk if recipient else None]

    def _find_recipient(self, recipient_id: int | str | None) -> Recipient:
        """Return the allowed recipient that a token names, or raise LookupError."""
        people: list[Person] = []
        for recipient in self.get_allowed_recipients():
            if recipient_id in self._identify(recipient):
                return recipient
            if recipient and not isinstance(recipient, str):
                people.append(recipient)
        for person in people:
            if recipient_id in _get_ids(person):
                return person
        raise LookupError(recipient_id)

    def _get_recovery_timestamp(self) -> float:
        """Return the Unix time at which all of the person's links were last revoked, or 0 if they never were.

        They are revoked when the person's record is taken back from somebody else who had control of it.
        """
        links_revoked_at = self.person.links_revoked_at if self.person else None
        return links_revoked_at.timestamp() if links_revoked_at else 0

    def _is_valid_for_person(self, person: Person, email_hash: str, known_recovery: float) -> bool:
        if person.is_erased or (person.has_died and self.ends_with_death):
            return False
        # A request that began before the revocation can still issue a link just after it. Reject that too.
        if (
            known_recovery < self._get_recovery_timestamp()
            and self.issued_at < cast(datetime, person.links_revoked_at) + MAX_REQUEST_DURATION
        ):
            return False
        if not email_hash:
            return not self.has_lost_mailbox(person)
        emails = person.get_trusted_emails() if self.ends_with_unverified_email else person.get_emails()
        return any(matches_any_signature(email_hash, self._hash(email)) for email in emails)

    def _has_same_mailbox(self, email_hash: str) -> bool:
        return matches_any_signature(email_hash, self._hash(self.get_required_email()))

    def has_lost_mailbox(self, person: Person) -> bool:
        """Return whether a link that names no address may have gone to a mailbox that the person has lost."""
        revocations = Revocation.objects.filter(purpose=UNBOUND_LINKS, revoked_at__gte=self.issued_at)
        return revocations.filter(target_id__in=_get_ids(person)).exists()


class RevocableLink(PersonalLink[Target]):
    """A personal link that staff can replace or withdraw. Loading one costs one more query."""

    @classmethod
    def revoke(cls, target: Model, people: Iterable[Person] | None = None) -> None:
        """End the links issued so far for a target: those of some people, or by default all of them."""
        recipient_ids: list[int | None] = []
        if people is None:
            recipient_ids.append(None)
        else:
            for person in people:
                recipient_ids.extend(_get_ids(person))
        Revocation.objects.bulk_create(
            Revocation(purpose=cls.purpose, target_id=target.pk, recipient_id=pk) for pk in recipient_ids
        )

    @classmethod
    def get_revocations(cls, target_id: int) -> QuerySet[Revocation]:
        return Revocation.objects.filter(purpose=cls.purpose, target_id=target_id)

    def get_revocation_target_id(self) -> int:
        """Return the primary key of the record that `revoke()` takes, such as a parent of the target."""
        return self.original_target_id

    def is_revoked(self) -> bool:
        later = self.get_revocations(self.get_revocation_target_id()).filter(revoked_at__gt=self.issued_at)
        revoked_ids = set(later.values_list("recipient_id", flat=True))
        if None in revoked_ids:
            return True
        if not revoked_ids or not self.person:
            return False
        return any(pk in revoked_ids for pk in _get_ids(self.person))


def revoke_unbound_links(person: Person, *, before: datetime) -> None:
    """End the person's links that name no address, as most did up to version 1.2, issued until a time."""
    Revocation.objects.create(purpose=UNBOUND_LINKS, target_id=person.pk, revoked_at=before)


def _get_ids(person: Person) -> list[int]:
    """Return the primary key of a person and those of the records that were merged into theirs."""
    return [person.pk, *merged_records.get_merged_pks(cast(Model, person))]
