// A roster doesn't say which week its extensions and excuses are for. If it's kept all term,
// last week's would silently apply again. `results/setup/repeated-cells.ts` finds those cells.
// Last week's submission time gives itself away, so `uploads/times/decide-time.ts` asks about that.
import type { Answers } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import type { Question } from '../../store/questions.ts';
import type { ClassSubmissions, LearnerSubmissions } from '../attempts/class-submissions.ts';
import { type GradeIssue, listLatePenalties, toQuestions } from '../attempts/grade-issues.ts';
import { describeSource } from './meanings.ts';

/** The roster's fields that are usually meant for one week, and what questions call them. */
const nouns = { extension: 'extension', excused: 'excuse' } as const;
type Field = keyof typeof nouns;
export const weeklyFields = Object.keys(nouns) as Field[];

const scopes = { week: 'it applies to this week too', term: 'it applies to every week' };

/** Returns whether the teacher has said that a student's cell applies to this week or all term. */
export function getScope(answers: Answers, field: Field, id: string): string | undefined {
  return answers.listForValue(`repeated ${nouns[field]}`, id, scopes)[0]?.meaning;
}

/** Asks about each cell that another week has used, if it changes a grade in this one. */
export function askAboutRepeatedCells(all: ClassSubmissions, assignment: Assignment): Question[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  return weeklyFields.flatMap((field) => {
    const affected = all.learners.filter(
      (learner) =>
        !getScope(all.answers, field, learner.person.id) &&
        findOtherWeek(learner, field, all) &&
        (field === 'excused' || reducesPenalty(learner, assignment)),
    );
    const ids = affected.map(({ person }) => person.id).join();
    const issues = affected.map(
      (learner): GradeIssue => ({
        subject: `repeated ${nouns[field]}`,
        question: `Does the roster's ${nouns[field]} apply to this week too? It changes these grades`,
        learner,
        exercises,
        evidence: `the same ${nouns[field]} as in ${findOtherWeek(learner, field, all)}`,
        choices: {
          [`week:${ids}`]: scopes.week,
          [`term:${ids}`]: scopes.term,
        },
        alternative:
          "If it doesn't, clear the cell and grade again. The other week has its own copy.",
      }),
    );
    return toQuestions(issues);
  });
}

/** The value may come from a column such as `Extension (days)`, or not from the roster at all. */
function findOtherWeek(
  { person: { id, sources, repeatedCells } }: LearnerSubmissions,
  field: Field,
  { unparsed }: ClassSubmissions,
): string | undefined {
  const source = sources?.[field];
  if (!source || !repeatedCells) return repeatedCells?.[field];
  const value = unparsed.find((one) => one.learner === id && describeSource(one) === source);
  return value && repeatedCells[`${field} ${value.subject}`];
}

function reducesPenalty(learner: LearnerSubmissions, assignment: Assignment): boolean {
  const penalties = listLatePenalties(learner, assignment);
  const without = { ...learner, person: { ...learner.person, extension: null } };
  return listLatePenalties(without, assignment).some((one, index) => one > penalties[index]!);
}
