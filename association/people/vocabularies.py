"""The professions, specialties and consent texts shipped with the product."""

from pathlib import Path

from association.people.models import ConsentText, Profession, Specialty
from association.reference.loading import Vocabulary

REFERENCE_DATA_FOLDER = Path(__file__).resolve().parent / "reference"

VOCABULARIES = [
    Vocabulary(Profession, REFERENCE_DATA_FOLDER / "professions.csv"),
    Vocabulary(Specialty, REFERENCE_DATA_FOLDER / "specialties.csv"),
    Vocabulary(ConsentText, REFERENCE_DATA_FOLDER / "consent_texts.csv"),
]
