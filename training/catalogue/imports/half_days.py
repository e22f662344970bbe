"""Conversion between SessionSlot rows and the staged half-days of a spreadsheet import."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from datetime import date, time

from association.records.names import normalize_for_search
from cms.core.french import format_list
from cms.imports.records import WRITE_BATCH_SIZE
from training.catalogue.imports.half_day_cells import stage_slot, unpack_staged_slot
from training.catalogue.models import CourseSession, CourseTrainer, SessionSlot, Trainer

#: Replaces the characters that the cell syntax treats as delimiters.
DELIMITER_REPLACEMENTS = str.maketrans(";|[]", ",,()")
TEXT_FIELDS = ("place", "address", "city")


def as_staged(slot: SessionSlot) -> list:
    """Serialise a saved half-day in the format of staged rows."""
    return stage_slot(slot.day, slot.start, slot.end, get_slot_overrides(slot))


def get_slot_overrides(slot: SessionSlot) -> dict[str, object]:
    """Return the venue fields and trainers that are set on the half-day itself."""
    overrides = {
        name: " ".join(getattr(slot, name).translate(DELIMITER_REPLACEMENTS).split()) for name in TEXT_FIELDS
    }
    overrides |= {"modality": slot.modality, "department": slot.department_id, "room_seats": slot.room_seats}
    overrides |= {"remote_link": slot.remote_link, "trainers": sorted(map(str, slot.trainers.all()))}
    return {name: value for name, value in overrides.items() if value}


def complete_half_days(
    imported: Iterable[list], current: Iterable[list], team: Mapping[str, Trainer]
) -> list[list]:
    """Complete imported half-days with what a cell cannot hold.

    The existing video-conference link is kept if the modality is unchanged, and trainer names take their
    recorded spelling.

    Args:
        team: The course's trainers, by normalised name.

    Raises:
        ValueError: A trainer is not in the team, so has not declared interests. The message is in French.
    """
    recorded = {(day, start): overrides for day, start, _, overrides in map(unpack_staged_slot, current)}
    completed = []
    for day, start, end, overrides in map(unpack_staged_slot, imported):
        known = recorded.get((day, start), {})
        if "remote_link" in known and overrides.get("modality") == known["modality"]:
            overrides = overrides | {"remote_link": known["remote_link"]}
        if names := overrides.get("trainers"):
            if unknown_names := [name for name in names if normalize_for_search(name) not in team]:
                raise ValueError(
                    f"{format_list(unknown_names)} : à ajouter d’abord aux intervenants de cette formation."
                )
            overrides = overrides | {
                "trainers": sorted(str(team[normalize_for_search(name)]) for name in names)
            }
        completed.append([day, start, end, overrides] if overrides else [day, start, end])
    return completed


def get_teams_by_course(course_ids: Collection[int]) -> dict[int, dict[str, Trainer]]:
    """Return {course id: {normalised name: trainer}} for the trainers who teach some courses."""
    teams = defaultdict(dict)
    for member in CourseTrainer.objects.teaching().filter(course__in=course_ids):
        names = (str(member.trainer), str(member.trainer.person))
        teams[member.course_id] |= {normalize_for_search(name): member.trainer for name in names}
    return teams


def replace_half_days(sessions: Mapping[CourseSession, list[list]]) -> None:
    """Replace the half-days of each session with its staged half-days."""
    SessionSlot.objects.filter(session__in=sessions).delete()
    teams = get_teams_by_course({session.course_id for session in sessions})
    through, assignments = SessionSlot.trainers.through, []
    new_slots = [
        (build_slot(session, *staged_slot), unpack_staged_slot(staged_slot))
        for session, slots in sessions.items()
        for staged_slot in slots
    ]
    SessionSlot.objects.bulk_create([slot for slot, _ in new_slots], batch_size=WRITE_BATCH_SIZE)
    for slot, (*_, overrides) in new_slots:
        trainers = [
            teams[slot.session.course_id].get(normalize_for_search(name))
            for name in overrides.get("trainers", ())
        ]
        assignments += [through(sessionslot=slot, trainer=trainer) for trainer in trainers if trainer]
    through.objects.bulk_create(assignments)


def build_slot(
    session: CourseSession, day: str, start: str, end: str, overrides: dict | None = None
) -> SessionSlot:
    """Build an unsaved SessionSlot from a staged half-day, without its trainers."""
    overrides = {name: value for name, value in (overrides or {}).items() if name != "trainers"}
    return SessionSlot(
        session=session,
        day=date.fromisoformat(day),
        start=time.fromisoformat(start),
        end=time.fromisoformat(end),
        department_id=overrides.pop("department", None),
        **overrides,
    )
