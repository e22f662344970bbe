"""The demo network: sample data for every app.

The packages mirror the apps: `demo.association.groups` creates the data of `association.groups`. The
`load_demo` command calls `loading.load_demonstration`, which runs them in order. Real data is in `data/`; the
rest is fictitious. No other app imports this package.
"""
