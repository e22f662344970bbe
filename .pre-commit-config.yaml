# Enable with `.venv/bin/pre-commit install`. The hooks use the versions pinned in requirements/dev.txt and
# .ci/biome/, which `make check` installs.
repos:
  - repo: local
    hooks:
      - id: ruff-check
        name: ruff check
        entry: .venv/bin/ruff check --fix --force-exclude
        language: system
        types: [python]
      - id: ruff-format
        name: ruff format
        entry: .venv/bin/ruff format --force-exclude
        language: system
        types: [python]
      - id: djangofmt
        name: djangofmt
        entry: .venv/bin/djangofmt --force-exclude
        language: system
        files: ^(templates|cms/ops/jobs/templates)/.*\.html$
      - id: biome
        name: biome (installed by `make check`)
        entry: .ci/biome/node_modules/.bin/biome lint --error-on-warnings --no-errors-on-unmatched
        language: system
        types_or: [javascript, css]
      - id: lint-imports
        name: import directions
        entry: .venv/bin/lint-imports
        language: system
        types: [python]
        pass_filenames: false
