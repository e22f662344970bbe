# Benchmarks and drills, included by the Makefile. The docstring of each module explains its figures.

.PHONY: help-benchmarks
help-benchmarks:
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "  make %-20s %s\n", $$1, $$2}' benchmarks/benchmarks.mk

bench-backoffice: ## Every screen of the back-office menu, the largest records, a hospital's ten years and two editors, beside the median
bench-backup: ## Backup and restore of 5,000 people, beside a bare copy
bench-care: ## The RCP at 400 and 9,200 sessions, the services at 100 and 500, beside a bare view
bench-catalogue: ## Catalogue, register and independence at 10 and at 500 sessions, beside a bare view
bench-crafted-input: ## Texts crafted to be slow to parse, beside ordinary texts of the same length
bench-crowd: ## 300 people behind one IP address sign in, vote and subscribe
bench-import: ## The import of 2,000 facilities, beside a bare bulk_create
bench-life-events: ## A move, and absorptions of 20 and 400 posts: preview, confirmation and undo, beside the record
bench-newsletter: ## 2,000 e-mails to a fast mail server, beside a bare smtplib loop; « Écrire » and a questionnaire to 20 and 2,000
bench-observatory: ## The activity at 7,000 and 21,000 meetings; their import beside a bare bulk_create
bench-people: ## People: listing, search and groups at 5,000; questions at 30,000 with ten years, beside the unfiltered list
bench-registration: ## 200 people for 20 places, then 400 over 50 sessions, beside a view that writes a row
bench-rush: ## 30 public pages with one confirmed sign-up a second, beside the same pages alone
bench-search: ## The share of queries that find their page; a search among 1,200 documents, beside an article
bench-site: ## Public pages: bare Django, uncached, cached, through nginx, nginx alone
bench-start: ## `make run`, from an empty folder to the first page, then again with its data
bench-vote: ## 200 voters on their telephones (BENCH_VOTERS), beside a view that does nothing with what is posted
bench-wordpress: ## The import of a WordPress site of 600 posts and 1,100 files

# A benchmark gets a throw-away PostgreSQL, unless it runs on the demonstration or needs no database.
BENCH_DATABASE = .ci/with-postgres
bench-backoffice bench-crafted-input bench-rush bench-site bench-start: BENCH_DATABASE =
bench-life-events: ## A move, and absorptions of 20 and 400 posts: preview, confirmation and undo, beside the record
bench-newsletter: BENCH_DATABASE = FSYNC=on .ci/with-postgres

BENCHMARKS := $(subst _,-,$(basename $(notdir $(wildcard benchmarks/bench_*.py))))
.PHONY: $(BENCHMARKS)
$(BENCHMARKS): bench-%: $(VENV)/.dev
	$(BENCH_DATABASE) $(BIN)/python -m benchmarks $*

.PHONY: drill-gate
drill-gate: $(VENV)/.dev ## Read hundreds of files with hidden patients in Chromium, then look for traces on the server
	@echo "Creating the database and starting the browser" >&2
	$(TEST_ENV) FULL_DRILL=1 $(BIN)/pytest -q -s tests/browser/test_activity_files.py -k patient_data

.PHONY: drill-newsletter
drill-newsletter: $(VENV)/.dev ## Kill newsletter senders a hundred times, and count what became of 5,000 e-mails
	.ci/with-postgres $(BIN)/python -m benchmarks.mailing_drill --recipients 5000 --kills 100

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
