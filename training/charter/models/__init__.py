"""Models of the funding charter app."""

from training.charter.models.charters import FundingCharter
from training.charter.models.funders import Funder, FunderSignature
from training.charter.models.funding import FundingInvoice, FundingLine
from training.charter.models.interests import ProgrammeInterest
from training.charter.models.limits import IndependenceThresholds, LegalFigure
from training.charter.models.pages import FundingRegisterPage
from training.charter.models.texts import CharterText, Commitment
