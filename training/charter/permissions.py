"""The funding charter permissions of each role."""

from cms.backoffice.roles import Role, grant

# Nobody signs with an account: the signer has a personal link. The governance secretary has the board adopt
# the text and the thresholds. The "review" permissions confirm amounts received and a funder's kind.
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
    "charter.adopt_chartertext",
    "charter.view_funder",
    "charter.review_funder",
    "charter.add_legalfigure",
    "charter.change_legalfigure",
    "charter.view_legalfigure",
    "catalogue.view_course",
)
