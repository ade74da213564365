import { type Line, line } from '../../text/index.ts';
import type { TypesetOptions } from './typeset-options.ts';
import { typesetText } from './typeset-text.ts';

/** Prepends the notice that a model translated the text, if the text is a translation. */
export function withTranslationNotice(lines: readonly Line[], options: TypesetOptions): Line[] {
  if (!options.wording) return [...lines];
  return [...typesetText(line(options.wording.notice, 'muted'), options), [], ...lines];
}
