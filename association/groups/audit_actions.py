"""Audit log actions of the working groups, by subject."""

from cms.core import audit

GROUP_ACTION_LABELS = {
    "groups.create": "Création d’un groupe",
    "groups.suspend": "Suspension d’un groupe",
    "groups.resume": "Réouverture d’un groupe",
    "groups.close": "Clôture d’un groupe",
    "groups.correct_history": "Correction de l’historique d’un groupe",
}
ROLE_ACTION_LABELS = {
    "groups.request_to_join": "Demande pour rejoindre le groupe",
    "groups.accept_request": "Demande acceptée",
    "groups.decline_request": "Demande refusée",
    "groups.add_role": "Entrée dans un groupe",
    "groups.end_role": "Fin d’un rôle dans un groupe",
    "groups.correct_role": "Correction d’un rôle dans un groupe",
}
MEETING_ACTION_LABELS = {
    "groups.plan_meeting": "Réunion préparée",
    "groups.change_meeting": "Réunion modifiée",
    "groups.convene_meeting": "Réunion convoquée",
    "groups.invite": "Invitation à une réunion",
    "groups.withdraw_invitation": "Invitation retirée",
    "groups.remind_meeting": "Relance des réponses",
    "groups.cancel_meeting": "Réunion annulée",
    "groups.answer": "Réponse à une convocation",
    "groups.attendance": "Émargement",
    "groups.decisions": "Décisions enregistrées",
    "groups.summary": "Compte rendu rédigé",
    "groups.publish_minutes": "Compte rendu publié",
    "groups.delete_former_minutes": "Ancienne version du compte rendu supprimée",
}
WORK_ACTION_LABELS = {
    "groups.add_document": "Document déposé",
    "groups.remove_document": "Document retiré",
    "groups.add_action": "Action ajoutée",
    "groups.change_action": "Action modifiée",
    "groups.finish_action": "Action terminée",
    "groups.drop_action": "Action abandonnée",
}
#: The French labels of the logged values that are not fields of the record.
AUDIT_FIELD_LABELS = {
    "on": "le",
    "status": "statut",
    "decision": "décision",
    "reason": "motif",
    "start_on": "à partir du",
    "decisions": "décisions",
    "periods": "périodes",
    "correction": "correction",
    "title": "titre",
    "text": "texte",
    "due_on": "échéance",
    "done_on": "terminée le",
    "dropped_on": "abandonnée le",
    "owner": "responsable",
    "deliverable": "livrable",
    "link": "adresse",
    "is_public": "visible sur le site",
}

audit.register(
    {**GROUP_ACTION_LABELS, **ROLE_ACTION_LABELS, **MEETING_ACTION_LABELS, **WORK_ACTION_LABELS},
    fields=AUDIT_FIELD_LABELS,
)
