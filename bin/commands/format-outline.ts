import type { Paint } from '../../grader/index.ts';
import {
  assignmentMessages,
  describeOpenStep,
  exerciseProgress,
  followsLaterMilestones,
  formatAssignmentLines,
  formatCheckpointTitle,
  formatEarnedPoints,
  formatMilestoneTitle,
  formatMinutes,
  formatPathProgress,
  formatReachedLabel,
  formatStepCommand,
  formatStepTitle,
  getCheckpointStatus,
  getEpilogue,
  getMilestoneOf,
  getProjectLessons,
  getRealApiserverLessons,
  isBonus,
  isDone,
  isItem,
  isLeftSkipped,
  isReached,
  isSkipped,
  itemsOf,
  listAssignedSteps,
  listCoreMilestones,
  listLaterMilestones,
  listSteps,
  type Milestone,
  maxPoints,
  milestoneMinutesLeft,
  nextStep,
  type Outline,
  type OutlineItem,
  type PathStep,
  type Progress,
  projectStep,
  scoreAssignment,
  toStep,
  type VerdictLookup,
} from '../../learner/index.ts';
import { checkpointWords, skipWords } from '../../presenter/index.ts';
import {
  escapeControlChars,
  padToWidth,
  plainText,
  span,
  truncateLine,
  widthOf,
} from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { difficultyLabel, paddedKindLabel } from '../tui/components/item-labels.ts';

/**
 * Formats the output of `course list`: what's done, what's next and the estimated time left. With
 * `showAll`, it lists the whole course by component. Otherwise it lists the teacher's assignment if
 * one is active, or else the learner's part of the path.
 */
export function formatOutline(
  outline: Outline,
  progress: Progress,
  showAll: boolean,
  paint: Paint,
  getVerdict: VerdictLookup = () => null,
): string {
  const next = nextStep(outline, progress);
  const mark = (item: OutlineItem) => formatMarker(item, progress, item === next, paint);
  const idWidth = Math.max(...itemsOf(outline).map(({ id }) => id.length));
  const line = (item: OutlineItem) =>
    `${item.heart ? star : ' '} ${mark(item)}  ${item.id.padEnd(idWidth)}  ${formatDetails(item, progress)}${item === next ? paint('warning', t('  <- next')) : ''}`;
  // The full course has a row for the project, and for the checkpoint that's next.
  const withTask = (item: OutlineItem): string[] => {
    if (getProjectLessons(outline).includes(item))
      return [line(item), `  ${formatProjectRow(next, progress, paint)}`];
    if (next?.kind !== 'checkpoint' || next.milestone.items.at(-1) !== item) return [line(item)];
    const row = formatCheckpointRow(outline, next.milestone, progress, paint);
    return [line(item), `${next.heart ? star : ' '} ${row}${paint('warning', t('  <- next'))}`];
  };
  const assigned = formatAssignment(outline, progress, mark, paint, getVerdict);
  const isAssignmentActive = outline.assignment?.isActive;
  const sections = showAll
    ? outline.components.map(({ title, items }) => [
        paint('strong', title),
        ...items.flatMap(withTask),
      ])
    : isAssignmentActive
      ? []
      : formatPath(outline, progress, mark, paint);
  const choices = followsLaterMilestones(outline, progress)
    ? formatChoices(outline, progress, paint)
    : [];
  const hasSkips = itemsOf(outline).some((item) => isLeftSkipped(item, progress));
  const footer = [
    showAll
      ? t("✓ done  > next  ★ the core path, which builds a cluster's main components")
      : t('✓ done  > next'),
    ...(hasSkips ? [`${skippedSymbol} ${skipWords.mark()}`] : []),
    ...(isAssignmentActive ? [] : [formatPathProgress(outline, progress)]),
    ...formatNextLine(next, progress),
    showAll
      ? t('More practice: npx course cluster goal')
      : t('The full course: npx course list --all'),
  ];
  // What the learner needs now comes last, where a short terminal still shows it.
  const isChoosing = showAll || next?.kind === 'milestone';
  const body = isChoosing ? [...sections, choices] : [choices, ...sections];
  return `${[...body, assigned, footer]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`;
}

