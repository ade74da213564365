import { typescriptLanguage } from '@codemirror/lang-javascript';
import { highlightCode as walkTokens } from '@lezer/highlight';
import { type Markup, markup } from '../../text/index.ts';
import { highlightStyle } from './editor/editor-theme.ts';

/** Renders a block of TypeScript in the editor's colors. */
export function highlightCode(code: string): Markup {
  const tokens: (Markup | string)[] = [];
  walkTokens(
    code,
    typescriptLanguage.parser.parse(code),
    highlightStyle,
    (text, classes) =>
      tokens.push(classes ? markup`<span class="${classes}">${text}</span>` : text),
    () => tokens.push('\n'),
  );
  return markup`<pre><code>${tokens}</code></pre>`;
}

/** Renders plain text in which backticks mark code. */
export function inlineCodeMarkup(text: string): Markup {
  const pieces = text.split(/`([^`]+)`/);
  return markup`${pieces.map((piece, index) => (index % 2 ? markup`<code>${piece}</code>` : piece))}`;
}
