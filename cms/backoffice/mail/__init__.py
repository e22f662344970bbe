"""The back-office screens of the outbox (cms.mail).

`viewsets` lists messages and shows their detail page, `actions` lets staff resend, cancel or mark them as
delivered, and `dashboard_panels` reports failures on the home page. Other apps use `undelivered` to flag a
record whose e-mail failed.

Only the network administrator can read messages, since they hold what any app sends to anyone. Rejections and
bounces share one status, because staff handle them alike.
"""
