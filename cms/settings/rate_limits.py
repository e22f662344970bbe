"""Every rate limit of the application, in allauth's notation: amount/period/what is counted.

allauth's views apply the first group. The others are applied by `cms.security.rate_limits.is_rate_limited`.
A limit is by account or by personal link wherever there is one. A limit by IP address must let through
300 people who share a hospital's address and all do the same thing at once (`make bench-crowd`).
A limit by something that a stranger can type must leave its owner a way in (docs/security.md).
"""

ALLAUTH_RATE_LIMIT_IPV6_PREFIX = 48  # The same as cms.security.ip_networks.IPV6_SITE_PREFIX_LENGTH.
MFA_RATE_LIMITS = {"webauthn_login": "1000/m/ip"}

ACCOUNT_RATE_LIMITS = {
    # allauth's views. Successful sign-ins are not limited by IP address.
    "login": None,
    # These send an e-mail to any address. allauth's limits by mailbox would let a stranger lock its owner
    # out, so ours apply instead.
    "signup": "1000/d/ip",
    "reset_password": "1000/d/ip",
    "manage_email": "10/m/user,1000/d/ip",
    "request_login_code": "1000/d/ip",
    "confirm_email": None,
    "reset_password_from_key": "1000/h/ip",
    #
    # By form and mailbox (cms/mail/mailbox_limits.py).
    "mailbox": "10/d/key",
    "mailbox_extra": "1/5m/key",
    "mailbox_extra_from_ip": "5/d/key",
    #
    # Wrong passwords (association/people/accounts/password_attempts.py).
    "login_failed": "5/5m/key,40/h/key",  # By account and IP address together; second factors by account.
    "login_failed_for_account": "50/h/key",
    "login_failed_from_ip": "300/30m/key",
    #
    # By account.
    "sign_in": "200/d/key",
    "reauthentication_in_session": "20/d/key",
    "account_notice": "30/d/key",
    "uncounted_reset_link": "1/d/key",
    "uncounted_sign_in_code": "30/d/key",
    "change_person_email": "10/h/user",
    "give_consent": "20/d/user",
    "own_interest_declaration": "10/d/user",
    "read_own_data": "10/m/user",
    "export_list": "200/d/user",
    "group_mailing": "60/d/user",
    "group_add_member": "60/d/user",
    "group_document": "40/d/user",
    "board_handover": "30/d/key",
    "board_participants": "100/d/key",
    "regional_need": "10/h/user",
    "observatory_deposit": "120/h/user",
    "training_need": "20/d/user",
    "training_registration": "30/d/user",
    #
    # By personal link.
    "arrival_code": "5/10m/key",  # One code in a million is right.
    "card_payment": "30/h/key",  # Each request calls HelloAsso.
    "payer_proof": "60/h/key",  # Each request builds an archive.
    "membership_signature": "60/h/key",
    "interest_declaration": "30/h/key",
    "guideline_review": "30/h/key",
    "questionnaire_answer": "60/h/key",
    "questionnaire_passing": "5/d/key",  # By recipient of the questionnaire. It e-mails any address.
    "minutes_download": "60/h/key",
    "observatory_submission": "120/h/key",
    "sentinel_answer": "30/h/key",
    #
    # By IP address, for anonymous visitors.
    "public_form": "1000/d/key",  # All public forms together: most of them send an e-mail.
    "public_form_file": "300/d/key",  # Each request may store 20 MB.
    "first_application": "1/h/key",  # Accepted even beyond MAX_APPLICATIONS_PER_HOUR.
    "organisation_search": "600/10m/key",
    "person_search": "600/h/key",
    "public_profile": "600/10m/key",
    "guideline_pdf": "1000/h/key",
    "certificate_check": "1000/h/key",
    "shared_password_failed": "300/30m/key",
    "api": "600/m/key",
    #
    # Entries in the security log, by IP address. The request is refused whether or not it is logged.
    "log_refused_credential": "100/h/key",  # Enough to raise the alert of cms.security.alerts.
    "log_refused_webhook": "1/10m/key",
}
