"""The working copies of governance. Each package declares the documents that it issues."""

from association.governance.meetings.agenda_materials import render_bundle
from association.governance.meetings.attendance_sheet import render_attendance_sheet, render_badges
from association.governance.meetings.minutes_document import render_minutes_docx
from association.governance.votes.ballot_papers import render_ballot_papers
from association.governance.votes.decision_documents import render_result_sheet_pdf
from cms.documents.kinds import declare_working_copy

declare_working_copy(
    render_attendance_sheet, "It is a blank form. The paper that people sign is the evidence."
)
declare_working_copy(render_badges, "They are printed for one meeting, and prove nothing.")
declare_working_copy(render_ballot_papers, "They are blank forms. The count is kept with the ballot.")
declare_working_copy(render_bundle, "It joins, for easier reading, documents that are each stored.")
declare_working_copy(render_minutes_docx, "It is a draft to correct. The signed scan becomes the minutes.")
declare_working_copy(
    render_result_sheet_pdf, "Nobody signs it. It lays out `Ballot.result_sheet`, which the count froze."
)
