"""The audit log actions of funding charters."""

from cms.core import audit

AUDIT_ACTION_LABELS = {
    "charter.open": "Version du dossier de financement créée",
    "charter.abandon": "Version du dossier de financement abandonnée",
    "charter.announce_funding": "Contribution d’une entreprise annoncée",
    "charter.change_funding": "Budget et engagements modifiés",
    "charter.add_line": "Financement ajouté",
    "charter.change_line": "Financement modifié",
    "charter.remove_line": "Financement retiré",
    "charter.follow_line": "Suivi d’un financement",
    "charter.invoice_line": "Financement facturé",
    "charter.tie_invoice": "Facture rattachée à un financement",
    "charter.untie_invoice": "Facture détachée d’un financement",
    "charter.note_received": "Montants reçus saisis",
    "charter.read_received": "Montants reçus relus",
    "charter.refuse_received": "Montants reçus à corriger",
    "charter.ask_interests": "Liens d’intérêts demandés",
    "charter.keep_interests": "Liens d’intérêts reçus",
    "charter.examine_interests": "Liens d’intérêts examinés",
    "charter.name_signer": "Signataire du dossier de financement désigné",
    "charter.submit": "Dossier de financement envoyé à la signature",
    "charter.send_back": "Dossier de financement à corriger",
    "charter.sign": "Dossier de financement signé",
    "charter.self_declare": "Absence de financement industriel déclarée",
    "charter.publish": "Page mise en ligne",
    "charter.replace": "Dossier de financement remplacé par une nouvelle version",
    "charter.close": "Page retirée du site",
    "charter.ask_nature": "Changement de nature demandé pour un financeur",
    "charter.confirm_nature": "Nature d’un financeur confirmée",
    "charter.refuse_nature": "Nature d’un financeur refusée",
    "charter.funder_signs": "Charte signée par un financeur",
    "charter.prepare_text": "Version du texte en préparation",
    "charter.adopt_text": "Texte de la charte adopté",
}

audit.register(AUDIT_ACTION_LABELS, fields={"amount": "montant"})