/**
 * Names a next step that isn't a lesson or an exercise, since its row may have scrolled away. For an
 * exercise that's partly done, names where it continues.
 */
function formatNextLine(next: PathStep | undefined, progress: Progress): string[] {
  const step = next && describeOpenStep(next, progress);
  if (step) return [t('Next: {title}.', { title: step })];
  if (!next || isItem(next)) return [];
  const title = t('Next: {title}.', { title: formatStepTitle(next) });
  return [next.kind === 'milestone' ? title : `${title} ${formatStepCommand(next)}`];
}

/** Formats the part of the path that has the next step: the core path, a milestone or the rest. */
function formatPath(
  outline: Outline,
  progress: Progress,
  mark: (item: OutlineItem) => string,
  paint: Paint,
): string[][] {
  const next = nextStep(outline, progress);
  const milestone = next?.kind === 'milestone' ? next.milestone : getMilestoneOf(outline, next);
  const milestones = next?.heart ? listCoreMilestones(outline) : [milestone ?? []].flat();
  const afterCore = getRealApiserverLessons(outline);
  if (afterCore.some((item) => item === next))
    return [[paint('strong', t('After the core path')), ...formatCompactRows(afterCore, mark)]];
  // Commands can't skip the project, so the epilogue is listed along with it.
  if (milestones.length === 0)
    return [
      [
        paint('strong', formatStepTitle(projectStep)),
        ...formatCompactRows(getProjectLessons(outline), mark),
        formatProjectRow(next, progress, paint),
      ],
      [paint('strong', t('Epilogue')), ...formatCompactRows(getEpilogue(outline), mark)],
    ];
  const path = milestones.flatMap(({ items }) => items);
  const lines = formatCompactRows(path, mark);
  return milestones.map((milestone) => [
    paint('strong', formatMilestoneTitle(milestone)),
    ...(milestone.summary ? [milestone.summary] : []),
    ...milestone.items.map((item) => lines[path.indexOf(item)]!),
    formatCheckpointRow(outline, milestone, progress, paint),
  ]);
}

/** Formats each later milestone, with the exercise or the checkpoint that it has left. */
function formatChoices(outline: Outline, progress: Progress, paint: Paint): string[] {
  const milestones = listLaterMilestones(outline);
  const titleWidth = Math.max(...milestones.map(({ title }) => widthOf(title)));
  const rows = milestones.flatMap((milestone) => {
    const title = padToWidth(milestone.title, titleWidth);
    const exercise = milestone.items.find(
      (item) => item.kind === 'exercise' && !isDone(item, progress),
    );
    if (!exercise) {
      if (getCheckpointStatus(milestone, progress) === 'finished')
        return `${paint('good', '✓')} ${title}`.trimEnd();
      return `· ${title}  ${formatReachedLabel(milestone, progress)}  ${paint('quiet', getQuizCommand(milestone))}`;
    }
    const time = formatMinutes(milestoneMinutesLeft(milestone, progress));
    return [
      `· ${title}  ${padToWidth(time, 12)}  ${paint('quiet', exercise.id)}`,
      `    ${milestone.summary}`,
    ];
  });
  if (!listSteps(outline, progress).some(({ kind }) => kind === 'milestone')) return rows;
  // This comes last, because the rows fill a short terminal.
  const advice = t('Choose a milestone by passing its exercise: npx course open <exercise>');
  return [...rows, paint('strong', advice)];
}

function formatCheckpointRow(
  outline: Outline,
  milestone: Milestone,
  progress: Progress,
  paint: Paint,
): string {
  const title = formatCheckpointTitle(milestone);
  const status = getCheckpointStatus(milestone, progress);
  if (status === 'finished') return `${paint('good', '✓')} ${title}`;
  const next = nextStep(outline, progress);
  const marker =
    next?.kind === 'checkpoint' && next.id === milestone.id ? paint('warning', '>') : '·';
  const row = `${marker} ${title}  ${paint('quiet', getQuizCommand(milestone))}`;
  return status === 'skipped' ? `${row}  (${checkpointWords.skipped()})` : row;
}

