import { parseMarkdown, typesetAll } from '../../../../content/index.ts';
import { scoreText, titleOf } from '../../../../learner/index.ts';
import {
  cutAtWord,
  cutLine,
  indentLines,
  type Line,
  line,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import { findEnd } from '../../../built/built.ts';
import { builtWords } from '../../../built/wording.ts';
import type { ExerciseItem, Goal, OutlineItem } from '../../ports.ts';
import {
  componentOf,
  durationText,
  exerciseProgress,
  findItem,
  hasPassed,
  isClusterPart,
  minutesLeft,
  nextItem,
  standingText,
  totals,
  type World,
} from '../../session/world.ts';
import { goalFacts } from '../goal/goal-state.ts';
import { words as goalWords } from '../goal/wording.ts';
import { scoresOf } from './assignment-lines.ts';
import { type Entry, entryTitle } from './home-sections.ts';

/** The selected item at length: what it is, how long it takes, how far the learner is. */
export function aboutLines(item: Entry, world: World, width: number): Line[] {
  const head = [
    ...wrapLine([span(entryTitle(item), 'strong')], width),
    [span(`${factsOf(item, world)}${item.heart ? ', on the core path' : ''}`, 'muted')],
    [],
  ];
  if (item.kind === 'goal') return [...head, ...goalLines(item.goal, world, width)];
  const part = partLines(item, world, width);
  if (item.kind === 'lesson')
    return [...head, ...wrapLine([span(item.lesson.summary)], width), ...part];
  const rows = exerciseRows(item, world);
  return [...head, ...rows.flatMap(([label, text]) => labelText(label, text, width)), ...part];
}

function goalLines(goal: Goal, world: World, width: number): Line[] {
  const task = typesetAll(parseMarkdown(goal.task), { ...world, width });
  return [...wrapLine([span(goalWords.onMap, 'muted')], width), [], ...task];
}

/** How far the part is that it belongs to, and the key that tells more. */
function partLines(item: OutlineItem, world: World, width: number): Line[] {
  const component = componentOf(world.outline, item);
  const { passed, exercises } = totals(component?.items ?? [], world.progress);
  if (!component || exercises === 0) return [];
  const minutes = minutesLeft(component.items, world.progress);
  const left = minutes > 0 ? `, about ${durationText(minutes)} left` : '';
  const text = `${component.title}: ${passed} of ${exercises} built${left} (i)`;
  return [[], ...wrapLine([span(text, 'muted')], width)];
}

/** The same in two lines. */
export function shortAboutLines(item: Entry, world: World, width: number): Line[] {
  const facts = span(`  ${factsOf(item, world)}`, 'muted');
  const second = summaryOf(item, world);
  return [
    cutLine([span(entryTitle(item), 'strong'), facts], width),
    cutAtWord([span(second)], width),
  ];
}

function summaryOf(item: Entry, world: World): string {
  if (item.kind === 'goal') return goalWords.onMap;
  return item.kind === 'lesson' ? item.lesson.summary : standing(item, world);
}

/** What is next, in a few words. */
export function nextLine(world: World): Line {
  const next = nextItem(world.outline, world.progress);
  const title = dueEndTitle(world) ?? (next && titleOf(next));
  if (!title) return [span('all done', 'pass')];
  return [span('next: ', 'muted'), span(title, 'accent'), span(' (c)', 'muted')];
}

/** The end of a way, as long as `c` leads there: until its page was seen. */
export function dueEndTitle({ completed, outline, progress }: World): string | null {
  const end = completed?.component === null && findEnd(outline, progress);
  return end ? builtWords.endTitles[end] : null;
}

function factsOf(item: Entry, { progress }: World): string {
  if (item.kind === 'goal') return goalFacts(item.goal, progress);
  if (item.kind === 'lesson') return `lesson, ${item.lesson.minutes} minutes`;
  return `exercise, ${item.exercise.difficulty}, about ${item.exercise.minutes} minutes`;
}

function exerciseRows(item: ExerciseItem, world: World): [string, string][] {
  const { exercise } = item;
  const lesson = findItem(world.outline, { kind: 'lesson', id: exercise.lesson });
  const groups = Object.entries(exercise.points).map(([group, points]) => `${group} ${points}`);
  const score = scoresOf(world)?.exercises.get(exercise.id);
  return [
    ['your file', exercise.file],
    ['status', standing(item, world)],
    ['taught in', lesson ? titleOf(lesson) : exercise.lesson],
    ['points', score ? `${score.worth} in your assignment` : groups.join(' · ')],
  ];
}

function standing({ exercise }: ExerciseItem, world: World): string {
  if (hasPassed(world.progress, exercise.id))
    return isClusterPart(exercise.id, world) ? 'passed, and now part of your cluster' : 'passed';
  const { attempts } = exerciseProgress(world.progress, exercise.id);
  if (attempts === 0) return 'not started';
  const score = scoresOf(world)?.exercises.get(exercise.id);
  return score ? scoreText(score) : standingText(exercise, world.progress);
}

const labelWidth = 11;

function labelText(label: string, text: string, width: number): Line[] {
  const lines = wrapLine([span(text)], width - labelWidth);
  return indentLines(lines, line(label.padEnd(labelWidth), 'muted'));
}
