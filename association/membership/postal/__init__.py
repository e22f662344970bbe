"""Letters and address labels, printed for the people or the organisations of a list."""
