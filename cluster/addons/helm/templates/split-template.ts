import { type SourcePosition, TemplateError } from './template-error.ts';
import { type Token, tokenizeAction } from './tokens.ts';

/** A run of literal text, or the tokens of one action. */
export type Segment =
  { readonly text: string } | { readonly tokens: readonly Token[]; readonly at: SourcePosition };

/**
 * Splits a template into text and actions (`{{ ... }}`) and drops comments. A `-` at either end of
 * an action trims the whitespace on that side.
 */
export function splitTemplate(file: string, template: string): Segment[] {
  const segments: Segment[] = [];
  let offset = 0;
  let trimsNext = false;
  const addText = (end: number, trimsEnd: boolean) => {
    let text = template.slice(offset, end);
    if (trimsNext) text = text.trimStart();
    if (trimsEnd) text = text.trimEnd();
    if (text) segments.push({ text });
  };
  for (;;) {
    const start = template.indexOf('{{', offset);
    if (start < 0) break;
    const at = { file, line: lineOf(template, start) };
    const trimsBefore = /^-\s/.test(template.slice(start + 2, start + 4));
    addText(start, trimsBefore);
    const contentStart = start + (trimsBefore ? 3 : 2);
    const comment = /^\s*\/\*[\s\S]*?\*\/\s*?(\s-)?\}\}/.exec(template.slice(contentStart));
    if (comment) {
      trimsNext = comment[1] !== undefined;
      offset = contentStart + comment[0].length;
      continue;
    }
    const { tokens, end, trims } = tokenizeAction(template, contentStart, (index) => ({
      file,
      line: lineOf(template, index),
    }));
    if (tokens.length === 0) throw new TemplateError(at, 'there is nothing between {{ and }}');
    segments.push({ tokens, at });
    trimsNext = trims;
    offset = end;
  }
  addText(template.length, false);
  return segments;
}

function lineOf(template: string, index: number): number {
  return template.slice(0, index).split('\n').length;
}
