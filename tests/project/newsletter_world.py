"""Test objects for every newsletter URL, with recipients that only managers may see."""

from cms.site.pages.models import HomePage
from newsletter.audiences.models import Contact, Segment, Suppression, Wish
from newsletter.audiences.services import links
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.services.suppression_list import suppress
from newsletter.letters.models import IssuePage, Letter, LettersPage
from newsletter.sending.models import Campaign, Lane
from newsletter.sending.services.preparing import prepare_campaign


def build(canary):
    """Create a newsletter, an issue ready for approval and a recipient."""
    newsletter = Letter.objects.create(
        name="La lettre", slug="la-lettre", description="Ce qui change.", reply_to="a@exemple.invalid"
    )
    index = HomePage.objects.get().add_child(instance=LettersPage(title="Lettres", slug="lettres"))
    issue = IssuePage(title="Un numéro", slug="un-numero", letter=newsletter, number=1, preheader="À lire")
    issue.body = [("editorial", {"title": "", "text": "<p>Bonjour.</p>", "signature": ""})]
    index.add_child(instance=issue)
    reader = Contact.objects.create(
        address="lecteur@exemple.invalid", name=f"{canary} lecteur", source="Essai"
    )
    record_preference(who=reader, letter=newsletter, wants=True, source=Wish.Source.FORM)
    Segment.objects.create(name="Un segment", contacts=["press"])
    suppress(address="parti@exemple.invalid", reason="gone", evidence=f"{canary} courrier")
    Lane.objects.create(domains="fournisseur.invalid", per_minute=60)
    prepare_campaign(issue=issue)


def reader_token():
    return links.make_recipient_token(Contact.objects.get(), Letter.objects.get())


URL_PARAMETERS = {
    ("/admin/lettres/", "pk"): lambda: IssuePage.objects.get().pk,
    ("/admin/lettres/demande/", "kind"): lambda: "contact",
    ("/admin/lettres/demande/", "pk"): lambda: Contact.objects.get().pk,
    ("/admin/letter/", "pk"): lambda: Letter.objects.get().pk,
    ("/admin/campaign/", "pk"): lambda: Campaign.objects.get().pk,
    ("/admin/segment/", "pk"): lambda: Segment.objects.get().pk,
    ("/admin/contact/", "pk"): lambda: Contact.objects.get().pk,
    ("/admin/suppression/", "pk"): lambda: Suppression.objects.get().pk,
    ("/admin/lane/", "pk"): lambda: Lane.objects.get().pk,
    ("/lettre/abonnement/", "slug"): lambda: Letter.objects.get().slug,
    ("/lettre/confirmer/", "token"): lambda: links.make_subscription_token(
        "a@exemple.invalid", Letter.objects.get()
    ),
    ("/lettre/", "token"): reader_token,
}
