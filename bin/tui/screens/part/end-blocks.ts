import {
  indentLines,
  type Line,
  line,
  lineWidth,
  span,
  spreadLine,
  wrapLine,
} from '../../../../text/index.ts';
import type { BuiltSummary, FileStats, StatsByExercise } from '../../../built/built.ts';
import { builtWords } from '../../../built/wording.ts';
import type { ScreenContext } from '../../session/world.ts';
import { commandLines } from '../cluster/pane-texts.ts';
import { waysOn } from './ways-on.ts';
import { words } from './wording.ts';

/** How much the learner wrote, and what the course wrote. */
export function shareLines(
  { passed, referenceCount }: BuiltSummary,
  figures: StatsByExercise,
  width: number,
): Line[] {
  const files = passed.flatMap(({ id }) => figures[id] ?? []);
  const others =
    referenceCount > 0 ? builtWords.references(referenceCount) : builtWords.providedByCourse;
  const written = builtWords.written('You', passed.length, files);
  return wrapLine([span(written), span(` ${others}`, 'muted')], width);
}

/** Each own part: its name, the learner's file, and what it does. */
export function ownLines(
  { passed }: BuiltSummary,
  figures: StatsByExercise,
  width: number,
): Line[] {
  return passed.flatMap((exercise) => [
    ...nameLines(exercise, figures[exercise.id], width),
    ...(exercise.does ? indentLines(wrapLine(line(exercise.does), width - 2), '  ') : []),
  ]);
}

/** The file stands for the part; its figures take a row of their own where both do not fit. */
function nameLines(
  { file }: BuiltSummary['passed'][number],
  figures: FileStats | undefined,
  width: number,
) {
  const name = [span('● ', 'pass'), span(file, 'strong')];
  if (!figures) return [name];
  const note = line(`${builtWords.lines(figures)}, ${builtWords.tests(figures)}`, 'muted');
  const fits = lineWidth(name) + lineWidth(note) + 2 <= width;
  return fits ? [spreadLine(name, note, width)] : [name, [span('  '), ...note]];
}

/** The ways to go on that are open. */
export function waysOnLines(context: ScreenContext, width: number): Line[] {
  const ways = waysOn.flatMap(({ title, text, command }) => {
    const says = text(context);
    if (says === null) return [];
    const lines = wrapLine([span(title, 'strong'), span(` ${says}`)], width - 2);
    return [...indentLines(lines, '• '), ...(command ? commandLines(command, width) : [])];
  });
  const note = context.noShell ? wrapLine(line(words.noShell, 'muted'), width) : [];
  return [line(words.waysOn, 'heading'), ...note, ...ways];
}
