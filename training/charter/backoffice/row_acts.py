"""The acts on a row of a charter: a funding line, changed or taken out; what ties a person to companies."""

from django.core.exceptions import PermissionDenied
from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from cms.backoffice.transitions import ActView
from training.charter.backoffice import forms
from training.charter.backoffice.points_to_check import payers_named
from training.charter.documents import interest_text
from training.charter.models import Funder, FundingCharter, FundingLine, ProgrammeInterest
from training.charter.services import funding, interests
from training.charter.services.content import tie


class OnRow(ActView):
    """One comes back to the charter. rows: those of its kind; about: the field that names one of them."""

    model = FundingCharter
    permission_required = "change"
    rows = None
    about = ""

    @cached_property
    def row(self):
        return get_object_or_404(self.rows, pk=self.kwargs["pk"])

    def get_page_subtitle(self):
        return f"{getattr(self.row, self.about)}, {self.row.charter.course}"

    def back_url(self):
        return self.sheet_url(self.row.charter)

    def trail(self):
        named = str(getattr(self.row, self.about))
        return [{"url": self.back_url(), "label": "Charte"}, {"url": "", "label": named}]


class OnLine(OnRow):
    rows = FundingLine.objects.select_related("charter__course", "funder")
    about = "funder"

    def get_page_subtitle(self):
        return f"{self.row}, {self.row.charter.course}"

    def consequences(self):
        if not self.row.charter.sealed:
            return []
        return [
            "Cette charte est signée\u00a0: un avenant s’ouvre, à relire et à signer.",
            "Jusque-là, le site montre les financements tels qu’ils ont été signés.",
        ]


class ChangeLineView(OnLine):
    label, icon = "Modifier ce financement", "edit"
    form_class = forms.LineForm
    done_message = "le financement est modifié."

    def get_form_kwargs(self):
        # A row of its own: the service compares what is typed with what is recorded.
        return super().get_form_kwargs() | {"instance": self.rows.get(pk=self.row.pk)}

    def perform(self, data):
        return funding.change_line(line=self.row, user=self.request.user, **data).charter


class RemoveLineView(OnLine):
    label, icon = "Retirer ce financement", "bin"
    serious = True
    done_message = "le financement est retiré."

    def perform(self, data):
        return funding.remove_line(line=self.row, user=self.request.user)


class OnInterest(OnRow):
    rows = ProgrammeInterest.objects.select_related("charter__course", "person", "declaration")
    about = "person"


class AskAgainView(OnInterest):
    label, icon = "Écrire à cette personne", "mail"
    done_message = "sa déclaration lui est demandée."
    outcome = [
        "Elle reçoit un lien à elle, où dire ses liens avec des entreprises de santé, ou leur absence."
    ]

    def perform(self, data):
        return interests.ask(interest=self.row, user=self.request.user).charter


#: A declaration on paper is read by those alone who read them on the sheets of people.
READING_DECLARATIONS = "people.read_interestdeclaration"


class TakePaperView(OnInterest):
    label, icon = "Reprendre sa déclaration sur papier", "doc-full-inverse"
    done_message = "sa déclaration est rattachée à cette formation."
    outcome = [
        "Sa dernière déclaration, saisie sur sa fiche depuis un formulaire signé, vaut pour cette formation.",
        "La personne a accepté que ces liens paraissent avec le programme.",
    ]

    def dispatch(self, request, *args, **kwargs):
        if not request.user.has_perm(READING_DECLARATIONS):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    def perform(self, data):
        return interests.take_paper(interest=self.row, user=self.request.user).charter


class ExamineView(OnInterest):
    label, icon = "Examiner ses liens", "glasses"
    form_class = forms.ExamineForm
    done_message = "les liens sont examinés."

    def get_initial(self):
        said = {name: getattr(self.row, name) for name in ("bearing", "mitigation", "note")}
        return said | {"seen": self.row.declaration_id}

    def consequences(self):
        declaration = self.row.declaration
        if declaration is None:
            return ["Cette personne n’a encore rien déclaré."]
        if declaration.nothing_to_declare:
            return ["Cette personne déclare n’avoir aucun lien\u00a0: il n’y a rien à examiner."]
        payers = Funder.objects.filter(lines__charter=self.row.charter).distinct()
        return [
            f"Déclare\u00a0: {interest_text(tie(link))}."
            + (" Cette entreprise finance aussi la formation." if payers_named(link.company, payers) else "")
            for link in declaration.links.all()
        ]

    def perform(self, data):
        return interests.examine(interest=self.row, user=self.request.user, **data).charter
