"""Generation and storage of downloadable documents.

`pdf.compile` renders a Typst template on the network's letterhead, `exports` writes CSV and Excel files, and
`word` builds Word documents. `kinds` declares each PDF or Word document as issued or as a working copy, and
`services` keeps the issued ones.
"""
