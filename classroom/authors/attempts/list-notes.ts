import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { AttemptRule } from '../../store/attempts.ts';
import type { ClassSubmissions, LearnerSubmissions } from './class-submissions.ts';
import { listDividedGroups } from './divided-groups.ts';
import { describeIneffectiveExtensions } from './early-extensions.ts';
import { hasOnlyStubs } from './find-exercise-files.ts';
import { formatLearner } from './format-learner.ts';
import { describeOtherAssignment } from './other-assignment.ts';

const sectionsNote =
  "The roster's groups look like sections, so each student is graded individually. If they are teams, add `--groups teams`.";

/** Lists informational notes about the class as a whole, one line each. */
export function listNotes(discovered: ClassSubmissions, assignment: Assignment): string[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const { learners } = discovered;
  return [
    ...learners.flatMap((learner) => describeWrongArchive(learner, assignment)),
    ...describeUntouchedStubs(learners, exercises),
    ...describeDividedTeams(discovered, exercises, assignment.attempts),
    ...(discovered.assumesSections ? [sectionsNote] : []),
    ...describeIneffectiveExtensions(discovered, assignment),
    ...learners.flatMap(describeOlderAddition),
    ...describeOlderUploads(learners),
    ...describeNonUtf8Names(discovered),
  ];
}

function describeWrongArchive(learner: LearnerSubmissions, assignment: Assignment): string[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise);
  return describeOtherAssignment(learner.attempts, assignment.title, exercises).map(
    (text) => `${formatLearner(learner)}: ${text} Ask for the right one, and use \`class add\`.`,
  );
}

/** Reports students who only submitted stubs, whose grade may surprise the teacher. */
function describeUntouchedStubs(
  learners: readonly LearnerSubmissions[],
  exercises: readonly string[],
): string[] {
  const untouched = learners.filter(({ attempts }) => hasOnlyStubs(attempts, exercises));
  if (untouched.length === 0) return [];
  const names = formatNameList(untouched.map(formatLearner));
  return [`These students submitted only unchanged stubs: ${names}.`];
}

/** Reports the confirmed teams whose members submitted different work. */
function describeDividedTeams(
  { learners, groups }: ClassSubmissions,
  exercises: readonly string[],
  rule: AttemptRule,
): string[] {
  const divided = groups === 'teams' ? listDividedGroups(learners, exercises) : [];
  if (divided.length === 0) return [];
  return [
    `Members of these teams submitted different work, so the ${rule === 'best' ? 'best' : 'newest'} file for each exercise counts for the whole team: ${formatNameList(divided)}.`,
  ];
}

/** A teacher who adds work expects it to be the last attempt. */
export function describeOlderAddition(learner: LearnerSubmissions): string[] {
  const added = learner.attempts.findLast(({ origin }) => origin === 'added');
  const last = learner.attempts.at(-1)!;
  if (!added || added === last || added.hasUnsureOrder) return [];
  return [
    `The work that you added for ${formatLearner(learner)} is attempt ${added.number}, because "${last.name}" is newer. To choose which one counts, use \`class attempt\`.`,
  ];
}

/** Either the download is an old one, or the student has reactivated an upload on the platform. */
function describeOlderUploads(learners: readonly LearnerSubmissions[]): string[] {
  const behind = learners.filter(
    ({ attempts }) => attempts.at(-1)?.origin === 'kept' && attempts.some(({ origin }) => !origin),
  );
  if (behind.length === 0) return [];
  return [
    `Another download had newer work from these students, which is still their last attempt: ${formatNameList(behind.map(formatLearner))}. To choose which one counts, use \`class attempt\`.`,
  ];
}

function describeNonUtf8Names({ nonUtf8Names }: ClassSubmissions): string[] {
  if (nonUtf8Names.length === 0) return [];
  const names = formatNameList(nonUtf8Names.map(({ name, encoding }) => `"${name}" (${encoding})`));
  return [
    `These names aren't stored as UTF-8, so they were read in another encoding: ${names}. To correct a spelling, rename the file or list its owner in the roster.`,
  ];
}
