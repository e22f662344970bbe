"""The check that nobody keeps a link, or a page of Mon espace, that came with what they lost."""

from dataclasses import dataclass

from association.finance.models import Invoice
from association.governance.models import Participant
from association.groups.file_links import GroupFileLink
from association.groups.models import Invitee, WorkingGroup
from association.involvements.events import DEPARTURES, EventKind
from association.membership.outcomes import ENDINGS
from association.organisations.models import Organisation
from association.people.models import User
from care.models import TumorBoard
from cms.links.tokens import PersonalLink
from tests.project.life_events.busy_records import ADDRESS
from tests.project.life_events.exceptions import FORMER_MEMBER_LINKS, LINKS_OF_ENDED_ROWS, OWN_LINKS
from training.quality.models import PartnerOpinion
from training.registration.models import Registration

#: The involvements through which a person acts for their employer.
DELEGATIONS = {
    "board",
    "contact_address",
    "directory_contact",
    "general_address",
    "representative",
    "sentinel",
}
#: The outcomes that take a row from its holder.
LOSSES = {"cancel", "end", "pass", "pass_with_post", "vacate"}
#: These rows say where a person works, but are the person's own.
PERSONAL_ROWS = (Invitee, PartnerOpinion, Registration)


@dataclass(frozen=True)
class Link:
    """A link that was sent before the event. `organisation_id` is that for which its reader acts, if any."""

    link_class: type
    token: str
    target: object
    recipient: object
    organisation_id: int | None

    @property
    def name(self):
        return self.link_class.__name__ + (" of a mailbox" if isinstance(self.recipient, str) else "")


def list_link_classes(base=PersonalLink):
    for link_class in base.__subclasses__():
        has_targets = link_class.get_queryset.__func__ is not PersonalLink.get_queryset.__func__
        if has_targets and hasattr(link_class, "purpose") and not link_class.__module__.startswith("tests."):
            yield link_class
        yield from list_link_classes(link_class)


def make_links(person):
    """Return the links that work today for a person, or for their usual mailbox."""
    readers = [person, person.preferred_email]
    links = {}
    for link_class in list_link_classes():
        for target in link_class.get_queryset():
            organisation_id = get_organisation_id(target)
            # One invoice of each customer is enough.
            subject = organisation_id if isinstance(target, Invoice) else target
            for recipient in filter(readers.__contains__, link_class(target).get_allowed_recipients()):
                key = (link_class, subject, recipient)
                if key not in links and link_class.load(token := make_token(link_class, target, recipient)):
                    links[key] = Link(link_class, token, target, recipient, organisation_id)
    return list(links.values())


def make_token(link_class, target, recipient):
    if link_class is GroupFileLink:
        return GroupFileLink(target, recipient, target.documents.get()).token
    return link_class(target, recipient).token


def get_organisation_id(target):
    if isinstance(target, Organisation):
        return target.pk
    sits_in_person = isinstance(target, Participant) and (target.seat_id or target.is_guest)
    if sits_in_person or isinstance(target, PERSONAL_ROWS):
        return None
    return getattr(getattr(target, "membership", target), "organisation_id", None)


def find_kept_accesses(change, decisions, links, person, *, is_whole):
    """Yield what a person still opens, although a change, or an outcome chosen for it, took it away.

    Args:
        decisions: (item, outcome) for each row of the change.
        is_whole: Whether the change was applied to every involvement, rather than to a few.
    """
    kept = {item.involvement_code for item, outcome in decisions if outcome.code == "keep"}
    still_acts = change.kind not in ENDINGS and not kept.isdisjoint(DELEGATIONS)
    left_ids = () if still_acts else get_left_ids(change, person)
    # A signing link is revoked with the term of its representative, if that ends.
    losses = LOSSES if "representative" in kept else LOSSES | {"revoke"}
    lost_rows = [item.row for item, outcome in decisions if outcome.code in losses]
    has_left_all = is_whole and change.kind in DEPARTURES
    # The links were sent to her usual address.
    is_replaced = change.kind == EventKind.EMAIL and change.details["former"] == ADDRESS
    loses_mailbox = is_replaced or change.kind == EventKind.DEATH
    for link in links:
        if link.target in lost_rows:
            is_lost = link.name not in LINKS_OF_ENDED_ROWS
        elif link.organisation_id in left_ids:
            is_lost = change.kind not in ENDINGS or link.name not in FORMER_MEMBER_LINKS
        elif still_acts and isinstance(link.recipient, str):
            is_lost = False
        else:
            is_lost = (has_left_all or loses_mailbox) and link.name not in OWN_LINKS.get(change.kind, ())
        if is_lost and link.link_class.load(link.token):
            yield f"a link still opens: {link.name} to {link.target!r}"
    yield from find_kept_pages(change, left_ids, User.objects.get(pk=person.user_id), has_left_all)


def find_kept_pages(change, left_ids, account, has_left_all):
    if change.kind == EventKind.DEATH and account.is_active:
        yield "the account is still open"
    if left_ids and Organisation.objects.visible_to(account).filter(pk__in=left_ids).exists():
        yield "Mon espace still shows the organisation"
    lost_models = [TumorBoard] if left_ids and change.kind not in ENDINGS else []
    if has_left_all:
        lost_models += [WorkingGroup, Participant]
    for model in lost_models:
        if model.objects.visible_to(account).exists():
            yield f"Mon espace still shows a {model.__name__}"


def get_left_ids(change, person):
    """Return the organisations for which a person no longer acts."""
    if change.kind in ENDINGS:
        return {change.record.pk}
    if change.kind in DEPARTURES:
        return set(person.affiliations.values_list("organisation", flat=True))
    return change.left_ids if change.record == person else ()
