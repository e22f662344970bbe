# `make help` lists the commands. Python ≥ 3.11 with venv and pip is all they need to start.

PYTHON ?= python3
DEMO ?= 1
PORT ?= 8000
# The demonstration and a real site never share their data.
DATA_DIR ?= $(if $(filter 0,$(DEMO)),var/site,var/demo)
DJANGO_SETTINGS_MODULE ?= cms.settings.dev
PYTEST_ARGS ?=
TEST_DATA ?= var/tests
TEST_ENV := DJANGO_SETTINGS_MODULE=cms.settings.test DEMO=0 DATA_DIR=$(TEST_DATA)
# honcho gives each process a PORT of its own: links are built from this one.
SITE_URL ?= http://localhost:$(PORT)
export DEMO PORT DATA_DIR DJANGO_SETTINGS_MODULE SITE_URL
# Without its compiled files, Python would read 1,300 sources again at each start: two seconds out of five.
unexport PYTHONDONTWRITEBYTECODE

VENV := .venv
BIN := $(VENV)/bin
MANAGE := $(BIN)/python manage.py

.DEFAULT_GOAL := help

.PHONY: help
help: ## List the commands
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | awk -F ':.*## ' '{printf "  make %-16s %s\n", $$1, $$2}'

# --- Running -----------------------------------------------------------------

.PHONY: run
run: $(VENV)/.run prepare ## Install, load the demonstration (DEMO=0: an empty site) and serve it
	@echo
	@echo "  Le site s’ouvre dans un instant. S’il ne répond pas encore, rechargez la page."
	@echo
	@echo "  Site         $(SITE_URL)/"
	@echo "  Back-office  $(SITE_URL)/admin/"
	@echo "  Ctrl-C arrête le site."
	@echo
	@[ "$(DEMO)" != 0 ] || $(MANAGE) create_first_administrator --verbosity 0
	@PATH="$(CURDIR)/$(BIN):$$PATH" honcho start

# What the last preparation said: it is done again only for newer sources, or another database than SQLite's.
PREPARED := $(DATA_DIR)/prepared-$(DEMO)
SOURCES := requirements.txt cms association care knowledge training newsletter observatory steering demo

.PHONY: prepare
prepare: $(VENV)/.run
	@if [ -z "$$DATABASE_URL" ] && [ -e $(PREPARED) ] && [ -s $(DATA_DIR)/maillage.sqlite3 ] && \
		[ -z "$$(find $(SOURCES) -name __pycache__ -prune -o -type f -newer $(PREPARED) -print -quit)" ]; then \
		echo "Rien n’a changé depuis la dernière fois."; \
	else \
		mkdir -m 700 -p $(DATA_DIR) && echo "Préparation du site" && \
		$(MANAGE) prepare > $(PREPARED).new && mv $(PREPARED).new $(PREPARED); \
	fi
	@cat $(PREPARED)

.PHONY: demo-reset
demo-reset: demo-remove ## Delete the demonstration's data and load it afresh
	@$(MAKE) prepare DEMO=1

.PHONY: demo-remove
demo-remove: ## Delete the demonstration's data (a site's own are in var/site)
	@rm -rf var/demo

# --- Upgrading a site ---------------------------------------------------------

.PHONY: upgrade
upgrade: ## Back the site up, bring the new version, check it, restart, and say how to go back
	@deploy/upgrade

.PHONY: go-back
go-back: ## Undo an upgrade: TO and ARCHIVE as it said, KEY if backups are encrypted
	@deploy/upgrade back "$(TO)" "$(ARCHIVE)" $(KEY)

# --- Testing -----------------------------------------------------------------

.PHONY: test
test: $(VENV)/.dev ## Unit, integration and browser tests (SQLite, or DATABASE_URL)
	$(TEST_ENV) $(BIN)/pytest -m "not long" $(PYTEST_ARGS)

.PHONY: test-fast
test-fast: $(VENV)/.dev ## The same without the browser (IGNORED: folders left out)
	$(TEST_ENV) $(BIN)/pytest -m "not long and not browser" $(IGNORED:%=--ignore=%) $(PYTEST_ARGS)

.PHONY: test-database
test-database: $(VENV)/.dev ## What uses the database or the browser (then make test-long)
	$(TEST_ENV) $(BIN)/pytest -m "(database or browser) and not long" $(PYTEST_ARGS)

