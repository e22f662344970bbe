"""Registration of the back-office viewsets, reports and panels of the training apps."""

from wagtail import hooks

from training.billing.backoffice import dashboard as billing_cards  # noqa: F401
from training.billing.backoffice.billing_documents import billing_document_viewset
from training.catalogue.backoffice import events as events
from training.catalogue.backoffice import needs_and_offer as needs_and_offer
from training.catalogue.backoffice.course_chooser import course_chooser
from training.catalogue.backoffice.courses import courses
from training.catalogue.backoffice.needs import needs
from training.catalogue.backoffice.sessions import sessions
from training.catalogue.backoffice.trainers_and_providers import providers, trainer_chooser, trainers
from training.charter.backoffice import charters as backoffice_charters  # noqa: F401
from training.charter.backoffice import independence_report as independence_report
from training.charter.backoffice.charters import charters
from training.charter.backoffice.funders import funders
from training.charter.backoffice.texts import charter_texts, legal_figures, thresholds
from training.registration.backoffice import dashboard as dashboard
from training.registration.backoffice import session_dashboard as session_dashboard
from training.registration.backoffice.registrations import registrations
from training.registration.backoffice.terms import terms


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [
        courses,
        sessions,
        registrations,
        billing_document_viewset,
        terms,
        trainers,
        providers,
        needs,
        charters,
        funders,
        charter_texts,
        thresholds,
        legal_figures,
        course_chooser,
        trainer_chooser,
    ]
