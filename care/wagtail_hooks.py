"""Registration of the back-office viewsets of the care directories."""

from wagtail import hooks

from care import backoffice as backoffice
from care.boards.backoffice import boards, codes
from care.care_services.backoffice import care_services
from care.coverage.backoffice import needs
from care.entries.backoffice.batches import validation_batches
from care.entries.backoffice.contacts import attachments, directory_contacts
from care.entries.backoffice.error_reports import error_reports
from care.facilities.backoffice import associated_sites, dcc_deployments, declared_activities
from care.trials.backoffice.trials import trial_viewset


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [
        boards,
        care_services,
        trial_viewset,
        validation_batches,
        error_reports,
        needs,
        directory_contacts,
        attachments,
        associated_sites,
        declared_activities,
        dcc_deployments,
        codes,
    ]
