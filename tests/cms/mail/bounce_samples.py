"""Sample bounces, auto-replies and complaints from various mail servers (RFC 3464, 3834, 5965)."""


def build_delivery_report(
    to,
    *,
    status="5.1.1",
    action="failed",
    diagnostic="550 5.1.1 User unknown",
    sender="MAILER-DAEMON@chu.invalid",
):
    """Return a delivery status notification as Postfix, Exchange or Gmail send it."""
    return f"""From: Mail Delivery System <MAILER-DAEMON@chu.invalid>
To: <{to}>
Subject: Undelivered Mail Returned to Sender
Auto-Submitted: auto-replied
MIME-Version: 1.0
Content-Type: multipart/report; report-type=delivery-status; boundary="B1"

--B1
Content-Type: text/plain; charset=us-ascii

I'm sorry to have to inform you that your message could not be delivered.

--B1
Content-Type: message/delivery-status

Reporting-MTA: dns; mx.chu.invalid
Arrival-Date: Mon, 2 Mar 2026 10:00:00 +0100

Final-Recipient: rfc822; anne@chu.invalid
Action: {action}
Status: {status}
Diagnostic-Code: smtp; {diagnostic}

--B1
Content-Type: text/rfc822-headers

Subject: Tout change en mars

--B1--
""".replace("\n", "\r\n").encode()


def build_complaint(to):
    """Return the feedback report that a provider sends when a recipient marks spam."""
    return f"""From: <fbl@orange.invalid>
To: <plaintes@reseau.invalid>
Subject: FW: Tout change en mars
MIME-Version: 1.0
Content-Type: multipart/report; report-type=feedback-report; boundary="B2"

--B2
Content-Type: text/plain

This is an email abuse report.

--B2
Content-Type: message/feedback-report

Feedback-Type: abuse
User-Agent: Orange/1.0
Version: 1

--B2
Content-Type: message/rfc822

Return-Path: <{to}>
Subject: Tout change en mars

...

--B2--
""".replace("\n", "\r\n").encode()


def build_auto_reply(to):
    return f"""From: Anne Martin <anne@chu.invalid>
To: <{to}>
Subject: Absence du bureau
Auto-Submitted: auto-replied
Content-Type: text/plain; charset=utf-8

Je suis absente jusqu'au 12 mars.
""".replace("\n", "\r\n").encode()


def build_qmail_bounce(to, diagnostic="550 5.1.1 <anne@chu.invalid>: unknown"):
    """Return a qmail bounce: plain text, then the original e-mail, whose text resembles a status code."""
    return f"""From: MAILER-DAEMON@mx.chu.invalid
To: {to}
Subject: failure notice

Hi. This is the qmail-send program at mx.chu.invalid.
I'm afraid I wasn't able to deliver your message to the following addresses.
This is a permanent error; I've given up. Sorry it didn't work out.

<anne@chu.invalid>:
10.5.1.1 does not like recipient.
Remote host said: {diagnostic}
Giving up on 10.5.1.1.

--- Below this line is a copy of the message.

Return-Path: <{to}>
Subject: Tout change en mars

Voir le chapitre 5.1.1.
""".replace("\n", "\r\n").encode()


def build_exim_bounce(to, diagnostic="550 No such user"):
    """Return an Exim bounce, whose reason appears only in the human-readable part."""
    return f"""From: Mail Delivery System <Mailer-Daemon@mx.chu.invalid>
To: {to}
Subject: Mail delivery failed: returning message to sender
Auto-Submitted: auto-replied
Content-Type: multipart/report; report-type=delivery-status; boundary="B3"
MIME-Version: 1.0

--B3
Content-type: text/plain; charset=us-ascii

This message was created automatically by mail delivery software.

A message that you sent could not be delivered to one or more of its
recipients. This is a permanent error. The following address(es) failed:

  anne@chu.invalid
    host mx.chu.invalid [10.5.1.1]
    SMTP error from remote mail server after RCPT TO:<anne@chu.invalid>:
    {diagnostic}

--B3
Content-type: message/global-delivery-status

Reporting-MTA: dns; mx.reseau.invalid

Action: failed
Final-Recipient: rfc822;anne@chu.invalid
Status: 5.0.0
Remote-MTA: dns; mx.chu.invalid

--B3
Content-type: message/rfc822

Return-Path: <{to}>
Subject: Tout change en mars

Voir le chapitre 5.1.1.

--B3--
""".replace("\n", "\r\n").encode()


def build_microsoft_365_bounce(to):
    """Return a Microsoft 365 bounce, in which the status comes after about 45 kB of HTML."""
    html = "--B1\r\nContent-Type: text/html\r\n\r\n" + '<p style="color: gray;">How to fix it</p>\r\n' * 1100
    status_part = "--B1\r\nContent-Type: message/delivery-status"
    bounce = build_delivery_report(
        to, status="5.1.10", diagnostic="550 5.1.10 RESOLVER.ADR.RecipientNotFound"
    )
    return bounce.replace(status_part.encode(), (html + status_part).encode())


def build_yahoo_bounce(to):
    """Return a Yahoo bounce, in plain text and without an enhanced status code."""
    return f"""From: MAILER-DAEMON@yahoo.com
To: {to}
Subject: Failure Notice

Sorry, we were unable to deliver your message to the following address.

<anne@chu.invalid>:
Remote host said: 554 delivery error: dd This user doesn't have a yahoo.com account

--- Below this line is a copy of the message.

Subject: Tout change en mars
""".replace("\n", "\r\n").encode()
