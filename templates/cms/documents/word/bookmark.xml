{# The mark in a heading that its line of the contents points to (cover.xml). #}
<w:p xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  <w:bookmarkStart w:id="{{ number }}" w:name="_Toc{{ number }}"/>
  <w:bookmarkEnd w:id="{{ number }}"/>
</w:p>
