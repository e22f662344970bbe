"""The forms that visitors fill in: their fields, their e-mails and the totals of their submissions."""
