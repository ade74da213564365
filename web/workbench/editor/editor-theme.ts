import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

/** The syntax colors. Their classes are only defined on a page that has an editor. */
export const highlightStyle = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--keyword)' },
  { tag: [tags.string, tags.regexp], color: 'var(--string)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--number)' },
  { tag: tags.comment, color: 'var(--muted)', fontStyle: 'italic' },
  { tag: [tags.typeName, tags.className], color: 'var(--type)' },
  { tag: [tags.variableName, tags.propertyName].map(tags.function), color: 'var(--accent)' },
]);

const controlColors = {
  background: 'var(--page)',
  color: 'var(--text)',
  borderColor: 'var(--border)',
};

const baseTheme = EditorView.theme({
  '&': { height: '100%', fontSize: '13px' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5' },
  // A hanging indent, so that a wrapped line doesn't look like a new one.
  '.cm-line': { paddingLeft: 'calc(6ch + 4px)', textIndent: '-6ch' },
  '.cm-gutters': { background: 'var(--pane)', color: 'var(--muted)', border: 'none' },
  '.cm-activeLine, .cm-activeLineGutter': { background: 'var(--line)' },
  '.cm-cursor': { borderColor: 'var(--text)' },
  '.cm-selectionBackground': { background: 'var(--selected) !important' },
  '.cm-selectionMatch': { background: 'var(--selected)' },
  '.cm-panels, .cm-button, .cm-textfield, .cm-foldPlaceholder': controlColors,
  // Test failures tint the line and type errors underline it, so both can show at once.
  '.cm-lintRange': { backgroundImage: 'none !important', paddingBottom: '0' },
  '.cm-lintRange-error': { backgroundColor: 'color-mix(in srgb, var(--fail) 7%, transparent)' },
  '.cm-typeError': {
    // Safari doesn't support the shorthand.
    textDecorationLine: 'underline',
    textDecorationStyle: 'wavy',
    textDecorationColor: 'var(--mine)',
    textDecorationThickness: '1px',
    textDecorationSkipInk: 'none',
    textUnderlineOffset: '3px',
  },
});

const popupWidth = 'min(36em, 90vw)';

const popupTheme = EditorView.theme({
  '.cm-tooltip': {
    background: 'var(--pane)',
    color: 'var(--text)',
    border: '1px solid var(--border)',
    borderRadius: '8px',
    boxShadow: '0 6px 20px #0003',
  },
  '.cm-tooltip-hover, .cm-tooltip.cm-tooltip-lint': { maxWidth: popupWidth, overflow: 'auto' },
  '.cm-tooltip-section:not(:first-child)': { borderTop: '1px solid var(--border) !important' },
  '.cm-diagnostic': { margin: '0', padding: '6px 10px', borderLeftWidth: '3px' },
  '.cm-diagnostic-error': { borderLeftColor: 'var(--fail)' },
  '.cm-diagnostic-warning': { borderLeftColor: 'var(--mine)' },
  '.cm-diagnosticSource': { color: 'var(--muted)', fontSize: '11px', opacity: '1' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': {
    maxHeight: '15em',
    padding: '4px',
    fontFamily: 'var(--mono)',
    '& > li': { display: 'flex', gap: '2em', padding: '3px 8px', borderRadius: '4px' },
    '& > li[aria-selected]': { background: 'var(--selected)', color: 'var(--text)' },
  },
  '.cm-completionMatchedText': { fontWeight: '700', textDecoration: 'none' },
  '.cm-completionDetail': { marginLeft: 'auto', color: 'var(--muted)', font: '11px/1.4 system-ui' },
  '[aria-selected] > .cm-completionDetail': { color: 'inherit' },
  '.cm-tooltip.cm-completionInfo': { padding: '0', overflow: 'hidden' },
  '.cm-description': {
    maxHeight: '20em',
    overflow: 'auto',
    scrollbarWidth: 'thin',
    padding: '8px 12px',
    whiteSpace: 'pre-wrap',
    '& pre': { margin: '0', fontSize: '12.5px', whiteSpace: 'inherit' },
    '& p': { margin: '6px 0 0' },
    '& code': { fontSize: '12px', whiteSpace: 'inherit' },
  },
  '.ts-keyword': { color: 'var(--keyword)' },
  '.ts-stringLiteral': { color: 'var(--string)' },
  '.ts-functionName, .ts-methodName': { color: 'var(--accent)' },
  '.ts-aliasName, .ts-className, .ts-interfaceName, .ts-typeParameterName': {
    color: 'var(--type)',
  },
});

/** The editor's theme. Its colors come from site.css, which has light and dark variants. */
export const editorTheme: Extension = [baseTheme, popupTheme, syntaxHighlighting(highlightStyle)];
