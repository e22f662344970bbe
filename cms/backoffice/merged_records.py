"""Finds the record that replaced another one in a merge.

association.merging registers two functions, so that screens of lower apps need not know it:
  current_key(model, key, **had) → the key of the record that replaced a merged one, or None
  former_keys(record) → the keys of the records merged into this one, whose history is shown too
"""

_rooms = []


def register(*, current_key, former_keys):
    _rooms.append((current_key, former_keys))


def current_key(model, key, **had):
    """The key of the record that a merged one became part of, or None."""
    return next((found for find, _ in _rooms if (found := find(model, key, **had)) is not None), None)


def find_by_link(rows, key, **said):
    """The row a personal link names by its key, or the one it was merged into; None if it is gone.

    Whatever a link leads to and a merge can take away is read by this function, so that a letter already sent
    still works when its reader’s records are merged. rows: a queryset of those it may open. said: {column:
    value}, what the link says of the row beside its key (the secret by which it is withdrawn).
    """
    if found := rows.filter(pk=key, **said).first():
        return found
    successor = current_key(rows.model, key, **said)
    return rows.filter(pk=successor).first() if successor else None


def former_keys(record):
    """The keys of the records merged into this one."""
    return [key for _, find in _rooms for key in find(record)]


def address_of_link(row, key, addresses):
    """Which of these addresses a link went to, or None. row: what find_by_link() found for the key.

    The row that stays after a merge may have been sent to another address than the one it replaces.
    """
    if row.pk == key:
        return row.address if row.address in addresses else None
    return next((one for one in addresses if current_key(type(row), key, address=one)), None)
