"""Tables of the observatory that no public page shows."""

from cms.site.page_cache.sql_statements import register_ignored_tables

register_ignored_tables(
    "observatory_annex",
    "observatory_answer",
    "observatory_chapter",
    "observatory_collection",
    "observatory_definition",
    "observatory_financeline",
    "observatory_highlight",
    "observatory_indicator",
    "observatory_indicatorvalue",
    "observatory_practiceaudit",
    "observatory_practicemeasure",
    "observatory_report",
    "observatory_submission",
    "observatory_editiondelivery",
    "observatory_target",
    "observatory_difficulty",
    "observatory_extract",
    "observatory_extract_boards",
    "observatory_forwarding",
    "observatory_lesson",
    "observatory_meetingcount",
    "observatory_fortnighttotal",
    "observatory_sentinel",
)
