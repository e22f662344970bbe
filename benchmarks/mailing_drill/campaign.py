"""Test data for the drill: a campaign to fictitious contacts at `.invalid` addresses."""

from wagtail.models import Page

from association.people.models import User
from cms.backoffice.models import SavedList
from newsletter.audiences.models import Contact
from newsletter.issues.models import IssuePage, Newsletter, NewsletterIndexPage
from newsletter.sending.models import Campaign
from newsletter.sending.rules import CampaignAction
from newsletter.sending.services.campaign_actions import apply_campaign_action, send_to_all_now
from newsletter.sending.services.preparing import prepare_campaign

SAMPLE_PARAGRAPH = "Les équipes se réunissent le jeudi, et chacun peut y présenter un dossier. " * 8


def start_drill_campaign(number: int, *, paragraphs: int = 1) -> Campaign:
    """Create and start a campaign. Use it only on an empty database.

    Args:
        paragraphs: The length of the text. A dozen gives the size of an ordinary newsletter.
    """
    contacts = [
        Contact(address=f"p{n}@exercice.invalid", kind="press", source="Exercice") for n in range(number)
    ]
    for contact in contacts:
        contact.prepare_for_save()
    Contact.objects.bulk_create(contacts, batch_size=1000)
    newsletter = Newsletter.objects.create(
        name="Exercice",
        slug="exercice",
        description="Exercice.",
        reply_to="a@exercice.invalid",
        legal_basis="mission",
    )
    index = Page.get_first_root_node().add_child(
        instance=NewsletterIndexPage(title="Lettres", slug="exercice")
    )
    issue = IssuePage(
        title="Exercice", slug="exercice", newsletter=newsletter, number=1, preheader="Exercice"
    )
    text = f"<p>{SAMPLE_PARAGRAPH}</p>"
    issue.body = [
        (
            "editorial",
            {"title": "Agenda", "text": f"<p>[[salutation]]</p>{text * paragraphs}", "signature": ""},
        )
    ]
    index.add_child(instance=issue)
    sender = User.objects.create(email="envoi@exercice.invalid", is_superuser=True)
    everybody = SavedList.objects.create(name="Exercice", list_name="contact", parameters={})
    campaign = prepare_campaign(issue=issue, saved_lists=[everybody], user=sender)
    apply_campaign_action(campaign=campaign, action=CampaignAction.APPROVE, user=sender)
    campaign.refresh_from_db()
    return send_to_all_now(campaign=campaign) if campaign.is_in_first_batch else campaign


def requeue_deliveries() -> None:
    """Put every delivery back in the queue."""
    Campaign.objects.update(state=Campaign.State.SENDING, ended_at=None)
    Campaign.objects.get().deliveries.update(state="queued", settled_at=None)
