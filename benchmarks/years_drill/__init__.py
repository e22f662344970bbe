"""The two-year drill: from an empty site and a seed, a simulated network lives through HTTP.

It looks for the faults that show on the second day, or between two features that were tested apart. A seed
takes about a quarter of an hour of one core. `__main__` gives the commands and the output.

`calendar` plays the ordinary year, and `random_actions`, `outsiders` and `upheavals` disturb it. `checks`
runs after each month. An error that a request, a job or a task logs is a violation too, and so is a status
400.

Requests go through Django's test client, with every middleware, CSRF checks, the page cache and real commits.
The jobs, the tasks and the mail sender are those of the worker. The drill differs from a real site as
follows:

- Everything runs in turn, in one process. `make test-system` covers races.
- The clock jumps from one event to the next, and each job that is due then runs once. It stops each morning
  at 8 for the jobs that send reminders. The slowest jobs run once a month.
- The mail server accepts everything, except in two stories. No other site, bank or payment service is
  reached.
- No script runs. The drill posts what the HTML holds, and what choosers, formsets and the block editor add.
- Staff accounts are created directly.
"""
