"""The exception raised when a backup or a restore cannot be done."""


class BackupError(Exception):
    """A backup, restore or cleanup that was refused or failed. Its French message is shown on the terminal.

    After a failed backup or restore, nothing has changed, or every change has been rolled back.
    """


class PostponedError(BackupError):
    """A verification that lacks something to start. It says nothing about the backups themselves."""
