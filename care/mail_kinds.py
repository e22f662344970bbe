"""Messages of the directories."""

from cms.outbox import kinds

kinds.register("care.keeper", "Accès aux RCP d’un 3C ou d’un établissement")
kinds.register("care.refused", "Modifications d’annuaire refusées")
kinds.register("care.published", "RCP publiées")
kinds.register("care.reminder", "RCP à confirmer")
kinds.register("care.review", "Bilan annuel des RCP")
kinds.register("care.handed_over", "Relais demandé à une RCP")
kinds.register("care.taken_back", "Relais d’une RCP devenu inutile")
kinds.register(
    "care.batch", "Demande de validation à l’autorité", instead="Renvoyez le lien depuis la fiche du lot."
)
kinds.register("care.error_answered", "Suite donnée à une erreur signalée", unproven=True)
