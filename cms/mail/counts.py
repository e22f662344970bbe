"""The wording of a number of e-mails, which never claims that they left while sending is off."""

from cms.mail.transports import is_sending_disabled


def describe_email_count(number: int) -> str:
    """Return a French phrase for the number of e-mails to send, such as « Envoi de 3 e-mails ».

    If sending is disabled, the phrase says that the e-mails are not sent.
    """
    if number == 0:
        return "Aucun e-mail à envoyer"
    if is_sending_disabled():
        return (
            "Un e-mail non envoyé (l’envoi d’e-mails est désactivé)"
            if number == 1
            else f"{number} e-mails non envoyés (l’envoi d’e-mails est désactivé)"
        )
    return "Envoi d’un e-mail" if number == 1 else f"Envoi de {number} e-mails"
