"""The « Qualiopi » report: each indicator with its evidence, its gaps and a button to add evidence."""

from django.utils import timezone

from cms.backoffice import reports
from training.quality import board
from training.quality.models import AddedProof
from training.quality.national_reference import REFERENCE_VERSION_LABEL
from training.quality.rules import IndicatorStatus
from training.quality.session_proofs import get_past_year_proofs

COLUMN_HEADINGS = [
    "N°",
    "Indicateur",
    "Texte du référentiel",
    "Statut",
    "Emplacement de la preuve",
    "Éléments manquants",
]


class QualiopiOverviewView(reports.ReportView):
    """The Qualiopi overview. `?voir=manque` shows only open indicators; `?export=csv|xlsx` exports all."""

    model = AddedProof
    page_title = "Qualiopi : suivi des indicateurs"
    header_icon = "clipboard-list"
    url_name = "training_quality"
    template_name = "training/quality/backoffice/board.html"

    def get_export_table(self):
        rows = []
        for line in board.get_indicator_rows(get_past_year_proofs()):
            indicator = line.indicator
            proofs = [label for label, _ in line.evidence.links]
            proofs += [str(proof) for proof in line.added]
            gaps = [sentence for sentence, _ in line.gaps]
            to_do = "\n".join([*gaps, line.prompt]).strip()
            rows.append(
                [indicator.number, indicator.title, indicator.wording, line.label, "\n".join(proofs), to_do]
            )
        return f"Qualiopi {timezone.localdate():%Y-%m-%d}", COLUMN_HEADINGS, rows

    def get_context_data(self, **kwargs):
        sessions = get_past_year_proofs()
        lines = board.get_indicator_rows(sessions)
        applicable = [line for line in lines if line.status != IndicatorStatus.ASIDE]
        unsettled = [line for line in applicable if not line.is_settled]
        not_applicable = [line for line in lines if line.status == IndicatorStatus.ASIDE]
        incomplete = [proofs for proofs in sessions if proofs.gaps]
        complete = [proofs for proofs in sessions if not proofs.gaps]
        only_unsettled = self.request.GET.get("voir") == "manque"
        return super().get_context_data(**kwargs) | {
            "version": REFERENCE_VERSION_LABEL,
            "number": len(applicable),
            "proved": len(applicable) - len(unsettled),
            "left": len(unsettled),
            "only": only_unsettled,
            "sessions": sessions,
            "incomplete": incomplete,
            "complete": complete,
            "criteria": board.group_by_criterion(unsettled if only_unsettled else applicable),
            "aside": [] if only_unsettled else not_applicable,
        }


reports.register(QualiopiOverviewView, "qualiopi")
