# The technical documentation and the user manual as one site: `make docs` writes it to var/docs.
site_name: Maillage
site_dir: var/docs
strict: true
hooks: [docs/mkdocs_hooks.py]

theme:
  name: readthedocs
  highlightjs: false  # It would be loaded from a CDN.
  sticky_navigation: false  # It would scroll the search box out of view.
extra_css: [docs/mkdocs.css]

plugins:
  - search: {lang: [en, fr]}

markdown_extensions:
  - pymdownx.superfences
  - pymdownx.highlight: {use_pygments: false}
  - sane_lists
  - toc:
      permalink: true
      # GitHub's anchors, so that links work in the repository too.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

validation:
  omitted_files: warn
  unrecognized_links: warn
  anchors: warn

# Paths start at the root of the repository. The hooks add the user manual.
nav:
  - Overview:
      - README.md
      - CHANGELOG.md
      - docs/glossary.md
  - Operations:
      - docs/installation.md
      - docs/installer-et-restaurer.md
      - docs/runbook.md
      - docs/email.md
      - docs/backups.md
      - docs/monitoring.md
      - docs/settings.md
      - docs/customisation.md
      - docs/work-accounts.md
      - docs/outside-services.md
      - docs/hosting.md
      - docs/performance.md
  - Security and compliance:
      - docs/security.md
      - docs/securite-rssi.md
      - docs/privacy.md
      - docs/accessibility.md
      - SECURITY.md
  - Development:
      - CONTRIBUTING.md
      - docs/architecture.md
      - docs/decisions.md
      - docs/api.md
      - docs/funding-charter.md
      - docs/years-drill.md
      - docs/questions.md
      - docs/requests.md
      - docs/releasing.md
      - demo/data/README.md
