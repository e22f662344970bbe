"""The replies to a convocation, by college."""

from association.governance.meetings.backoffice.quorum_bars import build_expected_sections
from tests.association.governance.meetings.scenes import add_answer, add_proxy, reload


def test_only_the_college_that_falls_short_is_offered_a_reminder(assembly, albi, brive, cahors, dax):
    assembly.rule_set.decision_rules.update(quorum_per_college=True)
    add_answer(albi, "present")
    add_answer(brive, "proxy")
    add_proxy(brive, albi)
    add_answer(cahors, "absent")

    (section,) = build_expected_sections(reload(assembly), can_remind=True)

    rows = {row.bar.title: row for row in section.rows}
    figures = {part.label: part.weight for part in rows["Ensemble"].bar.parts}
    assert figures == {"Sur place": 1, "Représentés": 1, "Excusés": 1, "Sans réponse": 1}
    assert not rows["Hôpitaux"].reminder_url
    assert rows["Cliniques"].reminder_url.endswith(f"?college={dax.college_id}")
