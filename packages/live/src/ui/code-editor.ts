/** Sets up CodeMirror. This module is loaded when the first file is edited. */
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { EditorState } from '@codemirror/state'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'
import { tags } from '@lezer/highlight'

export interface CodeEditorOptions {
  parent: HTMLElement
  text: string
  label: string
  isReadOnly: boolean
  onChange: (text: string) => void
  onSave: () => void
  onEscape: () => void
}

/** The terminal is dark in both colour schemes. */
const theme = EditorView.theme(
  {
    '&': { height: '100%' },
    '&.cm-focused': { outline: 'none' },
    '.cm-scroller': { fontFamily: 'inherit', lineHeight: '1.3' },
    '.cm-content': { caretColor: '#ffd27a', outline: 'none' },
    '.cm-gutters': { border: 'none', backgroundColor: 'var(--shell)', color: '#a9b3c0' },
  },
  { dark: true },
)

const highlightStyle = HighlightStyle.define([
  { tag: tags.propertyName, color: '#9fd0ff' },
  { tag: tags.comment, color: '#ffd27a' },
])

export function createCodeEditor({ parent, text, label, isReadOnly, onChange, onSave, onEscape }: CodeEditorOptions) {
  const bindKey = (key: string, action: () => void) => ({
    key,
    run() {
      action()
      return true
    },
  })
  const view = new EditorView({
    parent,
    doc: text,
    extensions: [
      keymap.of([
        bindKey('Mod-s', onSave),
        bindKey('Escape', onEscape),
        indentWithTab,
        ...defaultKeymap,
        ...historyKeymap,
      ]),
      history(),
      lineNumbers(),
      yaml(),
      syntaxHighlighting(highlightStyle),
      theme,
      EditorState.readOnly.of(isReadOnly),
      // The tabindex makes the scroller reachable by keyboard, also when the text is read-only.
      EditorView.contentAttributes.of({ 'aria-label': label, 'tabindex': '0' }),
      EditorView.updateListener.of(({ docChanged, state }) => docChanged && onChange(state.doc.toString())),
    ],
  })
  return {
    focus: () => view.focus(),
    destroy: () => view.destroy(),
    /** Shows another window's text, scrolled to the first difference. */
    setText(next: string) {
      const current = view.state.doc.toString()
      if (current === next) return
      let from = 0
      while (current[from] === next[from]) from++
      view.dispatch({
        changes: { from, to: current.length, insert: next.slice(from) },
        effects: EditorView.scrollIntoView(from),
      })
    },
  }
}
