# `make help` lists the everyday commands. They need Python 3.15 or later, with venv and pip.

PYTHON ?= python3
DEMO ?= 1
DEMO_SIZE ?= small
PORT ?= 8000
DJANGO_SETTINGS_MODULE ?= cms.settings.dev
export DEMO DEMO_SIZE PORT DJANGO_SETTINGS_MODULE
# Without its compiled files, Python would read 1,300 sources again at each start: two seconds out of five.
unexport PYTHONDONTWRITEBYTECODE

VENV := .venv
BIN := $(VENV)/bin
BIOME := .ci/biome/node_modules/.bin/biome
ICAL_JS := .ci/ical/node_modules/ical.js/package.json
OIDC_PROVIDER := .ci/oidc/node_modules/oidc-provider/package.json
MAILLAGE := $(BIN)/python -m cms.cli
MANAGE := $(MAILLAGE) manage
PIP_INSTALL := $(BIN)/pip install --quiet --disable-pip-version-check --require-hashes -r

TEST_DATA := var/tests
# With this allocator, which Python ships, the tests take about 6 % less time. It reserves nothing ahead, which would
# loosen the memory limit of the process that reads an uploaded file.
TEST_ALLOCATOR := PYTHONMALLOC=mimalloc MIMALLOC_ALLOW_LARGE_OS_PAGES=1 MIMALLOC_PURGE_DELAY=-1 MIMALLOC_ARENA_RESERVE=0
TEST_ENV := $(TEST_ALLOCATOR) DJANGO_SETTINGS_MODULE=cms.settings.test DEMO=0 DATA_DIR=$(TEST_DATA)
APP_TESTS = $(or $(wildcard tests/$(APP) tests/*/$(APP)),$(error No folder of tests/ is named $(APP)))
PYTEST = $(TEST_ENV) $(BIN)/pytest -q -n auto --maxprocesses 8 $(if $(APP),$(APP_TESTS)) $(PYTEST_ARGS)
# `make test-release` runs the slow tests that this leaves out.
STAGE := not release
# Exit code 5 means that no test was selected, as happens when an app has none for one database.
UNLESS_EMPTY := || [ $$? = 5 ]

.DEFAULT_GOAL := help

EVERYDAY := run dev manage demo-reset format check test test-screens migrations permissions docs help-all

.PHONY: help
help:
	@for name in $(EVERYDAY); do grep "^$$name:.*## " Makefile; done | \
		awk -F ':.*## ' '{printf "  make %-14s %s\n", $$1, $$2}'

##@ Develop

.PHONY: help-all
help-all: ## List every command
	@awk -F ':.*## ' '/^##@/ {print "\n" substr($$0, 5)} /^[a-z-]+:.*## / {printf "  make %-20s %s\n", $$1, $$2}' Makefile
	@printf '\n  make %-20s %s\n' help-benchmarks 'List the benchmarks and drills'

.PHONY: run
run: $(VENV)/.run ## Install, load the demonstration (DEMO_SIZE=full: a larger one; DEMO=0: an empty site) and serve it
	@exec $(MAILLAGE) run

.PHONY: dev
dev: $(VENV)/.dev ## The same for a developer: reload, DEBUG and the debug toolbar
	@DJANGO_SETTINGS_MODULE=cms.settings.debug exec $(MAILLAGE) run --reload

.PHONY: test
test: $(VENV)/.dev ## Run the quick tests (APP=training: those of one app)
	$(PYTEST) -m "$(or $(MARKERS),quick)"
	@echo "These were the quick tests. The others: make test-slow $(if $(APP),APP=$(APP))"

.PHONY: test-screens
test-screens: $(VENV)/.dev $(ICAL_JS) ## Run the slow tests that SQLite is enough for: screens, the permission crawl, commands
	DATABASE_URL= $(PYTEST) -m "slow and not production_database and $(STAGE)" $(UNLESS_EMPTY)

.PHONY: test-system
test-system: $(VENV)/.dev $(OIDC_PROVIDER) ## Run the tests of the browser, the races and the servers; needs PostgreSQL, Chromium, nginx and npm
	.ci/with-postgres env $(PYTEST) -m "(production_database or both_databases) and $(STAGE)" $(UNLESS_EMPTY)

.PHONY: test-slow
test-slow: test-screens test-system ## Run both

.PHONY: coverage
coverage: $(VENV)/.dev ## Print the line coverage of the quick tests, by app (SUITE=test-slow: of the others)
	rm -f .coverage
	$(MAKE) --no-print-directory $(or $(SUITE),test) PYTEST_ARGS="--cov --cov-append --cov-report= $(PYTEST_ARGS)"
	@for app in $(APPS); do printf '%-12s %5s %%\n' $$app $$($(COVERAGE) --include="$$app/*"); done
	@printf '%-12s %5s %%\n' total $$($(COVERAGE))

.PHONY: check check-style check-scripts check-imports check-types check-django check-sources
check: check-style check-scripts check-imports check-types check-django check-sources ## Check style, types, import directions, missing migrations and deployment settings; needs npm

check-style: $(VENV)/.dev
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/djangofmt --check templates cms/ops/jobs/templates

check-scripts: $(BIOME)
	$(BIOME) lint --error-on-warnings

check-imports: $(VENV)/.dev
	$(BIN)/lint-imports

check-types: $(VENV)/.dev
	$(RUN_MYPY)
	$(BIN)/mypy-baseline filter < $(MYPY_REPORT)

check-django: $(VENV)/.dev
	$(TEST_ENV) $(MANAGE) makemigrations --check --dry-run
	.ci/check-deploy

check-sources: $(VENV)/.dev
	$(TEST_ENV) $(BIN)/pytest -q -m lint tests/project

.PHONY: format
format: $(VENV)/.dev ## Format Python and templates
	$(BIN)/ruff check --fix --exit-zero --quiet .
	$(BIN)/ruff format .
	$(BIN)/djangofmt templates cms/ops/jobs/templates

.PHONY: migrations
migrations: $(VENV)/.dev ## Write the migrations of changed models
	$(MANAGE) makemigrations

.PHONY: permissions
permissions: $(VENV)/.dev ## Rewrite the permission table after adding a URL (then read the diff)
	$(TEST_ENV) WRITE_PERMISSIONS=1 $(BIN)/pytest -q tests/project/test_permissions.py -k test_every_url_responds

.PHONY: demo-reset
demo-reset: demo-remove ## Delete the demonstration's data and load it afresh
	@$(MAKE) prepare DEMO=1

##@ Now and then

.PHONY: manage
manage: $(VENV)/.run ## Run manage.py on the data of `make dev` (ARGS=shell)
	$(MANAGE) $(ARGS)

.PHONY: test-release
test-release: ## Run the drills, the long journeys and the benchmarks' smoke tests; needs what test-system needs
	$(MAKE) --no-print-directory test-slow STAGE=release

.PHONY: test-postgres
test-postgres: $(VENV)/.dev ## Run the quick tests on PostgreSQL
	.ci/with-postgres env $(PYTEST) -m "quick"

.PHONY: test-dates
test-dates: $(VENV)/.dev ## Run the demonstration and the quick tests on awkward dates (DATES="2027-01-04T09:00")
	.ci/test-dates $(DATES)

.PHONY: test-deep
test-deep: $(VENV)/.dev ## Run the property tests on thirty times more examples, drawn at random
	$(PYTEST) -m hypothesis --hypothesis-profile=deep

.PHONY: test-mutants
test-mutants: $(VENV)/.dev ## Count the one-line bugs, of 60 drawn at random, that the quick tests catch (ARGS=--help)
	@$(TEST_ENV) DATABASE_URL= $(BIN)/python -m tests.mutation $(ARGS)

.PHONY: test-install
test-install: $(VENV)/.dev ## Install, upgrade, roll back, rename, restore and remove on Debian machines; needs root, takes about half an hour
	shellcheck --external-sources deploy/install deploy/maillage deploy/node deploy/common.sh deploy/updates.sh
	.ci/test-install $(ARGS)

.PHONY: test-next
test-next: ## Run the quick tests on the newest Django and Wagtail, in var/next
	$(MAKE) $(IN_NEXT) $(NEXT)/venv/.dev
	$(NEXT)/venv/bin/pip install --quiet --disable-pip-version-check --upgrade django wagtail
	PYTEST_ADDOPTS="$(LIST_DEPRECATIONS)" $(MAKE) $(IN_NEXT) test

.PHONY: mypy-baseline
mypy-baseline: $(VENV)/.dev ## Rewrite mypy-baseline.txt after fixing or moving a known type error (then read the diff)
	$(RUN_MYPY)
	$(BIN)/mypy-baseline sync < $(MYPY_REPORT)

.PHONY: template-digests
template-digests: $(VENV)/.dev ## Record that our overrides of Wagtail's and allauth's templates were compared with theirs
	$(TEST_ENV) WRITE_TEMPLATE_DIGESTS=1 $(BIN)/pytest -q tests/project/test_patches.py -k overridden_templates

.PHONY: docs
docs: $(VENV)/.docs ## Build the documentation and the user manual as one site, in var/docs
	$(BIN)/mkdocs build
	@echo "To read it: python3 -m http.server --bind 127.0.0.1 --directory var/docs 8080"

.PHONY: screenshots
screenshots: DEMO_SIZE = full
screenshots: $(VENV)/.dev ## Retake the screenshots of the manual and the README, while `make run DEMO_SIZE=full` is running; needs Chromium
	$(MANAGE) take_screenshots

.PHONY: lock
lock: $(VENV)/pyvenv.cfg ## Pin the dependencies of pyproject.toml in requirements/ (UPGRADE=1: to their latest versions)
	$(BIN)/pip install --quiet --disable-pip-version-check uv
	$(BIN)/python .ci/pin-for-uv  # Without a file, it drops the former versions, which would forbid any change.
	$(LOCK) -o requirements/base.txt
	$(LOCK) -c requirements/base.txt --group dev --extra s3 --extra redis -o requirements/dev.txt
	$(COMPILE) -c requirements/dev.txt --group docs -o requirements/docs.txt
	$(LOCK) -c requirements/base.txt --extra redis -o requirements/redis.txt
	$(LOCK) -c requirements/base.txt --extra s3 -o requirements/s3.txt
	$(BIN)/python .ci/pin-for-uv requirements/*.txt

.PHONY: freeze-release
freeze-release: $(VENV)/.dev ## Freeze a small database, an archive and the migrations of a release; needs PostgreSQL
	DATABASE_URL= $(BIN)/python -m tests.cms.ops.installation.releases
	DATABASE_URL= .ci/with-postgres $(BIN)/python -m tests.cms.ops.installation.releases

.PHONY: sbom
sbom: $(VENV)/pyvenv.cfg ## Write the software bill of materials (CycloneDX) to var/maillage.cdx.json
	$(BIN)/pip install --quiet --disable-pip-version-check uv
	mkdir -p var && $(BIN)/python .ci/sbom > var/maillage.cdx.json

.PHONY: demo-remove
demo-remove: ## Delete the demonstration's data (a site's own are in var/site)
	@rm -rf var/demo var/demo-full

include benchmarks/benchmarks.mk

# What the commands above are made of.

APPS := association care cms knowledge newsletter observatory steering training
COVERAGE := $(BIN)/coverage report --format=total --precision=1
COMPILE := $(BIN)/uv pip compile --universal --python-version 3.15 --generate-hashes --quiet \
	--no-header --no-annotate $(if $(UPGRADE),--upgrade)
LOCK := $(COMPILE) pyproject.toml
MYPY_REPORT := var/mypy.txt
# mypy exits with the same code for known errors and for a crash: only its summary shows that it finished.
RUN_MYPY := mkdir -p var; $(TEST_ENV) $(BIN)/mypy > $(MYPY_REPORT); \
	grep -q ' source files' $(MYPY_REPORT) || { cat $(MYPY_REPORT); exit 2; }
NEXT := var/next
IN_NEXT := --no-print-directory VENV=$(NEXT)/venv TEST_DATA=$(NEXT)/tests
# What replaces a newly deprecated feature is often missing from the pinned version: list it, but do not fail.
LIST_DEPRECATIONS := -W default::DeprecationWarning -W default::PendingDeprecationWarning

.PHONY: prepare
prepare: $(VENV)/.run
	@$(MANAGE) prepare

# An environment made for a former version of Python is replaced.
$(VENV)/pyvenv.cfg: .python-version
	@$(PYTHON) -c 'import sys; sys.exit(sys.version_info < (3, 15))' || \
		{ echo "Maillage needs Python 3.15 or later: make run PYTHON=python3.15"; exit 1; }
	$(PYTHON) -m venv --clear $(VENV)

$(VENV)/.run: requirements/base.txt $(VENV)/pyvenv.cfg
	@echo "Installing the Python packages: one to three minutes the first time"
	@$(PIP_INSTALL) requirements/base.txt
	@touch $@

$(VENV)/.docs: requirements/docs.txt $(VENV)/pyvenv.cfg
	$(PIP_INSTALL) requirements/docs.txt
	@touch $@

$(VENV)/.dev: requirements/dev.txt $(VENV)/pyvenv.cfg
	$(PIP_INSTALL) requirements/dev.txt
	@touch $@ $(VENV)/.run

$(BIOME): .ci/biome/package-lock.json
	@command -v npm >/dev/null || \
		{ echo "Biome, the linter of JavaScript and CSS, is installed with npm, which comes with Node.js 26"; exit 1; }
	npm ci --prefix .ci/biome --ignore-scripts --no-audit --no-fund
	@touch $@

# Without npm, the test of the calendar readers is skipped, and says so.
$(ICAL_JS): .ci/ical/package-lock.json
	! command -v npm >/dev/null || { npm ci --prefix .ci/ical --ignore-scripts --no-audit --no-fund && touch $@; }

# Without npm, the one test that needs this provider is skipped, and says so.
$(OIDC_PROVIDER): .ci/oidc/package-lock.json
	! command -v npm >/dev/null || { npm ci --prefix .ci/oidc --ignore-scripts --no-audit --no-fund && touch $@; }
