"""The personal data held by guidelines: authors, reviewers, followers and readers' feedback.

A guideline names its authors and reviewers, so that patients treated under it can know who is accountable for
it.
"""

from django.db.models import Q
from wagtail.models import Page, Revision

from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, IdentityColumns, declare_no_personal_data, declare_table
from knowledge.following.links import CONFIRMATION_DAYS
from knowledge.models import Follower, GuidelineFeedback

GUIDELINE_LIFETIME = "Aussi longtemps que le référentiel"
GUIDELINE_POLICY = {
    "purpose": "Élaborer les référentiels et identifier leurs auteurs",
    "retention": GUIDELINE_LIFETIME,
    "erasure": Erasure.ANONYMISE,
}
ANONYMISED_POLICY = GUIDELINE_POLICY | {"retention": f"{GUIDELINE_LIFETIME}, sans le nom après l’effacement"}


def erase_authors(rows, subject):
    """Erase the author's displayed job title from the page and from its latest revision."""
    drafts = Page.objects.filter(pk__in=rows.values("page")).values("latest_revision")
    for revision in Revision.objects.filter(pk__in=drafts):
        for author in revision.content["authors"]:
            if author["person"] == subject.person_id:
                author["function"] = ""
        revision.save(update_fields=["content"])
    rows.update(function="")


def erase_feedback(rows, subject):
    """Erase the sender's identity. The feedback itself is kept for the revision of the guideline."""
    mentions = Mentions(subject)
    mentions.rows(rows, "name", "email").update(name="", email="")
    mentions.redact_rows(rows, "message", "outcome")


declare_table(
    "knowledge.GuidelineAuthor",
    "Référentiels dont la personne est auteur",
    **ANONYMISED_POLICY,
    person=("person",),
    # Authors stay linked to the network for as long as the guideline exists.
    active_filter=lambda cutoff: Q(),
    export_columns={"Référentiel": "page__title", "Rôle": "role", "Fonction affichée": "function"},
    erase=erase_authors,
)
declare_table(
    "knowledge.GuidelineReview",
    "Relectures de référentiels demandées à la personne, ou dont les remarques la citent",
    **ANONYMISED_POLICY,
    person=("person",),
    address=("address",),
    texts=("comment",),
    export_columns={
        "Référentiel": "page__title",
        "Relecture": "stage",
        "Demandée le": "asked_on",
        "Dernier e-mail": "sent_at",
        "Reçue le": "answered_at",
        "Avis": "answer",
        "Remarques": "comment",
    },
    anonymous_values={"address": ""},
)
declare_table(
    "knowledge.GuidelineVersion",
    "Versions publiées d’un référentiel qui citent la personne",
    purpose="Retrouver le contenu d’un référentiel à une date donnée",
    retention=GUIDELINE_LIFETIME,
    erasure=Erasure.ANONYMISE,
    texts=("content",),
    export_columns={"Référentiel": "page__title", "Version": "number", "Contenu": "content"},
)
declare_table(
    "knowledge.ChangeNote",
    "Modifications publiées d’un référentiel ou d’une fiche médicament qui citent la personne",
    purpose="Dire aux lecteurs ce qui a changé",
    retention="Aussi longtemps que la page",
    erasure=Erasure.ANONYMISE,
    texts=("sentence", "passages"),
    export_columns={"Page": "page__title", "Publié le": "published_on", "Ce qui change": "sentence"},
)
declare_table(
    "knowledge.GuidelineRevision",
    "Révisions de référentiels ouvertes par la personne, ou qui la citent",
    **GUIDELINE_POLICY,
    account=("opened_by",),
    texts=("reason", "transmitted_to"),
    export_columns={"Référentiel": "page__title", "Ouverte le": "opened_on", "Motif": "reason"},
)
declare_table(
    "knowledge.GuidelineFeedback",
    "Avis donnés sur un référentiel, ou qui citent la personne",
    purpose="Connaître l’avis des lecteurs et préparer la révision du texte",
    retention="Vingt-quatre mois, la durée d’une révision",
    erasure=Erasure.ANONYMISE,
    account=("handled_by",),
    is_staff_work=True,
    texts=("name", "email", "message", "outcome"),
    export_columns={
        "Référentiel": "page__title",
        "Reçu le": "received_at",
        "Nom": "name",
        "Adresse": "email",
        "Avis": "message",
    },
    erase=erase_feedback,
    identities=(IdentityColumns("email", name=("name",)),),
)
declare_table(
    "knowledge.Follower",
    "Référentiels et fiches médicament suivis par e-mail",
    purpose="Prévenir les lecteurs qui le demandent d’une nouvelle version ou d’un retrait",
    retention="Jusqu’à la désinscription, ou deux ans après un retrait ; sept jours sans confirmation",
    erasure=Erasure.DELETE,
    address=("email",),
    export_columns={
        "Page": "page__title",
        "Adresse": "email",
        "Demandé le": "requested_at",
        "Confirmé le": "confirmed_at",
    },
    outlives_purge=True,
)
declare_no_personal_data(
    "knowledge",
    GuidelineDispatch="how many were written to; only names who in the staff sent it",
    GuidelineLifecycle="a guideline's stage, and what the colours of its Word document mean",
)
declare_retention(
    "knowledge.feedback",
    "Avis sur les référentiels",
    months=24,
    basis="Durée qui sépare deux révisions d’un référentiel",
    find_expired=lambda cutoff: GuidelineFeedback.objects.filter(received_at__lt=cutoff),
)
declare_retention(
    "knowledge.unconfirmed_followers",
    "Demandes de suivi d’une page non confirmées",
    days=CONFIRMATION_DAYS,
    minimum=CONFIRMATION_DAYS,
    basis="Durée de validité du lien de confirmation",
    find_expired=lambda cutoff: Follower.objects.filter(confirmed_at=None, requested_at__lt=cutoff),
)
declare_retention(
    "knowledge.followers",
    "Adresses qui suivent un texte retiré",
    months=24,
    basis="Durée pendant laquelle une nouvelle version peut remplacer le texte",
    find_expired=lambda cutoff: Follower.objects.filter(withdrawn_at__lt=cutoff),
)
