"""The actions on one row of a charter: a funding line, or a person's declared interests."""

from django.core.exceptions import PermissionDenied
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property

from cms.backoffice.transitions import ActionView
from cms.core.french import euros
from training.charter.backoffice import forms
from training.charter.ledger import LineAccount, get_line_accounts
from training.charter.models import FundingCharter, FundingLine, ProgrammeInterest
from training.charter.services import funding, interests


class CharterRowActionView(ActionView):
    """The base view for an action on a row, which then redirects to the page of the course.

    Attributes:
        rows: The queryset in which the row is looked up.
        about: The name of the row's field that is displayed as its title.
    """

    model = FundingCharter
    permission_required = "change"
    rows = None
    about = ""

    @cached_property
    def row(self):
        return get_object_or_404(self.rows, pk=self.kwargs["pk"])

    def get_page_subtitle(self):
        return f"{getattr(self.row, self.about)}, {self.row.charter.course}"

    def get_detail_url(self, charter: FundingCharter) -> str:
        return reverse("course:inspect", args=[charter.course_id])

    def get_back_url(self):
        return self.get_detail_url(self.row.charter)

    def get_extra_breadcrumbs(self):
        label = str(getattr(self.row, self.about))
        return [{"url": self.get_back_url(), "label": "Fiche"}, {"url": "", "label": label}]


class FollowLineView(CharterRowActionView):
    rows = FundingLine.objects.select_related("charter__course", "funder")
    about = "funder"
    label = "Suivre ce financement"
    button_label = "Enregistrer"
    icon = "edit"
    form_class = forms.FollowLineForm
    success_message = "le suivi est enregistré."
    consequences = ["Ces informations restent internes : les modifier ne demande aucune signature."]
    edits_record = True

    @cached_property
    def account(self) -> LineAccount | None:
        return get_line_accounts([self.row.charter.course_id]).get(self.row.reference)

    def get_consequences(self):
        if self.account is None:
            return self.consequences
        amounts = self.account.amounts
        status = f"Le statut suit la facture : {euros(amounts.paid)} reçus sur {euros(amounts.invoiced)}."
        return [status, *self.consequences]

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        if self.account:
            del form.fields["status"]
        return form

    def get_form_kwargs(self):
        # The form gets its own copy of the row, because the service compares the input with the unmodified
        # one.
        return super().get_form_kwargs() | {"instance": self.rows.get(pk=self.row.pk)}

    def perform(self, data):
        return funding.change_line(line=self.row, user=self.request.user, **data).charter


class InterestActionView(CharterRowActionView):
    rows = ProgrammeInterest.objects.select_related("charter__course", "person", "declaration")
    about = "person"


class RequestDeclarationView(InterestActionView):
    label = "Demander sa déclaration"
    icon = "mail"
    success_message = "sa déclaration lui est demandée."
    consequences = [
        "La personne recevra un lien personnel pour déclarer ses liens avec des entreprises de santé, ou "
        "leur absence."
    ]

    def perform(self, data):
        interests.request_declaration(interest=self.row, user=self.request.user)
        return self.row.charter


#: Using a paper declaration requires the same permission as reading it on a person's detail page.
READ_DECLARATIONS_PERMISSION = "people.read_interestdeclaration"


class UsePaperDeclarationView(InterestActionView):
    label = "Utiliser sa déclaration papier"
    icon = "doc-full-inverse"
    success_message = "sa déclaration est rattachée au dossier de financement."
    consequences = [
        "Sa dernière déclaration, saisie sur sa fiche depuis un formulaire signé, sera utilisée pour ce "
        "dossier de financement.",
        "La personne a accepté que ces liens soient publiés avec le programme.",
    ]

    def dispatch(self, request, *args, **kwargs):
        if not request.user.has_perm(READ_DECLARATIONS_PERMISSION):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    def perform(self, data):
        return interests.use_paper_declaration(interest=self.row, user=self.request.user).charter
