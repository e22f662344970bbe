"""Personal data declaration for newsletters, which hold none."""

from cms.privacy.table_policies import declare_no_personal_data

declare_no_personal_data("issues", Newsletter="what a newsletter is about; its reply address is a service's")
