"""The PDF documents of guidelines and drug sheets."""

from cms.documents.kinds import declare_working_copy
from knowledge.drugs.models.drug_sheets import DrugSheetPage
from knowledge.guidelines.guideline_pdf import typeset_guideline

declare_working_copy(typeset_guideline, "It prints a kept version, and must say if that is withdrawn today.")
declare_working_copy(DrugSheetPage.serve_pdf, "It prints the published page, whose revisions are kept.")
