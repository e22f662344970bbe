"""A half-answered annual confirmation campaign. Only fictitious members send corrections."""

from datetime import date, timedelta

from association.membership.confirmations.services.confirmations import get_member_organisations
from association.membership.models import ChangeProposal, Confirmation, ConfirmationCampaign
from association.membership.representatives.models import Representative
from demo.association.organisations.organisations import get_seed, is_invented
from demo.utils.dates import local_datetime
from demo.utils.randomness import seeded_random

OPENED = date(2026, 11, 3)
REMINDED = date(2026, 11, 18)
DEADLINE = date(2026, 12, 18)
REMARKS = (
    "Notre suppléante a quitté l’organisation fin octobre ; nous vous enverrons la lettre qui désigne "
    "la suivante."
)


def create_confirmation_campaign(secretary):
    """Make the campaign of 2026 and its answers."""
    campaign = ConfirmationCampaign(year=2026, due_on=DEADLINE, opened_by=secretary)
    ConfirmationCampaign.objects.bulk_create([campaign])
    ConfirmationCampaign.objects.filter(pk=campaign.pk).update(opened_at=local_datetime(OPENED, 10))
    holders = {
        row.organisation_id: row.person_id
        for row in Representative.objects.active().filter(kind=Representative.Kind.HOLDER)
    }
    waiting = set(ChangeProposal.objects.waiting().values_list("organisation", flat=True))
    rows = []
    correcting = []
    for organisation in get_member_organisations():
        row = Confirmation(
            campaign=campaign,
            organisation=organisation,
            recipient_id=holders.get(organisation.pk),
            asked_on=OPENED,
            sent_at=local_datetime(OPENED, 10) if organisation.pk in holders or organisation.email else None,
        )
        _answer(row, organisation)
        if row.answered_at and is_invented(organisation) and organisation.pk not in waiting:
            correcting.append(row)
        rows.append(row)
    _correct(correcting[:3])
    Confirmation.objects.bulk_create(rows)


def _answer(row, organisation):
    rng = seeded_random(f"confirmation {get_seed(organisation)}")
    if row.sent_at is None:
        return
    if rng.random() < 0.52:
        row.answered_at = local_datetime(OPENED + timedelta(days=rng.randint(0, 20)), 10)
        row.is_exact = True
    else:
        row.sent_at = local_datetime(REMINDED, 10)


def _correct(rows):
    """The first two ask for a change of people, the third proposes a new telephone number."""
    for row in rows:
        row.is_exact = False
        row.remarks = REMARKS
    if rows:
        row = rows[-1]
        row.remarks = ""
        phone = row.organisation.phone
        proposal = ChangeProposal(
            organisation=row.organisation,
            values={"phone": [phone, "05 36 49 15 15"]},
            comment="Le standard a changé de numéro.",
        )
        ChangeProposal.objects.bulk_create([proposal])
        row.proposal = proposal
