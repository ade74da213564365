import { storyId } from '../../cluster/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import { readGuide } from '../../exercises/index.ts';
import { listSimulationParts, type ResultRecord } from '../../grader/index.ts';
import type { LearnerSession } from '../../learner/index.ts';
import {
  announceMilestone,
  assignmentLines,
  isReadyToHandIn,
  lastVerdict,
  nextItem,
  scoreAssignment,
  scoreText,
  words,
} from '../../learner/index.ts';
import { findDueEnd } from '../built/built.ts';
import { builtWords } from '../built/wording.ts';
import { aimCommands } from './cluster/cluster-here.ts';

/** The commands that follow a pass: to see the file at work, its guide and, after the last pass of a way, its end. Else empty. */
export function afterPassText(
  { status }: ResultRecord,
  exercise: Exercise,
  session: LearnerSession,
  options: { readonly workspace?: string },
): string {
  if (status !== 'passed') return '';
  const milestone = announceMilestone(session.outline, session.progress.read(), exercise.id);
  const lines = [
    ...(milestone ? [milestone] : []),
    ...watchLines(exercise),
    ...guideLines(exercise),
    ...endLines(session),
  ];
  return lines.length > 0 ? aimCommands(`\n${lines.join('\n')}\n`, options) : '';
}

/** After a grading: what these exercises earn in the assignment, how that stands, and after a pass what is next. Else empty. */
export function assignmentText(
  records: readonly ResultRecord[],
  { outline, workspace, progress: file }: LearnerSession,
  options: { readonly workspace?: string },
): string {
  const progress = file.read();
  const verdictOf = (id: string) => lastVerdict(workspace, id);
  const { assignment } = outline;
  const scores = assignment && scoreAssignment(assignment, verdictOf).exercises;
  const own = records.flatMap(({ exercise }) => {
    const score = scores?.get(exercise);
    return score ? [words.counted(exercise, scoreText(score))] : [];
  });
  if (assignment && !assignment.leads && own.length === 0) return '';
  const goesOn =
    assignment?.leads &&
    !isReadyToHandIn(outline, progress) &&
    records.every(({ status }) => status === 'passed');
  const next = goesOn ? nextItem(outline, progress) : undefined;
  const lines = [
    ...own,
    ...assignmentLines(outline, progress, verdictOf),
    ...(next ? [words.next(next)] : []),
  ];
  return lines.length > 0 ? aimCommands(`\n${lines.join('\n')}\n`, options) : '';
}

function watchLines({ id, hasScene }: Exercise): string[] {
  if (hasScene) return [`Watch your code in action: npx course scene ${id}`];
  return listSimulationParts(storyId).includes(id)
    ? ['Run your code in your cluster: npx course cluster up']
    : [];
}

function guideLines(exercise: Exercise): string[] {
  return readGuide(exercise) ? [`Read the real code: npx course guide ${exercise.id}`] : [];
}

function endLines({ outline, progress }: LearnerSession): string[] {
  const end = findDueEnd(outline, progress.read());
  if (!end) return [];
  return [
    `\n${builtWords.ends[end]}.`,
    'Follow a Pod through your components: npx course scene finale',
    "See what you've built: npx course built",
  ];
}
