"""The kinds of documents, signed or filled in by hand, that can be uploaded for a session."""

from django.db.models import TextChoices


class SignedDocumentKind(TextChoices):
    """A kind of uploaded document, which replaces evidence that the site would otherwise have recorded."""

    ATTENDANCE = "attendance", "Feuille de présence signée"
    AGREEMENT = "agreement", "Conventions signées de tous les payeurs"
    CONVOCATIONS = "convened", "Convocations envoyées hors du site"
    INVOICES = "invoices", "Factures de toutes les places, établies hors du site"
    LEVELS = "levels", "Évaluations des acquis, sur papier"
    OPINIONS = "opinions", "Questionnaires d’avis, sur papier"
    OTHER = "other", "Autre document"
