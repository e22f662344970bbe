"""The reference list of legal amounts and deadlines that ships with the product."""

from pathlib import Path

from association.reference.loading import Vocabulary
from training.charter.models import LegalFigure

REFERENCE_DATA_FOLDER = Path(__file__).resolve().parent / "reference"

VOCABULARIES = [Vocabulary(LegalFigure, REFERENCE_DATA_FOLDER / "legal_figures.csv")]
