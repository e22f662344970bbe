"""The privacy declaration of the tables of WordPress imports, which hold no personal data of their own."""

from cms.privacy.table_policies import declare_no_personal_data

declare_no_personal_data(
    "wordpress",
    WordPressImport="names only the member of staff who uploaded it, and nobody once the account goes",
    ImportedItem="the old address of a page or of a file",
)
