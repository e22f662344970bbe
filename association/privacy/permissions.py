"""Privacy permissions, which are all granted to the network administrator."""

from cms.backoffice.roles import Role, grant

grant(
    Role.NETWORK_ADMINISTRATOR,
    "privacy.view_erasurerequest",
    "privacy.decide_erasurerequest",
    "privacy.disclose_erasurerequest",
    "privacy.view_retentionperiod",
    "privacy.change_retentionperiod",
    "privacy.view_purge",
    "privacy.run_purge",
    "privacy.add_processingactivity",
    "privacy.change_processingactivity",
    "privacy.view_processingactivity",
)
