"""Personal links: URLs that let their recipient act on one record without signing in.

Tokens are signed and not stored. Only revocations are, in the `Revocation` table. To add a link:

1. Subclass `tokens.PersonalLink`, with a `get_queryset()` and a `get_recipient()`, or
   `get_allowed_recipients()` if there are several. `observatory/sentinels/services.py` is a short example. If
   staff can replace or withdraw the link, subclass `RevocableLink` and call `revoke()` in the service.
2. Add `views.PersonalLinkMixin` to the view, and name the URL argument `token`.
3. Add the prefix of the URL to `cms/security/token_urls.py`, which keeps tokens out of the logs.
4. Put `SomeLink(record).url` in the e-mail, and add the link to `tests/project/test_links_survive.py`.
"""