.PHONY: test-sql
test-sql: $(VENV)/.dev ## What CI plays on PostgreSQL: SQL of its own, the browser, the long tests
	$(TEST_ENV) $(BIN)/pytest -m "sql or browser or long" $(PYTEST_ARGS)

.PHONY: test-postgres
test-postgres: $(VENV)/.dev ## What uses the database or the browser, on PostgreSQL in a throw-away cluster
	.ci/with-postgres $(MAKE) test-database PYTEST_ARGS="$(PYTEST_ARGS)"

.PHONY: test-long
test-long: $(VENV)/.dev ## The crawl of the back office, crash and load tests: minutes
	$(TEST_ENV) $(BIN)/pytest -m long $(PYTEST_ARGS)

.PHONY: test-deep
test-deep: $(VENV)/.dev ## Property tests with thirty times the examples: an hour
	$(TEST_ENV) $(BIN)/pytest -m hypothesis --hypothesis-profile=deep $(PYTEST_ARGS)

.PHONY: test-manifest
test-manifest: $(VENV)/.dev ## DEBUG=False with the hashed static files of production
	$(TEST_ENV) TEST_STATIC_MANIFEST=1 $(MANAGE) collectstatic --noinput --clear --verbosity 0
	$(TEST_ENV) TEST_STATIC_MANIFEST=1 $(BIN)/pytest tests/project/test_manifest.py $(PYTEST_ARGS)

.PHONY: check
check: $(VENV)/.dev ## Style, templates, import directions, missing migrations, deployment settings
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/djhtml --check templates cms/jobs/templates
	$(BIN)/lint-imports
	@$(MAKE) --no-print-directory migrations-check
	.ci/check-deploy

.PHONY: migrations-check
migrations-check: $(VENV)/.dev ## Fail if a model changed without its migration, or a migration came without make schema
	$(TEST_ENV) $(MANAGE) makemigrations --check --dry-run
	$(TEST_ENV) $(MANAGE) schema --check

MAKE_TABLES := $(MANAGE) migrate --one-by-one --verbosity 0 && $(MANAGE) schema
NEW_SITE := env -u DATABASE_URL DEMO=0 DATA_DIR=var/schema
SNAPSHOTS := cms/installation/snapshots

.PHONY: schema
schema: $(VENV)/.dev ## After a new migration: write anew the tables that an empty database is filled from
	rm -rf var/schema && mkdir -p var/schema
	$(NEW_SITE) sh -c '$(MAKE_TABLES)' > var/sqlite.sql && mv var/sqlite.sql $(SNAPSHOTS)
	$(NEW_SITE) .ci/with-postgres sh -c '$(MAKE_TABLES)' > var/postgresql.sql && mv var/postgresql.sql $(SNAPSHOTS)

.PHONY: format
format: $(VENV)/.dev ## Format Python and templates
	$(BIN)/ruff check --fix .
	$(BIN)/ruff format .
	$(BIN)/djhtml templates cms/jobs/templates

.PHONY: drill-outbox
drill-outbox: $(VENV)/.dev ## Kill senders of mail a hundred times, and count what became of 2,000 messages
	.ci/with-postgres env $(TEST_ENV) DRILL_KILLS=100 DRILL_MESSAGES=2000 $(BIN)/pytest -q -s --create-db \
		tests/outbox/test_crash.py $(PYTEST_ARGS)

.PHONY: drill-letters
drill-letters: $(VENV)/.dev ## Kill senders of letters a hundred times, and count what became of 5,000 letters
	.ci/with-postgres $(MANAGE) mailing_drill --recipients 5000 --kills 100

.PHONY: drill-gate
drill-gate: $(VENV)/.dev ## Send hundreds of files with hidden patients and 100 honest ones, then look for traces
	$(TEST_ENV) $(BIN)/python -m benchmarks.drill_gate

.PHONY: bench-observatory
bench-observatory: $(VENV)/.dev ## The activity at 7,000 and 70,000 meetings; their import beside a bare bulk_create
	.ci/with-postgres $(BIN)/python -m benchmarks.bench_observatory

.PHONY: bench-report
bench-report: $(VENV)/.dev ## The activity report to 180 members, each with its page, beside as many empty PDFs
	.ci/with-postgres $(BIN)/python -m benchmarks.bench_report

.PHONY: bench-newsletter
bench-newsletter: $(VENV)/.dev ## 10,000 letters to a fast mail server, beside a bare smtplib loop; segments beside SQL
	FSYNC=on .ci/with-postgres $(BIN)/python -m benchmarks.bench_newsletter

