"""Test objects for every newsletter URL, with recipients that only managers may see."""

from django.utils import timezone

from cms.site.pages.models import HomePage
from newsletter.audiences.models import Contact, SubscriptionPreference, Suppression
from newsletter.audiences.services import links
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.services.suppression_list import suppress
from newsletter.issues.models import IssuePage, Newsletter, NewsletterIndexPage
from newsletter.sending.models import Campaign, RateLimit, TrackedLink
from newsletter.sending.services.preparing import prepare_campaign
from newsletter.sending.tracked_links import store_links
from tests.newsletter.footer_tokens import make_recipient_token


def populate(canary):
    """Create a newsletter, an issue ready for approval and a recipient."""
    newsletter = Newsletter.objects.create(
        name="La lettre", slug="la-lettre", description="Ce qui change.", reply_to="a@exemple.invalid"
    )
    index = HomePage.objects.get().add_child(instance=NewsletterIndexPage(title="Lettres", slug="lettres"))
    issue = IssuePage(
        title="Un numéro", slug="un-numero", newsletter=newsletter, number=1, preheader="À lire"
    )
    issue.body = [("editorial", {"title": "", "text": "<p>Bonjour.</p>", "signature": ""})]
    index.add_child(instance=issue)
    reader = Contact.objects.create(
        address="lecteur@exemple.invalid", name=f"{canary} lecteur", source="Essai"
    )
    record_preference(
        subscriber=reader,
        newsletter=newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.FORM,
    )
    suppress(address="parti@exemple.invalid", reason="gone", evidence=f"{canary} courrier")
    RateLimit.objects.create(domains="fournisseur.invalid", per_minute=60)
    store_links(prepare_campaign(issue=issue))
    Campaign.objects.update(is_public=False, released_at=timezone.now())


def get_reader_token():
    return make_recipient_token(Contact.objects.get(), Newsletter.objects.get())


URL_PARAMETERS = {
    ("/admin/lettres/", "pk"): lambda: IssuePage.objects.get().pk,
    ("/admin/lettres/demande/", "kind"): lambda: "contact",
    ("/admin/lettres/demande/", "pk"): lambda: Contact.objects.get().pk,
    ("/admin/newsletter/", "pk"): lambda: Newsletter.objects.get().pk,
    ("/admin/campaign/", "pk"): lambda: Campaign.objects.get().pk,
    ("/admin/contact/", "pk"): lambda: Contact.objects.get().pk,
    ("/admin/subscriptionpreference/", "pk"): lambda: SubscriptionPreference.objects.first().pk,
    ("/admin/suppression/", "pk"): lambda: Suppression.objects.get().pk,
    ("/admin/ratelimit/", "pk"): lambda: RateLimit.objects.get().pk,
    ("/lettre/abonnement/", "slug"): lambda: Newsletter.objects.get().slug,
    ("/lettre/confirmer/", "token"): lambda: links.make_subscription_token(
        "a@exemple.invalid", Newsletter.objects.get()
    ),
    ("/lettre/lien/", "key"): lambda: TrackedLink.objects.get().key,
    ("/lettre/lire/", "key"): lambda: Campaign.objects.get().private_key,
    ("/lettre/", "token"): get_reader_token,
}
