"""Registration of the back-office viewsets, reports and panels of the quality app."""

from wagtail import hooks

from training.quality.backoffice import board as board
from training.quality.backoffice import dashboard as dashboard
from training.quality.backoffice import dpc as dpc
from training.quality.backoffice import needs as needs
from training.quality.backoffice import results as results
from training.quality.backoffice import session_folder as session_folder
from training.quality.backoffice import yearly as yearly
from training.quality.backoffice.complaints import complaints
from training.quality.backoffice.documents import proofs, welcome_document_viewset
from training.quality.backoffice.improvements import improvements
from training.quality.backoffice.trainer_documents import trainer_document_viewset


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [complaints, improvements, welcome_document_viewset, proofs, trainer_document_viewset]
