"""The page editor and the lists of pages in the back office: forms, publishing, copying and permissions."""
