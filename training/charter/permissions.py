"""The funding charter permissions of each role."""

from cms.backoffice.roles import Role, grant

# Preparing and signing a charter belong to separate roles. The governance secretary signs on behalf of the
# president, and has the board adopt the text and the thresholds.
grant(
    Role.TRAINING_MANAGER,
    "charter.add_funder",
    "charter.change_funder",
    "charter.view_funder",
    "charter.change_fundingcharter",
    "charter.view_fundingcharter",
    "charter.review_fundingcharter",
    "charter.review_funder",
    "charter.view_chartertext",
    "charter.view_independencethresholds",
    "charter.view_legalfigure",
)
grant(
    Role.GOVERNANCE_SECRETARY,
    "charter.add_chartertext",
    "charter.change_chartertext",
    "charter.view_chartertext",
    "charter.add_independencethresholds",
    "charter.change_independencethresholds",
    "charter.view_independencethresholds",
    "charter.view_fundingcharter",
    "charter.review_fundingcharter",
    "charter.sign_fundingcharter",
    "charter.adopt_chartertext",
    "charter.view_funder",
    "charter.review_funder",
    "charter.add_legalfigure",
    "charter.change_legalfigure",
    "charter.view_legalfigure",
    "catalogue.view_course",
)
