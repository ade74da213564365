import type { LessonHead } from '../../../../content/index.ts';
import {
  type BuiltSummary,
  builtWords,
  type StatsByExercise,
} from '../../../../presenter/index.ts';
import { indentLines, type Line, line, span, wrapLine } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { commandLines } from '../cluster/pane-texts.ts';
import { suggestions } from './suggestions.ts';

/** Describes how much of the cluster the learner wrote and how much the course provides. */
export function authorshipLines(
  built: BuiltSummary,
  stats: StatsByExercise,
  clusterParts: readonly string[],
  width: number,
): Line[] {
  const { passed } = built;
  const files = passed.flatMap(({ id }) => stats[id] ?? []);
  const others = builtWords.provided(built, clusterParts);
  const written = builtWords.written('You', passed.length, files);
  return wrapLine([span(written), span(t('sentences:: ') + others, 'muted')], width);
}

/** Lists the final project and the milestones' tasks, with the command for one that's still open. */
export function taskLines({ tasks }: BuiltSummary, width: number): Line[] {
  const rows = tasks.flatMap(({ title, summary = '', command }) => [
    [command ? span('· ', 'muted') : span('✓ ', 'pass'), span(title, 'strong')],
    ...indentLines(wrapLine(line(summary), width - 2), '  '),
    ...(command ? commandLines(command, width) : []),
  ]);
  return rows.length > 0 ? [line(builtWords.tasks(), 'heading'), ...rows] : [];
}

/** Lists each file that the learner wrote and what it does. */
export function learnerFileLines({ passed }: BuiltSummary, width: number): Line[] {
  return passed.flatMap(({ file, does }) => [
    [span('● ', 'pass'), span(file, 'strong')],
    ...(does ? indentLines(wrapLine(line(t(does)), width - 2), '  ') : []),
  ]);
}

/** Renders a heading, and then a block for each lesson's summary. */
export function takeawayBlocks(lessons: readonly LessonHead[], width: number): Line[][] {
  const blocks = lessons.map(({ title, summary }) => [
    ...wrapLine(line(title, 'strong'), width),
    ...wrapLine(line(summary), width),
  ]);
  return [[line(t('Takeaways'), 'heading')], ...blocks];
}

/** Lists the suggestions for what to do next that apply to this learner. */
export function suggestionLines(context: ScreenContext, width: number): Line[] {
  const items = suggestions.flatMap(({ title, text, command }) => {
    const description = text(context);
    if (description === null) return [];
    const lines = wrapLine(
      [span(t(title), 'strong'), span(t('sentences:: ') + description)],
      width - 2,
    );
    return [...indentLines(lines, '• '), ...(command ? commandLines(command, width) : [])];
  });
  return [line(t('Where to go next'), 'heading'), ...items];
}
