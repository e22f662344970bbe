"""The public page for signing the founding texts through an e-mailed link, and viewing the proof."""

from django.shortcuts import redirect

from association.membership.joining.public.applying import JoiningPage
from association.membership.joining.public.forms import SigningForm
from association.membership.joining.services import signing
from association.membership.models import FoundingText, OnlineSignature
from cms.core.errors import BusinessRuleError
from cms.links.views import PersonalLinkMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests


class SignFoundingDocumentView(PersonalLinkMixin, JoiningPage):
    template_name = "association/membership/joining/sign.html"
    link_class = signing.SignatureLink
    target_name = "link"
    invalid_link_template = "association/membership/joining/invalid_link.html"

    def load_link(self, token):
        """Accept the link if its recipient still represents the member, or if nothing is left to sign.

        In the second case the page shows only the proof of signature.
        """
        link = super().load_link(token)
        if link is None:
            return None
        signing.name_signer(link.target, link.signer)
        # A POST by a former representative is refused with its reason by signing.sign_online().
        if self.request.method == "POST":
            return link
        if not signing.get_texts_to_sign(link.target) or signing.is_recipient_still_authorised(link.target):
            return link
        return None

    def get_context_data(self, **kwargs):
        texts = signing.get_texts_to_sign(self.link)
        proofs = OnlineSignature.objects.filter(link=self.link).select_related("signature__text", "user")
        if "form" not in kwargs and texts:
            kwargs["form"] = SigningForm(
                initial={
                    "texts": ",".join(str(text.pk) for text in texts),
                    "signatory": str(self.link.person or ""),
                }
            )
        return super().get_context_data(
            link=self.link,
            membership=self.link.membership,
            texts=texts,
            proofs=list(proofs),
            title="Signer les textes du réseau" if texts else "Preuve de signature",
            **kwargs,
        )

    def post(self, request, token):
        if is_rate_limited(request, "membership_signature", key=token):
            return too_many_requests(request)
        form = SigningForm(request.POST, request.FILES)
        if not form.is_valid():
            return self.render_form(form=form)
        data = form.cleaned_data
        try:
            signing.sign_online(
                link=self.link,
                texts=FoundingText.objects.filter(pk__in=data["texts"]),
                signatory=data["signatory"],
                capacity=data["capacity"],
                scan=data["scan"],
                user=request.user if request.user.is_authenticated else None,
            )
        except BusinessRuleError as error:
            form.add_error(None, str(error))
            form.data = form.data.copy()
            form.data["texts"] = ",".join(str(text.pk) for text in signing.get_texts_to_sign(self.link))
            return self.render_form(form=form)
        return redirect("sign_texts", token=token)
