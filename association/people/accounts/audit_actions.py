"""The audit log actions for accounts and staff."""

from cms.core import audit

audit.register(
    {
        "people.link_account": "Compte relié",
        "people.detach_account": "Compte détaché",
        "people.note_rpps": "Numéro RPPS fourni par Pro Santé Connect",
        "people.grant_role": "Rôle attribué",
        "people.end_role": "Rôle terminé",
        "people.close_account": "Compte fermé",
        "people.reopen_account": "Compte rouvert",
        "people.remove_second_factors": "Accès réinitialisé",
        "people.invite": "Invitation envoyée",
        "people.invite_again": "Invitation renvoyée",
        "people.revoke_invitation": "Invitation annulée",
    }
)
