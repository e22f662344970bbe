"""The accountant's journal: entries stored as operations happen, their export, and the closing of a year."""
