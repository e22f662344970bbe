// Texts and tables under headings. data: title, about, parts (each with heading, text, headings, rows).
#import "/cms/documents/letterhead.typ": data, letter, lines

#show: letter.with(title: data.title, reference: data.about)

#for part in data.parts {
heading(level: 2, part.heading)
lines(part.text)
if part.rows.len() > 0 {
set text(size: 9pt)
table(
columns: (1fr,) * part.headings.len(),
align: left + top,
table.header(..part.headings.map(strong)),
..part.rows.flatten(),
)
}
}
