{# rows: (name, details). #}
<w:body xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  {% for name, details in rows %}
    <w:p>
      <w:pPr><w:pStyle w:val="ListBullet"/></w:pPr>
      <w:r><w:rPr><w:b/></w:rPr><w:t>{{ name }}</w:t></w:r>
      {% if details %}<w:r><w:t xml:space="preserve"> – {{ details }}</w:t></w:r>{% endif %}
    </w:p>
  {% endfor %}
</w:body>
