"""The demo network: sample data for every app.

The packages mirror the apps: `demo.association.groups` creates the data of `association.groups`. The
`load_demo` command calls `loading.load_demonstration`, which runs them in order. Real data is in `data/`; the
rest is fictitious. No other app imports this package.

Licences, tumour boards and care services belong to fictional facilities only, because readers would believe
them of a real one. Invoices, quotes, agreements and certificates are rendered when they are opened. Documents
whose digest or text is stored, and e-mails, are rendered while the data loads.
"""
