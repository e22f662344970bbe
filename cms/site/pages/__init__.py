"""The pages of the public site: page types, blocks, menu and footer, forms, agenda, feeds and API.

Any app may define a page type by subclassing `BasePage` (models/base.py). Class attributes configure how it
is searched (`search_kind`, `searched_fields`), what the API exposes (`api_fields`), and which query
parameters a URL may have and still be stored in the page cache (`cacheable_query_params`).

Other apps extend the site through the registries in `sections.site_sections`, `layout.banners`,
`legal.privacy_sections` and `agenda`. Site-wide settings are in the `NetworkSettings` model.

Released migrations import `fields`, `initial_data`, `scheduled_publishing` and `search_config`, which
therefore cannot move.
"""
