{# rows: (name, details), kept on one page. #}
<w:body xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  <w:tbl>
    <w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="9411" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr>
    <w:tblGrid><w:gridCol w:w="2040"/><w:gridCol w:w="7371"/></w:tblGrid>
    {% for name, details in rows %}
      <w:tr>
        <w:tc>
          <w:tcPr><w:tcW w:w="2040" w:type="dxa"/><w:shd w:val="clear" w:color="auto" w:fill="EEF2F2"/></w:tcPr>
          <w:p><w:pPr><w:pStyle w:val="NoSpacing"/>{% if not forloop.last %}<w:keepNext/>{% endif %}</w:pPr><w:r><w:rPr><w:b/></w:rPr><w:t xml:space="preserve">{{ name }}</w:t></w:r></w:p>
        </w:tc>
        <w:tc>
          <w:tcPr><w:tcW w:w="7371" w:type="dxa"/></w:tcPr>
          {% for line in details.splitlines %}<w:p><w:pPr><w:pStyle w:val="NoSpacing"/></w:pPr><w:r><w:t xml:space="preserve">{{ line }}</w:t></w:r></w:p>{% endfor %}
        </w:tc>
      </w:tr>
    {% endfor %}
  </w:tbl>
  <w:p><w:pPr><w:pStyle w:val="NoSpacing"/><w:spacing w:line="120" w:lineRule="exact"/></w:pPr></w:p>
</w:body>
