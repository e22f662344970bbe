{# boxes: (role, name, note), side by side. #}
<w:body xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  <w:tbl>
    <w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="9411" w:type="dxa"/><w:tblBorders><w:left w:val="single" w:sz="4" w:color="D9D3C7"/><w:right w:val="single" w:sz="4" w:color="D9D3C7"/><w:insideV w:val="single" w:sz="4" w:color="D9D3C7"/></w:tblBorders><w:tblLayout w:type="fixed"/></w:tblPr>
    <w:tblGrid>{% for box in boxes %}<w:gridCol w:w="{% widthratio 1 boxes|length 9411 %}"/>{% endfor %}</w:tblGrid>
    <w:tr>
      <w:trPr><w:cantSplit/><w:trHeight w:val="1900"/></w:trPr>
      {% for role, name, note in boxes %}
        <w:tc>
          <w:tcPr><w:tcW w:w="{% widthratio 1 boxes|length 9411 %}" w:type="dxa"/></w:tcPr>
          <w:p><w:r><w:rPr><w:b/></w:rPr><w:t xml:space="preserve">{{ role }}</w:t></w:r></w:p>
          <w:p><w:r><w:t xml:space="preserve">{{ name }}</w:t></w:r></w:p>
          <w:p><w:r><w:rPr><w:color w:val="45606A"/></w:rPr><w:t xml:space="preserve">{{ note }}</w:t></w:r></w:p>
        </w:tc>
      {% endfor %}
    </w:tr>
  </w:tbl>
</w:body>
