"""Newsletters (`Newsletter`) and their issues (`IssuePage`).

An issue is both a page of the site and an e-mail, rendered from the same blocks. Personal text is written as
a merge tag, such as `[[salutation]]`, which is filled in at sending time. `services` creates issues, `email`
renders them, and `preflight` checks them before they are sent.

Only a campaign to the subscribers of an open newsletter publishes its issue (`gets_public_page()`). The
e-mail of any other links to a private copy, whose file URLs are signed for ten years.
"""
