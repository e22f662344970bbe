"""The default entries of the register of processing activities, loaded as reference data."""

from pathlib import Path

from association.privacy.models import ProcessingActivity
from association.reference.loading import Vocabulary

REFERENCE_DATA_FOLDER = Path(__file__).resolve().parent / "reference"

VOCABULARIES = [Vocabulary(ProcessingActivity, REFERENCE_DATA_FOLDER / "processing_activities.csv")]
