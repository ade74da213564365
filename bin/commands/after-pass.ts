import { warmUpId } from '../../content/index.ts';
import { type Exercise, readGuide } from '../../exercises/index.ts';
import {
  fitRows,
  type Grader,
  listSimulationParts,
  type ResultRecord,
} from '../../grader/index.ts';
import type { LearnerSession } from '../../learner/index.ts';
import {
  announceMilestone,
  assignmentMessages,
  findLastPassed,
  findMilestoneReachedBy,
  formatAssignmentLines,
  formatEarnedPoints,
  formatStepCommand,
  getCheckpointMinutes,
  getCorePath,
  getFullPath,
  isCheckpointPending,
  isReadyToHandIn,
  nextStep,
  readVerdict,
  scoreAssignment,
} from '../../learner/index.ts';
import { isWindows, UsageError } from '../../platform/index.ts';
import {
  builtWords,
  chooseDemo,
  findEnding,
  hasPassingVersionToRestore,
} from '../../presenter/index.ts';
import { t } from '../../text/messages.ts';
import { readCurrentProgress } from '../status.ts';
import { describeCheckpointObstacle } from './cluster/installed-programs.ts';
import { suggestFirstOutage } from './on-call.ts';
import { addWorkspaceFlag } from './workspace-flag.ts';

/** Returns what follows the verdicts of `grade`: what to do next, and how the assignment stands. */
export async function formatSummary(
  grader: Grader,
  session: LearnerSession,
  graded: readonly { readonly exercise: Exercise; readonly record: ResultRecord }[],
  options: { readonly workspace?: string },
): Promise<string> {
  const records = graded.map(({ record }) => record);
  const only = graded.length === 1 ? graded[0] : undefined;
  try {
    // Only these summaries speak of other exercises, whose files may have changed.
    if (session.outline.assignment || only?.record.status === 'passed')
      await readCurrentProgress(session, grader);
  } catch (error) {
    // The workspace can't be written, which the learner was told along with the verdict.
    if (error instanceof UsageError) return '';
    throw error;
  }
  const suggestions = only ? formatSuggestions(only.record, only.exercise, session, options) : '';
  return fitRows(suggestions + formatAssignmentStatus(records, session, options));
}

/**
 * Returns the commands to suggest after a pass: watching the code in action, reading the guide and,
 * at the end of the core path or course, the finale and an outage. After a failure, only points to
 * an earlier pass.
 */
function formatSuggestions(
  { status }: ResultRecord,
  exercise: Exercise,
  session: LearnerSession,
  options: { readonly workspace?: string },
): string {
  if (status !== 'passed') {
    if (!hasPassingVersionToRestore(session.workspace, exercise)) return '';
    const advice = t('To get your last passing version back: npx course reset {id} --to passing', {
      id: exercise.id,
    });
    return addWorkspaceFlag(`\n${advice}\n`, options);
  }
  const milestone = announceMilestone(session.outline, session.progress.read(), exercise.id);
  const obstacle = exercise.component === warmUpId && describeCheckpointObstacle();
  const lines = [
    ...(milestone ? [milestone] : []),
    ...suggestCheckpoint(exercise, session),
    ...suggestWatching(exercise),
    ...suggestGuide(exercise),
    ...announceEnding(exercise, session),
    // An assignment's status comes last, and names the next step itself.
    ...(session.outline.assignment?.isActive ? [] : suggestNextStep(session)),
    ...(obstacle ? [`\n${obstacle}`] : []),
  ];
  return lines.length > 0 ? addWorkspaceFlag(`\n${lines.join('\n')}\n`, options) : '';
}

/**
 * Returns the assignment summary to print after grading: these exercises' scores, the overall
 * status and, after a pass, what comes next. Returns an empty string if no assignment applies.
 */
function formatAssignmentStatus(
  records: readonly ResultRecord[],
  session: LearnerSession,
  options: { readonly workspace?: string },
): string {
  const { outline, workspace, progress: file } = session;
  const progress = file.read();
  const getVerdict = (exercise: Exercise) => readVerdict(workspace, exercise);
  const { assignment } = outline;
  const scores = assignment && scoreAssignment(assignment, getVerdict).exercises;
  const scoreLines = records.flatMap(({ exercise }) => {
    const score = scores?.get(exercise);
    return score ? [assignmentMessages.counted(exercise, formatEarnedPoints(score))] : [];
  });
  if (assignment && !assignment.isActive && scoreLines.length === 0) return '';
  const shouldSuggestNext =
    assignment?.isActive &&
    !isReadyToHandIn(outline, progress) &&
    records.every(({ status }) => status === 'passed');
  const lines = [
    ...scoreLines,
    ...formatAssignmentLines(outline, progress, getVerdict),
    ...(shouldSuggestNext ? suggestNextStep(session) : []),
  ];
  return lines.length > 0 ? addWorkspaceFlag(`\n${lines.join('\n')}\n`, options) : '';
}

function suggestCheckpoint(
  { id }: Exercise,
  { outline, progress: file }: LearnerSession,
): string[] {
  const progress = file.read();
  const milestone = findMilestoneReachedBy(outline, progress, id);
  if (!milestone || !isCheckpointPending(milestone, progress)) return [];
  const { number } = milestone;
  return [
    t('Take its {minutes}-minute checkpoint: npx course quiz checkpoint-{number}', {
      number,
      minutes: getCheckpointMinutes(milestone),
    }),
  ];
}

function suggestNextStep({ outline, progress }: LearnerSession): string[] {
  const step = nextStep(outline, progress.read());
  if (step?.kind === 'milestone') return [t('Choose your next milestone: npx course list')];
  return step ? [t('Next: {command}', { command: formatStepCommand(step) })] : [];
}

function suggestWatching(exercise: Exercise): string[] {
  const { id, lesson } = exercise;
  switch (chooseDemo(exercise, listSimulationParts)) {
    case 'scene':
      return [t('Watch your code in action: npx course scene {id}', { id })];
    case 'simulation':
      return [t('Watch your code in action: npx course simulate {id}', { id })];
    case 'challenges':
      return [t('To break Raft in three challenges, press w in: npx course launch {id}', { id })];
    case 'commands':
      return [
        t("Try the lesson's commands: npx course read {lesson}", { lesson }),
        isWindows
          ? t('To run the commands with your file, you need WSL.')
          : t('Run them with your file: npx course cluster up && npx course cluster shell'),
      ];
    case 'none':
      return [];
  }
}

function suggestGuide(exercise: Exercise): string[] {
  return readGuide(exercise)
    ? [t('Read a guide to the real code: npx course guide {id}', { id: exercise.id })]
    : [];
}

/** Announces the end of the core path or the course, if this exercise was the last one missing. */
function announceEnding({ id }: Exercise, { outline, progress: file }: LearnerSession): string[] {
  const progress = file.read();
  const ending = findEnding(outline, progress);
  const path = ending === 'course' ? getFullPath(outline) : getCorePath(outline);
  if (!ending || ending === 'moved-on' || findLastPassed(path, progress) !== id) return [];
  return [
    `\n${t('{achievement}.', { achievement: builtWords.endings[ending] })}`,
    t('Follow a Pod through your components: npx course scene finale'),
    t("See what you've built: npx course built"),
    ...(isWindows ? [] : [t('Test your cluster: npx course cluster check')]),
    ...suggestFirstOutage(),
  ];
}
