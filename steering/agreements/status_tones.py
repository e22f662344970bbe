"""The colour of the status of an agreement."""

from cms.backoffice.display import tone_by

get_agreement_tone = tone_by(
    "status_display", info=["À venir"], success=["En vigueur"], warning=["À renouveler"], danger=["Échue"]
)
