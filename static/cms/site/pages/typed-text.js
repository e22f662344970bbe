// Keeps the rich text editor from taking characters of a text for commands: "2 mg/h", "- 20 %", "UGT1A1 *28*".
// Draftail has no option for this, and its own handlers run before those of a plugin, so its methods are replaced.
// tests/browser/test_publishing_typing.py fails if an upgrade of Wagtail undoes one of these changes.

(() => {
  const { BLOCK_TYPE, DraftailEditor, DraftUtils, ToolbarButton, serialiseEditorStateToRaw } = window.Draftail;
  const { EditorState } = window.DraftJS;
  const { handlePastedText, handleReturn, onChange } = DraftailEditor.prototype;
  const { render } = ToolbarButton.prototype;

  const BULLET = /^[•◦·]/;
  // What AltGr and a digit type on a French or Belgian keyboard.
  const ALT_GRAPH_KEY = /^([~#{}[|@^]|Dead)$/;
  // Wagtail anchors comments with these styles, and does not save them.
  const COMMENT_STYLE = /^(COMMENT-|STYLE_RERENDER_)/;

  const withProps = (component, props) => Object.create(component, { props: { value: { ...component.props, ...props } } });

  // A slash never starts a command. Hiding its menu would not do: the + button also deletes the "/h" before the cursor.
  DraftUtils.getCommandPalettePrompt = () => null;

  // This method only applies Markdown shortcuts.
  DraftailEditor.prototype.handleBeforeInput = () => "not-handled";

  // Enter applies the Markdown shortcuts of the styles that it knows.
  DraftailEditor.prototype.handleReturn = function (event) {
    return handleReturn.call(withProps(this, { inlineStyles: [] }), event);
  };

  // The second line of the tooltip of a heading or a list is its Markdown shortcut.
  ToolbarButton.prototype.render = function () {
    const { name, title } = this.props;
    if (!Object.values(BLOCK_TYPE).includes(name)) return render.call(this);
    return render.call(withProps(this, { title: title?.split("\n")[0] }));
  };

  // After a paste, a filter takes "3. ", "b. " or "§ " from every paragraph of the field, and makes a list from 1.
  // It skips the blocks of an unknown type, then turns them back into paragraphs.
  DraftailEditor.prototype.onChange = function (state) {
    const content = state.getCurrentContent();
    const hasChanged = content !== this.getEditorState().getCurrentContent();
    if (!hasChanged || state.getLastChangeType() !== "insert-fragment") return onChange.call(this, state);
    const blockMap = content.getBlockMap().map((block) => {
      const isParagraph = block.getType() === BLOCK_TYPE.UNSTYLED && !BULLET.test(block.getText());
      return isParagraph ? block.set("type", "verbatim") : block;
    });
    return onChange.call(this, EditorState.set(state, { currentContent: content.set("blockMap", blockMap) }));
  };

  // Wagtail reads a plain text that holds a URL as HTML: its lines are joined, and "<LSN" starts a tag.
  DraftailEditor.prototype.handlePastedText = function (text, html, state) {
    const toParagraph = (textContent) => Object.assign(document.createElement("p"), { textContent }).outerHTML;
    return handlePastedText.call(this, text, html || text?.split(/\r?\n/).map(toParagraph).join(""), state);
  };

  // On Windows, Ctrl+Alt stands for AltGr. With a digit, it is also the shortcut of a heading.
  const keepAltGraphKey = (event) => {
    const isCharacter = event.ctrlKey && event.altKey && ALT_GRAPH_KEY.test(event.key);
    if (isCharacter && event.target.closest("[data-draftail-editor]")) event.stopPropagation();
  };

  // An editor only fills its hidden input after a pause in the typing, which Ctrl+S does not wait for.
  const saveEditors = (event) => {
    for (const input of event.target.querySelectorAll("input[type=hidden]")) {
      if (!input.draftailEditor) continue;
      const content = serialiseEditorStateToRaw(input.draftailEditor.getEditorState());
      for (const block of content?.blocks ?? []) {
        block.inlineStyleRanges = block.inlineStyleRanges.filter(({ style }) => !COMMENT_STYLE.test(style));
      }
      input.value = JSON.stringify(content);
    }
  };

  document.addEventListener("keydown", keepAltGraphKey, true);
  document.addEventListener("submit", saveEditors, true);
})();
