// One chart or map, as a picture for a Word file. data: a Block of cms/documents/blocks.py.
#import "/cms/documents/letterhead.typ": data, ink
#import "/cms/documents/drawings.typ": drawing

#set page(width: 166mm, height: auto, margin: 1mm)
#set text(font: ("Atkinson Hyperlegible Next", "Libertinus Serif"), fill: ink, lang: "fr")
#drawing(data)