function formatProjectRow(next: PathStep | undefined, progress: Progress, paint: Paint): string {
  const title = formatStepTitle(projectStep);
  if (isReached({ name: projectStep.id }, progress)) return `${paint('good', '✓')} ${title}`;
  const marker = next === projectStep ? paint('warning', '>') : '·';
  const row = `${marker} ${title}  ${paint('quiet', formatStepCommand(projectStep))}`;
  return isSkipped(progress, projectStep) ? `${row}  (${skipWords.mark()})` : row;
}

function getQuizCommand(milestone: Milestone): string {
  return formatStepCommand(toStep('checkpoint', milestone));
}

/**
 * Formats the assignment's status, plus its items while the assignment determines what comes next.
 */
function formatAssignment(
  outline: Outline,
  progress: Progress,
  mark: (item: OutlineItem) => string,
  paint: Paint,
  getVerdict: VerdictLookup,
): string[] {
  const { assignment } = outline;
  const [head, ...statusLines] = formatAssignmentLines(outline, progress, getVerdict).map((text) =>
    escapeControlChars(text),
  );
  if (!assignment?.isActive) return head ? [head, ...statusLines] : [];
  const { exercises } = scoreAssignment(assignment, getVerdict);
  const note = ({ kind, id }: OutlineItem) => {
    if (kind !== 'exercise') return undefined;
    return isBonus(outline, id) ? t('exercise::optional') : formatEarnedPoints(exercises.get(id)!);
  };
  const itemRows = formatCompactRows(assignment.items, mark, note);
  const rows = listAssignedSteps(outline, progress).map((step) =>
    'milestone' in step
      ? formatCheckpointRow(outline, step.milestone, progress, paint)
      : itemRows[assignment.items.indexOf(step)]!,
  );
  const goals = (assignment.goals ?? []).map((name) =>
    escapeControlChars(assignmentMessages.goal(name)),
  );
  return [head!, ...rows, ...goals, '', ...statusLines];
}

const star = '★';
const skippedSymbol = '»';

/**
 * Formats one row per item, at most 80 columns wide. If `note` returns a string, it replaces the
 * title.
 */
function formatCompactRows(
  items: readonly OutlineItem[],
  mark: (item: OutlineItem) => string,
  note?: (item: OutlineItem) => string | undefined,
): string[] {
  const idWidth = Math.max(...items.map(({ id }) => id.length));
  return items.map((item) => {
    const { title, minutes } = item.kind === 'lesson' ? item.lesson : item.exercise;
    const duration = t('{minutes} min', { minutes: String(minutes).padStart(2) });
    const details = `${item.id.padEnd(idWidth)}  ${duration}  ${note?.(item) ?? title}`;
    return `${mark(item)}  ${plainText(truncateLine([span(details)], 80 - widthOf(`✓ ${paddedKindLabel(item.kind)}  `)))}`;
  });
}

function formatMarker(item: OutlineItem, progress: Progress, next: boolean, paint: Paint): string {
  const open = isLeftSkipped(item, progress) ? skippedSymbol : '·';
  const symbol = isDone(item, progress) ? paint('good', '✓') : next ? paint('warning', '>') : open;
  return `${symbol} ${paint('quiet', paddedKindLabel(item.kind))}`;
}

function formatDetails(item: OutlineItem, progress: Progress): string {
  return item.kind === 'lesson' ? formatLessonDetails(item) : formatExerciseDetails(item, progress);
}

function formatLessonDetails({ lesson }: Extract<OutlineItem, { kind: 'lesson' }>): string {
  return t('{title}, {minutes} min', { title: lesson.title, minutes: lesson.minutes });
}

function formatExerciseDetails(
  { id, exercise }: Extract<OutlineItem, { kind: 'exercise' }>,
  progress: Progress,
): string {
  const { points, status } = exerciseProgress(progress, id);
  const { title, difficulty, minutes } = exercise;
  const details = t('{title}, {difficulty}, {minutes} min', {
    title,
    difficulty: difficultyLabel(difficulty),
    minutes,
  });
  if (status === 'none') return details;
  return t('{details}, {earned} of {worth} points', {
    details,
    earned: points,
    worth: maxPoints(exercise),
  });
}
