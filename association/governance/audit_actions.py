"""Audit log actions of governance, by subject."""

from association.governance.bodies.rules.wording import get_clause_labels
from cms.core import audit

MANDATE_ACTION_LABELS = {
    "governance.seat_somebody": "Attribution d’un siège",
    "governance.end_mandate": "Fin d’un mandat",
    "governance.correct_mandate": "Correction d’un mandat",
    "governance.close_seat": "Suppression d’un siège",
    "governance.record_declaration": "Déclaration en préfecture enregistrée",
    "governance.change_officer_details": "Coordonnées pour la préfecture modifiées",
    "governance.create_seats": "Création de sièges",
}
STATUTE_ACTION_LABELS = {
    "governance.draft_rules": "Nouvelle version des règles créée",
    "governance.change_rules": "Projet de règles modifié",
    "governance.adopt_rules": "Règles adoptées",
    "governance.discard_rules": "Projet de règles abandonné",
    "governance.change_usual_agenda": "Ordre du jour habituel modifié",
}
MEETING_ACTION_LABELS = {
    "governance.plan_meeting": "Séance préparée",
    "governance.change_meeting": "Séance modifiée",
    "governance.take_notes": "Notes prises en séance",
    "governance.change_agenda": "Ordre du jour modifié",
    "governance.convene": "Séance convoquée",
    "governance.convene_newcomers": "Nouveaux membres convoqués",
    "governance.invite_guest": "Invité ajouté",
    "governance.move_meeting": "Séance déplacée",
    "governance.remind": "Relance des réponses",
    "governance.replace_links": "Lien personnel remplacé",
    "governance.cancel_meeting": "Séance annulée",
    "governance.open_meeting": "Séance ouverte",
    "governance.name_officers": "Présidence, secrétariat ou assesseurs de la séance",
    "governance.close_meeting": "Séance levée",
    "governance.non_quorum": "Carence constatée",
    "governance.record_past_meeting": "Séance passée enregistrée",
    "governance.call_again": "Seconde convocation préparée",
    "governance.draft_minutes": "Procès-verbal établi",
    "governance.request_agenda_approval": "Ordre du jour soumis à la présidence",
    "governance.approve_agenda": "Ordre du jour validé par la présidence",
    "governance.request_minutes_approval": "Signature du procès-verbal demandée",
    "governance.request_changes": "Modification demandée par la présidence",
    "governance.sign_minutes": "Procès-verbal signé",
    "governance.withdraw_signature": "Signature retirée après modification du procès-verbal",
    "governance.send_minutes": "Procès-verbal envoyé aux membres",
    "governance.approve_minutes": "Procès-verbal approuvé",
}
ATTENDANCE_ACTION_LABELS = {
    "governance.answer": "Réponse à une convocation",
    "governance.give_proxy": "Pouvoir donné",
    "governance.end_proxy": "Pouvoir caduc",
    "governance.assign_proxies": "Pouvoirs en blanc confiés",
    "governance.arrive": "Arrivée",
    "governance.leave": "Départ",
    "governance.undo_arrival": "Arrivée annulée",
    "governance.stamp_quorum": "Vérification du quorum",
}
VOTE_ACTION_LABELS = {
    "governance.prepare_resolution": "Résolution préparée",
    "governance.prepare_election": "Élection préparée",
    "governance.reword_resolution": "Texte d’une résolution modifié",
    "governance.withdraw_resolution": "Résolution retirée",
    "governance.stand": "Candidature enregistrée",
    "governance.stand_down": "Candidature retirée",
    "governance.declare_interest": "Lien d’intérêts déclaré",
    "governance.settle_interest": "Retrait pour lien d’intérêts",
    "governance.issue_voting_code": "Code de vote remis",
    "governance.use_voting_code": "Code de vote saisi sur un téléphone",
    "governance.print_voting_codes": "Codes de vote imprimés",
    "governance.start_consultation": "Consultation écrite envoyée",
    "governance.vote_in_writing": "Vote par écrit enregistré",
    "governance.close_consultation": "Consultation écrite close",
    "governance.open_ballot": "Vote ouvert",
    "governance.close_phones": "Vote par téléphone clos",
    "governance.reopen_phones": "Vote par téléphone rouvert",
    "governance.call_name": "Vote enregistré par appel nominal",
    "governance.enter_count": "Dépouillement saisi",
    "governance.count_again": "Correction des résultats d’un vote",
    "governance.hold_again": "Vote contesté, refait",
    "governance.allow_vote": "Vote ajouté à un point",
    "governance.close_ballot": "Vote clos, résultat établi",
    "governance.void_ballot": "Vote annulé",
    "governance.casting_vote": "Voix prépondérante exprimée",
    "governance.choose_among_tied": "Candidats à égalité départagés",
    "governance.proclaim": "Élection proclamée",
    "governance.follow_decision": "Suivi d’une décision modifié",
    "governance.carry_out": "Décision exécutée",
    "governance.enter_register": "Procès-verbal inscrit au registre",
}
#: The French labels of logged values that are not model fields.
AUDIT_FIELD_LABELS = {
    "reason": "motif",
    "seats": "sièges",
    "effective_on": "en vigueur le",
    "state": "statut",
    "agenda": "ordre du jour",
    "paper": "document",
    "kind": "réponse",
    "candidate": "candidat",
    "withdraws": "se retire",
}

audit.register(
    {
        **MANDATE_ACTION_LABELS,
        **STATUTE_ACTION_LABELS,
        **MEETING_ACTION_LABELS,
        **ATTENDANCE_ACTION_LABELS,
        **VOTE_ACTION_LABELS,
    },
    fields=AUDIT_FIELD_LABELS | get_clause_labels(),
)
