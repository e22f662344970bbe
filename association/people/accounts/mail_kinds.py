"""The kinds of e-mail about accounts."""

from cms.mail import kinds

kinds.register(
    "people.confirm_address",
    "Confirmation d’une adresse",
    is_secret=True,
    resend_advice="La personne en demande un autre en se connectant.",
)
kinds.register(
    "people.confirm_added_address",
    "Confirmation d’une adresse ajoutée à un compte",
    is_secret=True,
    resend_advice="La personne en demande un autre depuis la page de ses adresses.",
)
kinds.register(
    "people.reset_password",
    "Mot de passe oublié",
    is_secret=True,
    resend_advice="La personne en demande un autre depuis la page de connexion, « Mot de passe oublié ».",
)
kinds.register(
    "people.sign_in_code",
    "Code de connexion",
    is_secret=True,
    resend_advice="La personne en demande un autre depuis la page de connexion.",
)
# This is secret like the password reset e-mail, or its text would show staff who has an account.
kinds.register(
    "people.no_new_account",
    "Demande de mot de passe ou de compte sans suite",
    is_secret=True,
)
kinds.register(
    "people.prove_presence",
    "Code de vérification",
    is_secret=True,
    resend_advice="La personne en demande un autre depuis la page où elle était.",
)
kinds.register(
    "people.invitation",
    "Invitation de l’équipe",
    is_secret=True,
    resend_advice="Renvoyez l’invitation depuis l’écran de l’équipe.",
)
kinds.register("people.account_notice", "Modification d’un compte", is_security_warning=True)
