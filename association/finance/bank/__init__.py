"""Bank reconciliation: the lines of a statement are stored once, matched, and recorded in the ledger.

Credits, returns and fees are stored as `BankLine` rows, and other debits are not. Matches are computed at
each display. A line is pending until its payments and fees add up to it. A return is linked to the payments
that it cancelled, which still count for their credit.

A line of a statement is one line of the bank account. If it has several payments or a fee, they are posted to
the account of deposits, which its own entry empties. To read another bank's CSV or XLSX file, add its
headings to `statements/csv_files.py`.
"""
