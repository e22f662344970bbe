# Benchmarks and drills, included by the Makefile. The docstring of each module explains its figures.

BENCH := .ci/with-postgres $(BIN)/python -m benchmarks

.PHONY: help-benchmarks
help-benchmarks:
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "  make %-20s %s\n", $$1, $$2}' benchmarks/benchmarks.mk

.PHONY: bench-backoffice
bench-backoffice: $(VENV)/.dev ## Every screen of the back-office menu, the largest records and two editors, beside the median
	$(BIN)/python -m benchmarks.bench_backoffice

.PHONY: bench-backup
bench-backup: $(VENV)/.dev ## Backup and restore of 5,000 people, beside a bare copy
	$(BENCH).bench_backup

.PHONY: bench-care
bench-care: $(VENV)/.dev ## The RCP at 400 and 9,200 sessions, the services at 100 and 500, beside a bare view
	$(BENCH).bench_care

.PHONY: bench-catalogue
bench-catalogue: $(VENV)/.dev ## Catalogue, register and independence at 10 and at 500 sessions, beside a bare view
	$(BENCH).bench_catalogue

.PHONY: bench-crafted-input
bench-crafted-input: $(VENV)/.dev ## Texts crafted to be slow to parse, beside ordinary texts of the same length
	$(BIN)/python -m benchmarks.bench_crafted_input

.PHONY: bench-crowd
bench-crowd: $(VENV)/.dev ## 300 people behind one IP address sign in, vote and subscribe; BENCH_ATTACKS=1 then guesses passwords
	$(BENCH).bench_crowd

.PHONY: bench-import
bench-import: $(VENV)/.dev ## The import of 2,000 facilities, beside a bare bulk_create
	$(BENCH).bench_import

.PHONY: bench-newsletter
bench-newsletter: $(VENV)/.dev ## 2,000 e-mails to a fast mail server, beside a bare smtplib loop; « Écrire » to 20 and 2,000
	FSYNC=on $(BENCH).bench_newsletter

.PHONY: bench-observatory
bench-observatory: $(VENV)/.dev ## The activity at 7,000 and 21,000 meetings; their import beside a bare bulk_create
	$(BENCH).bench_observatory

.PHONY: bench-people
bench-people: $(VENV)/.dev ## People: listing, search, groups and duplicate scan, at 500 and 5,000, beside a bare view
	$(BENCH).bench_people

.PHONY: bench-registration
bench-registration: $(VENV)/.dev ## 200 people for 20 places, then 400 over 50 sessions, beside a view that writes a row
	$(BENCH).bench_registration

.PHONY: bench-rush
bench-rush: $(VENV)/.dev ## 30 public pages with one confirmed sign-up a second, beside the same pages alone
	$(BIN)/python -m benchmarks.bench_rush

.PHONY: bench-search
bench-search: $(VENV)/.dev ## The share of queries that find their page; a search among 1,200 documents, beside an article
	$(BENCH).bench_search

.PHONY: bench-site
bench-site: $(VENV)/.dev ## Public pages: bare Django, uncached, cached, through nginx, nginx alone
	$(BIN)/python -m benchmarks.bench_site

.PHONY: bench-start
bench-start: $(VENV)/.dev ## `make run`, from an empty folder to the first page, then again with its data
	$(BIN)/python -m benchmarks.bench_start

.PHONY: bench-vote
bench-vote: $(VENV)/.dev ## 200 voters on their telephones (BENCH_VOTERS), beside a view that does nothing with what is posted
	$(BENCH).bench_vote

.PHONY: bench-wordpress
bench-wordpress: $(VENV)/.dev ## The import of a WordPress site of 600 posts and 1,100 files
	$(BENCH).bench_wordpress

.PHONY: drill-gate
drill-gate: $(VENV)/.dev ## Read hundreds of files with hidden patients in Chromium, then look for traces on the server
	@echo "Creating the database and starting the browser" >&2
	$(TEST_ENV) FULL_DRILL=1 $(BIN)/pytest -q -s tests/browser/test_activity_files.py -k patient_data

.PHONY: drill-newsletter
drill-newsletter: $(VENV)/.dev ## Kill newsletter senders a hundred times, and count what became of 5,000 e-mails
	$(BENCH).mailing_drill --recipients 5000 --kills 100

.PHONY: drill-outbox
drill-outbox: $(VENV)/.dev ## Kill senders of mail 50 times on each database, and count what became of 2,000 messages
	@echo "Creating the database" >&2
	.ci/with-postgres env $(TEST_ENV) DRILL_KILLS=50 DRILL_MESSAGES=1000 $(BIN)/pytest -q -s --create-db \
		tests/cms/mail/test_crash.py $(PYTEST_ARGS)

.PHONY: drill-years
drill-years: $(VENV)/.dev ## A simulated network lives two years on an empty site (ARGS=--help; DATABASE=postgresql)
	@$(if $(filter postgresql,$(DATABASE)),.ci/with-postgres) $(BIN)/python -m benchmarks.years_drill \
		--database $(or $(DATABASE),sqlite) $(ARGS)

.PHONY: audit-site
audit-site: DEMO_SIZE = full
audit-site: export DATA_DIR ?= var/demo-full
audit-site: $(VENV)/.dev prepare ## Public pages before Lighthouse and the W3C validator (AUDIT_TOOLS: where they are)
	$(BIN)/python -m benchmarks.audit
