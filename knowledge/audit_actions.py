"""Audit log actions of guidelines and drug sheets."""

from cms.core import audit

GUIDELINE_ACTION_LABELS = {
    "knowledge.import_word": "Texte importé de Word",
    "knowledge.submit": "Soumis à la relecture",
    "knowledge.ask_review": "Relecture demandée",
    "knowledge.answer_review": "Avis d’un relecteur enregistré",
    "knowledge.write_to_reviewer": "Nouveau e-mail à un relecteur",
    "knowledge.withdraw_review_request": "Demande de relecture retirée",
    "knowledge.answer_by_link": "Avis donné par le lien d’un relecteur",
    "knowledge.pass_review": "Relecture interne close",
    "knowledge.close_reviews": "Relecture externe close",
    "knowledge.send_back": "Renvoyé aux auteurs",
    "knowledge.validate": "Validation",
    "knowledge.publish": "Publication d’une version",
    "knowledge.publish_pdf": "Publication d’une version validée hors du site",
    "knowledge.correct": "Coquille corrigée",
    "knowledge.revise": "Révision ouverte",
    "knowledge.withdraw": "Retrait",
    "knowledge.dispatch": "Diffusion",
    "knowledge.handle_feedback": "Avis d’un lecteur traité",
}
AUDIT_FIELD_LABELS = {"state": "statut", "reason": "motif", "wording": "texte"}

audit.register(GUIDELINE_ACTION_LABELS, fields=AUDIT_FIELD_LABELS)
