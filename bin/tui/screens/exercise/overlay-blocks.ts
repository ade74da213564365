import type { Wording } from '../../../../content/index.ts';
import { parseMarkdown, typesetAll, withTranslationNotice } from '../../../../content/index.ts';
import {
  adviseAfterHints,
  type DiffLine,
  type ExerciseText,
  getGroupHints,
} from '../../../../presenter/index.ts';
import type { TextStyle } from '../../../../text/index.ts';
import {
  clickable,
  indentLines,
  type Line,
  line,
  numberLines,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import { joinSentences, t } from '../../../../text/messages.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { Overlay } from './exercise-state.ts';
import { messages } from './wording.ts';

/**
 * Renders an overlay's content: the revealed hints, a glossary term, a diff, the solution, the
 * guide, a test replay or a reset's warnings.
 */
export function overlayBlocks(
  id: string,
  overlay: Overlay,
  text: ExerciseText | null,
  width: number,
  context: ScreenContext,
): Line[][] {
  switch (overlay.kind) {
    case 'hints':
      return hintBlocks(id, overlay, text, width, context);
    case 'term':
      return [wrapLine([span(explainTerm(overlay.term, context))], width)];
    case 'diff':
      return [
        diffLines(
          overlay.lines,
          overlay.against === 'stub'
            ? t("You haven't changed the stub yet.")
            : t('Your file is identical to the solution.'),
        ),
      ];
    case 'versions':
      if (overlay.versions.length === 0) return [wrapLine(line(t(messages.noVersions)), width)];
      return overlay.lines ? [diffLines(overlay.lines, t(messages.isCurrentVersion))] : [];
    case 'warnings':
      return [
        overlay.warnings.flatMap((warning) =>
          indentLines(wrapLine(line(warning), width - 2), line('! ', 'warning')),
        ),
      ];
    case 'solution':
      return [solutionLines(overlay.text, context)];
    case 'guide':
      return text?.guide
        ? guideBlocks(overlay, text.guide, text.wordings?.guide, width, context)
        : [];
    case 'trace':
      return traceBlocks(overlay, width);
  }
}

function explainTerm(term: string, { definition }: ScreenContext): string {
  return definition(term) ?? t("This term isn't in the glossary.");
}

function hintBlocks(
  id: string,
  overlay: Extract<Overlay, { kind: 'hints' }>,
  text: ExerciseText | null,
  width: number,
  context: ScreenContext,
): Line[][] {
  const hints = getGroupHints(text, overlay.group);
  const setting = { ...context, width: Math.min(width, 84) - 4, wording: text?.wordings?.hints };
  const shown = hints
    .slice(0, overlay.revealed)
    .map((hint, index) =>
      indentLines(typesetAll(parseMarkdown(hint), setting), line(`${index + 1}. `, 'accent')),
    );
  const remaining = hints.length - overlay.revealed;
  const footer =
    remaining > 0
      ? t('{count} more. Press h for the next hint.', { count: remaining })
      : joinSentences([
          t('That was the last hint.'),
          adviseAfterHints(id, text, overlay, context)?.text ?? '',
        ]);
  const [first = [], ...others] = shown;
  return [withTranslationNotice(first, setting), ...others, wrapLine(line(footer, 'muted'), width)];
}

function guideBlocks(
  { id, isAnswerShown }: Extract<Overlay, { kind: 'guide' }>,
  { text, answer }: NonNullable<ExerciseText['guide']>,
  wording: Wording | undefined,
  width: number,
  context: ScreenContext,
): Line[][] {
  const setting = { ...context, width: Math.min(width, 84), wording };
  const typeset = (markdown: string) => typesetAll(parseMarkdown(markdown), setting);
  return [
    withTranslationNotice(typeset(text), setting),
    wrapLine(line(messages.guideUrlHint(id), 'muted'), setting.width),
    isAnswerShown
      ? typeset(answer)
      : [clickable(line(t('Press a to see the answer.'), 'accent'), { key: 'a' })],
  ];
}

const diffPrefixes: Readonly<Record<DiffLine['kind'], readonly [string, ...TextStyle[]]>> = {
  same: ['  '],
  added: ['+ ', 'added'],
  removed: ['- ', 'removed'],
  'hunk-header': ['', 'muted'],
};

function diffLines(lines: readonly DiffLine[], ifIdentical: string): Line[] {
  if (lines.every(({ kind }) => kind === 'same')) return [line(ifIdentical, 'muted')];
  return lines.map(({ kind, text }) => {
    const [prefix, ...as] = diffPrefixes[kind];
    return [span(`${prefix}${text.replaceAll('\t', '  ')}`, ...as)];
  });
}

/** Renders a test replay as numbered steps, followed by the result. */
function traceBlocks(
  { steps, test }: Extract<Overlay, { kind: 'trace' }>,
  width: number,
): Line[][] {
  const values = [
    [t('failure::expected'), test.expected],
    [t('failure::received'), test.received],
  ].flatMap(([label, value]) => (value ? [`${label}  ${value}`] : []));
  const outcome = [...values, test.message]
    .filter(Boolean)
    .flatMap((text) => wrapLine([span(text)], width));
  return [numberLines(steps, width), [line(t('Result'), 'heading'), ...outcome]];
}

function solutionLines(text: string, context: ScreenContext): Line[] {
  const code = text.trimEnd().replaceAll('\t', '  ');
  const rows = context.highlight?.(code, 'typescript') ?? code.split('\n').map((row) => line(row));
  const digits = String(rows.length).length;
  return rows.map((row, index) => [
    span(`${String(index + 1).padStart(digits)}  `, 'muted'),
    ...row,
  ]);
}
