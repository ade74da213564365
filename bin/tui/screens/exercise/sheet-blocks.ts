import type { Wording } from '../../../../content/index.ts';
import { parseMarkdown, typesetAll, withNotice } from '../../../../content/index.ts';
import type { Meaning } from '../../../../text/index.ts';
import {
  clickable,
  indentLines,
  type Line,
  line,
  numberLines,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import type { DiffLine, ExerciseText } from '../../ports.ts';
import type { ScreenContext } from '../../session/world.ts';
import type { Sheet } from './exercise-state.ts';
import { words } from './wording.ts';

/** What a sheet shows: the hints taken so far, a term, the changes, the solution, the guide, or a failing test replayed. */
export function sheetBlocks(
  sheet: Sheet,
  text: ExerciseText | null,
  width: number,
  context: ScreenContext,
): Line[][] {
  switch (sheet.kind) {
    case 'hints':
      return hintBlocks(sheet, text, width, context);
    case 'term':
      return [wrapLine([span(explainTerm(sheet.term, context))], width)];
    case 'diff':
      return [diffLines(sheet)];
    case 'solution':
      return [solutionLines(sheet.text, context)];
    case 'guide':
      return text?.guide
        ? guideBlocks(sheet, text.guide, text.wordings?.guide, width, context)
        : [];
    case 'trace':
      return traceBlocks(sheet, width);
  }
}

function explainTerm(term: string, { definition }: ScreenContext): string {
  return definition(term) ?? "This term isn't in the glossary.";
}

/** The rungs of a group's ladder; none when the group has none. */
export function rungsOf(text: ExerciseText | null, group: string): readonly string[] {
  return text?.hints.find((hints) => hints.group === group)?.rungs ?? [];
}

function hintBlocks(
  sheet: Extract<Sheet, { kind: 'hints' }>,
  text: ExerciseText | null,
  width: number,
  context: ScreenContext,
): Line[][] {
  const rungs = rungsOf(text, sheet.group);
  const setting = { ...context, width: Math.min(width, 84) - 4, wording: text?.wordings?.hints };
  const shown = rungs
    .slice(0, sheet.rungs)
    .map((rung, index) =>
      indentLines(typesetAll(parseMarkdown(rung), setting), line(`${index + 1}. `, 'accent')),
    );
  const more = rungs.length - sheet.rungs;
  const rest = more > 0 ? `${more} more. Press h for the next hint.` : 'That was the last hint.';
  const [first = [], ...others] = shown;
  return [withNotice(first, setting), ...others, [line(rest, 'muted')]];
}

function guideBlocks(
  { id, isAnswered }: Extract<Sheet, { kind: 'guide' }>,
  { text, answer }: NonNullable<ExerciseText['guide']>,
  wording: Wording | undefined,
  width: number,
  context: ScreenContext,
): Line[][] {
  const setting = { ...context, width: Math.min(width, 84), wording };
  const typeset = (markdown: string) => typesetAll(parseMarkdown(markdown), setting);
  return [
    withNotice(typeset(text), setting),
    ...(context.noShell ? [] : [wrapLine(line(words.toAddresses(id), 'muted'), setting.width)]),
    isAnswered
      ? typeset(answer)
      : [clickable(line(words.withKey(words.toAnswer, context.isTyping), 'accent'), { key: 'a' })],
  ];
}

const signs: Readonly<Record<DiffLine['kind'], readonly [string, ...Meaning[]]>> = {
  same: ['  '],
  added: ['+ ', 'added'],
  removed: ['- ', 'removed'],
  place: ['', 'muted'],
};

function diffLines({ lines, against }: Extract<Sheet, { kind: 'diff' }>): Line[] {
  if (lines.every(({ kind }) => kind === 'same'))
    return [line(against === 'stub' ? words.noChanges : words.sameAsReference, 'muted')];
  return lines.map(({ kind, text }) => {
    const [sign, ...as] = signs[kind];
    return [span(`${sign}${text.replaceAll('\t', '  ')}`, ...as)];
  });
}

/** Numbered steps, then what came of them. */
function traceBlocks({ steps, test }: Extract<Sheet, { kind: 'trace' }>, width: number): Line[][] {
  const told = [
    ['expected', test.expected],
    ['received', test.received],
  ].flatMap(([label, value]) => (value ? [`${label}  ${value}`] : []));
  const outcome = [...told, test.message]
    .filter(Boolean)
    .flatMap((text) => wrapLine([span(text)], width));
  return [numberLines(steps, width), [line(words.cameOfIt, 'heading'), ...outcome]];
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
