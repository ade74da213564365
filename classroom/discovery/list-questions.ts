import { quoteWord } from '../../platform/index.ts';
import { formatAnswerInstructions } from '../assignment/answers.ts';
import type { Assignment } from '../assignment/assignment.ts';
import type { Question } from '../gradebook/questions.ts';
import { nameSome } from '../pages/name-some.ts';
import { askAboutValues } from '../unparsed/ask-about-values.ts';
import { askForZones } from '../unparsed/ask-for-zones.ts';
import { askBesideZeros } from '../unparsed/beside-zero.ts';
import { askForPartners } from '../unparsed/partners.ts';
import { askAboutGitHistory } from './ask-about-git-history.ts';
import { askAboutGroups } from './ask-about-groups.ts';
import type { ClassSubmissions, LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';
import { askAboutEarlyExtensions } from './early-extensions.ts';
import { findExerciseFiles } from './find-exercise-files.ts';
import { ownersByName, ownersOfCopy } from './likely-owners.ts';
import { nameAttempt, nameLearner } from './name-learner.ts';
import { areNumbered, numbers } from './numbered-attempts.ts';
import { askForTeamFolders } from './team-folders.ts';
import { isSurelyNewer } from './upload-order.ts';

/** Asks wherever a grade would rest on a guess. */
export function listQuestions(arrivals: ClassSubmissions, assignment: Assignment): Question[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const ofGroups = askAboutGroups(arrivals, exercises);
  // The answer about groups decides which attempts these have.
  const others = arrivals.learners.filter(
    ({ person }) => !ofGroups[0]?.learners.includes(person.id),
  );
  return [
    ...ofGroups,
    ...askAboutValues(arrivals, assignment),
    ...askAboutEarlyExtensions(arrivals, assignment),
    ...askForTeamFolders(arrivals.learners, exercises),
    ...askForOwners(arrivals, exercises),
    ...(assignment.attempts === 'last'
      ? others.flatMap((one) => askForAttempt(one, exercises))
      : []),
    ...(assignment.late ? others.flatMap(askForTime) : []),
    ...askAboutGitHistory(arrivals, assignment),
    ...askForZones(arrivals, assignment),
    ...askForPartners(arrivals, exercises),
    ...askBesideZeros(arrivals, exercises),
  ];
}

/** An entry that was given to nobody can be a second upload of a learner who has one: `ada (1).zip`, `Late/ada.zip`. */
function askForOwners(
  { learners, hasRoster }: ClassSubmissions,
  exercises: readonly string[],
): Question[] {
  const owners = learners.filter(
    ({ inRoster, attempts }) => inRoster === hasRoster && attempts.length > 0,
  );
  const findOwners = hasRoster ? ownersByName(owners) : ownersOfCopy(owners);
  const strays = learners.filter(({ inRoster }) => !inRoster).flatMap(({ attempts }) => attempts);
  const remedy = (name: string, entry: string) =>
    `If so, put it in one folder with the student's other work and name that folder "${name}". If it belongs to another student, rename it or put its name in the roster's "entry" column. Then run \`class grade\` again. To skip it, add:\n  --answer ${quoteWord(`${entry}=ignore`)}`;
  return strays.flatMap((stray) =>
    findOwners(stray).flatMap((owner): Question[] => {
      const isNew = (id: string) => {
        const content = contentOf(stray, id, exercises);
        return (
          content !== null &&
          owner.attempts.every((own) => contentOf(own, id, exercises) !== content)
        );
      };
      const text = `Is "${nameAttempt(stray)}" another upload from ${nameLearner(owner)}? It differs from "${owner.attempts.at(-1)!.name}".`;
      const { id } = owner.person;
      const open = exercises.filter(isNew);
      return open.length > 0
        ? [
            {
              about: 'owner',
              learners: [id],
              exercises: open,
              text,
              remedy: remedy(id, stray.name),
            },
          ]
        : [];
    }),
  );
}

function askForAttempt(learner: LearnerSubmissions, exercises: readonly string[]): Question[] {
  const { person, attempts } = learner;
  if (attempts.length < 2) return [];
  const open = exercises.filter((id) => {
    const holding = attempts.filter((one) => contentOf(one, id, exercises) !== null);
    const same = holding.filter(
      (one) => contentOf(one, id, exercises) === contentOf(holding.at(-1)!, id, exercises),
    );
    const isReplaced = (older: LoadedAttempt) =>
      same.some(
        (one) => one === older || (one.number! > older.number! && isSurelyNewer(one, older)),
      );
    return !holding.every(isReplaced);
  });
  if (open.length === 0) return [];
  const choices = attempts
    .map((one) => `${one.number} is "${nameChoice(one, open[0]!)}"`)
    .join(', ');
  return [
    {
      about: 'attempt',
      learners: [person.id],
      exercises: open,
      text: `Which attempt of ${nameLearner(learner)} counts? They differ in ${nameSome(open)}, and the course cannot tell which is the newest: ${choices}.`,
      remedy: areNumbered(attempts)
        ? `${formatAnswerInstructions(numbers.subject, numbers.choices)}\nOr choose for one student with \`class attempt STUDENT NUMBER --out FOLDER\`.`
        : `Choose one with \`class attempt ${quoteWord(person.id)} NUMBER --out FOLDER\`, or in \`class mark\`.`,
    },
  ];
}

function nameChoice(attempt: LoadedAttempt, exercise: string): string {
  const isPacked = attempt.upload !== '' || attempt.kind === 'typescript';
  return nameAttempt(
    isPacked ? attempt : { ...attempt, upload: attempt.matches.files.get(exercise) ?? '' },
  );
}

/** What tells an attempt's work on an exercise from another's; null where it has none. */
function contentOf(
  attempt: LoadedAttempt,
  id: string,
  exercises: readonly string[],
): string | null {
  const found = findExerciseFiles(attempt, exercises).get(id)!;
  if ('file' in found) return attempt.contents.files.get(found.file)!;
  return found.missing === 'not-gradable' ? 'unreadable' : null;
}

function askForTime(learner: LearnerSubmissions): Question[] {
  const marked = learner.attempts.filter(
    ({ lateName, time }) => lateName && time?.source !== 'platform',
  );
  if (marked.length === 0) return [];
  const { lateName, time } = marked.at(-1)!;
  const least = learner.person.extension
    ? 'the extension means that no penalty applies'
    : 'the minimum penalty applies';
  return [
    {
      about: 'time',
      learners: [learner.person.id],
      exercises: [],
      attempts: marked.map(({ number }) => number!),
      text: `When did ${nameLearner(learner)} submit? The name "${lateName}" shows that the work was late, but not how late. Until you answer, ${time ? 'the file times are used' : least}.`,
      remedy: 'Enter the time in the roster\'s "submitted" column, then run `class grade` again.',
    },
  ];
}