.PHONY: bench-import
bench-import: $(VENV)/.dev ## Import speed, beside import-export's own and a bare bulk_create
	.ci/with-postgres $(BIN)/python -m benchmarks.bench_import

.PHONY: bench-people
bench-people: $(VENV)/.dev ## People: listing, search and duplicate scan, at 500 and 50,000
	.ci/with-postgres $(BIN)/python -m benchmarks.bench_people

.PHONY: bench-groups
bench-groups: $(VENV)/.dev ## Groups: composition, participation and health, at 500 and 50,000 people
	.ci/with-postgres $(BIN)/python -m benchmarks.bench_groups

.PHONY: bench-quorum
bench-quorum: $(VENV)/.dev ## One live quorum at 2,000 members and 400 proxies, beside a plain count
	.ci/with-postgres $(BIN)/python -m benchmarks.bench_quorum

.PHONY: bench-care
bench-care: $(VENV)/.dev ## The RCP at 400 and 9,200 sessions, the services at 100 and 1,500, beside a bare view
	.ci/with-postgres $(BIN)/python -m benchmarks.bench_care

.PHONY: bench-catalogue
bench-catalogue: $(VENV)/.dev ## Catalogue, register and independence at 10 and at 5,000 sessions, beside a bare view
	.ci/with-postgres $(BIN)/python -m benchmarks.bench_catalogue

.PHONY: bench-registration
bench-registration: $(VENV)/.dev ## 200 people for 20 places, then 2,000 over 50 sessions, beside a view that writes a row
	.ci/with-postgres $(BIN)/python -m benchmarks.bench_registration

.PHONY: bench-vote
bench-vote: $(VENV)/.dev ## 200 voters on their telephones, then 2,000, beside a view that does nothing with what is posted
	.ci/with-postgres $(BIN)/python -m benchmarks.bench_vote
	BENCH_VOTERS=2000 BENCH_ROUNDS=1 .ci/with-postgres $(BIN)/python -m benchmarks.bench_vote

.PHONY: bench-backup
bench-backup: $(VENV)/.dev ## Backup and restore of 50,000 people, beside dumpdata and a bare copy
	.ci/with-postgres $(BIN)/python -m benchmarks.bench_backup

.PHONY: bench-site
bench-site: $(VENV)/.dev ## Public pages: bare Django, uncached, cached, through nginx, nginx alone
	$(BIN)/python -m benchmarks.bench_site

.PHONY: bench-start
bench-start: $(VENV)/.dev ## Start-up beside a bare Wagtail project; from an empty folder to the first page
	$(BIN)/python -m benchmarks.bench_start

.PHONY: audit-site
audit-site: $(VENV)/.dev prepare ## Public pages before Lighthouse and the W3C validator (AUDIT_TOOLS: where they are)
	$(BIN)/python -m benchmarks.audit

.PHONY: permissions
permissions: $(VENV)/.dev ## Write the permission table again (then read the difference)
	$(TEST_ENV) WRITE_PERMISSIONS=1 $(BIN)/pytest -q tests/project/test_permissions.py $(PYTEST_ARGS)

# --- Environment -------------------------------------------------------------

$(VENV)/bin/python:
	@$(PYTHON) -c 'import sys; sys.exit(sys.version_info < (3, 11))' || \
		{ echo "Maillage needs Python 3.11 or later: make run PYTHON=python3.12"; exit 1; }
	$(PYTHON) -m venv $(VENV)

$(VENV)/.run: requirements.txt | $(VENV)/bin/python
	@echo "Installation des paquets Python, une à deux minutes la première fois"
	@$(BIN)/pip install --quiet --disable-pip-version-check --require-hashes -r requirements.txt
	@touch $@

$(VENV)/.dev: requirements-dev.txt | $(VENV)/bin/python
	$(BIN)/pip install --quiet --disable-pip-version-check --require-hashes -r requirements-dev.txt
	@touch $@ $(VENV)/.run

.PHONY: lock
lock: $(VENV)/bin/python ## Lock the dependencies again, for every supported Python, with hashes
	$(BIN)/pip install --quiet uv
	for name in requirements requirements-dev; do \
		$(BIN)/uv pip compile --universal --python-version 3.11 --generate-hashes --upgrade --quiet \
			--no-header --no-emit-index-url --no-emit-find-links $$name.in -o $$name.txt; \
	done
