import { type Line, line } from '../../text/index.ts';
import type { Setting } from './setting.ts';
import { typesetText } from './typeset-text.ts';

/** The lines of a text. Above a translation stands the notice that a model made it. */
export function withNotice(lines: readonly Line[], setting: Setting): Line[] {
  if (!setting.wording) return [...lines];
  return [...typesetText(line(setting.wording.notice, 'muted'), setting), [], ...lines];
}
