"""The wording of a number of e-mails, which never claims that they left while sending is off."""

from cms.mail.transports import is_sending_disabled


def describe_planned_emails(number: int) -> str:
    """Return a French phrase for the e-mails that confirming will send, such as « Envoi de 3 e-mails »."""
    if number == 0:
        return "Aucun e-mail à envoyer"
    phrase = "Envoi d’un e-mail" if number == 1 else f"Envoi de {number} e-mails"
    return f"{phrase} (vers la boîte locale)" if is_sending_disabled() else phrase


def describe_email_count(number: int) -> str:
    """Return a French phrase for the e-mails that an action has just queued.

    If sending is disabled, the phrase says that the e-mails are not sent.
    """
    if number == 0 or not is_sending_disabled():
        return describe_planned_emails(number)
    phrase = "Un e-mail non envoyé" if number == 1 else f"{number} e-mails non envoyés"
    return f"{phrase} (l’envoi d’e-mails est désactivé)"
