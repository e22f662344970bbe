"""The PDF documents of the directories of care."""

from care.coverage.documents import build_pdf
from care.entries.batch_documents import make_download_response
from care.sharing.leaflets import Leaflet
from cms.documents.kinds import declare_working_copy

declare_working_copy(build_pdf, "It gives the needs on the day that it prints.")
declare_working_copy(make_download_response, "It prints a batch, whose lines and answer are the record.")
declare_working_copy(Leaflet.as_pdf, "A patient must get today's addresses. It prints its date.")
