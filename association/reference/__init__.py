"""The base of reference data: lists of coded values that ship with the product and that staff can edit.

Models inherit from `ReferenceEntry` or `ShippedDataModel`, and their back-office views from
`VocabularyViewSet`. Each app lists its CSV files in a `vocabularies.py`, and `loading.load_vocabularies`
loads them. Loading them again keeps the changes that staff have made.
"""
