// An unparsed value is text about a student that no parser consumed, such as a cell in an unknown
// roster column. Each one is tried with every plausible meaning (an extension, a submission time,
// an excuse), and the teacher is only asked if one of them would change the grade. Values with the
// same `subject` (column or field) share one question.
import { type Answers, abbreviate } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { type Meaning, meanings } from '../../inputs/assignment/meanings.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { calculateAdvice } from '../../inputs/tables/workbook.ts';
import type { Question } from '../../store/questions.ts';
import type { ClassSubmissions, LearnerSubmissions } from '../attempts/class-submissions.ts';
import { extensionEndsEarly } from '../attempts/early-extensions.ts';
import { type GradeIssue, listLatePenalties, toQuestions } from '../attempts/grade-issues.ts';
import { resolveSubmissionTimes } from '../attempts/resolve-submission-times.ts';
import type { UnparsedValue } from '../attempts/unparsed-value.ts';
import { profileColumn } from './column-profile.ts';
import { canApply, describeSource, excuse, interpret } from './meanings.ts';
import {
  type Candidate,
  type Concern,
  findConcern,
  listLinkedLearners,
  listPlausibleMeanings,
} from './rules.ts';

/** What to suggest when a value needs attention but none of the available answers can apply it. */
const adviceByConcern: Record<Concern, string> = {
  formula: calculateAdvice,
  struck: 'Or clear the cell if it no longer applies.',
  work: 'Or put the right work in the folder, or set points with `class override`.',
  attempt:
    'If a different upload should count, or none should, use `class attempt` or `class override` first.',
  time: 'Or enter the full date and time in the roster\'s "submitted" or "extension" column.',
  excuse: 'Or excuse a student with `class excuse`.',
  remark: 'Or grant an extension with `class extend`, and grade again.',
};

/** An unparsed value that could change a student's grade. */
interface ValueFinding {
  readonly value: UnparsedValue;
  readonly learner: LearnerSubmissions;
  /** The meanings that the teacher can choose from to resolve it. */
  readonly offers: readonly Meaning[];
  readonly concern?: Concern | undefined;
}

/**
 * Creates one question for the teacher per column or field whose unparsed values could change a
 * grade.
 */
export function askAboutValues(submissions: ClassSubmissions, assignment: Assignment): Question[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const findings = dropRedundant(listFindings(submissions, assignment), submissions);
  for (const { value } of findings) recordUnfitAnswers(value, submissions.answers);
  const issues = [...Map.groupBy(findings, ({ value }) => value.subject)].flatMap(
    ([subject, group]) => {
      const choices = Object.fromEntries(
        [...new Set(group.flatMap(({ offers }) => offers)), 'ignore' as const].map((meaning) => {
          const covered = group.filter(
            ({ offers }) => meaning === 'ignore' || offers.includes(meaning),
          );
          const texts = covered.map(({ value }) => value.text);
          return [submissions.answers.suggest(subject, meaning, texts), meanings[meaning]];
        }),
      );
      return group.map(
        ({ value, learner, concern }): GradeIssue => ({
          subject,
          question: `How should ${describeSource(value)} be interpreted? The answer could change these grades`,
          learner,
          exercises,
          evidence: describeValue(value) + (learner.attempts.length > 0 ? '' : ' and no work'),
          value: abbreviate(value.text),
          choices,
          alternative: concern && adviceByConcern[concern],
        }),
      );
    },
  );
  return toQuestions(issues);
}

/** An answer that explains no value and leaves its question open has had no effect. */
function recordUnfitAnswers({ subject, text }: UnparsedValue, answers: Answers): void {
  for (const { answer } of answers.listForValue(subject, text)) {
    const error = new ClassInputError(
      `The answer "${subject}=${answer}" has no effect, because it fits none of the values, such as "${abbreviate(text)}".`,
      'Correct the value, or run the command without this --answer to see the answers that fit.',
    );
    answers.recordOutcome(subject, answer, error);
  }
}

function describeValue({ text, noteKind }: UnparsedValue): string {
  if (noteKind === 'uncalculated') return `no result for ${text}`;
  return `"${abbreviate(text)}"${noteKind?.startsWith('struck') ? ' struck through' : ''}`;
}

function listFindings(submissions: ClassSubmissions, assignment: Assignment): ValueFinding[] {
  const { unparsed, answers, hasRoster } = submissions;
  const learners = submissions.learners.filter(({ inRoster }) => inRoster || !hasRoster);
  const submitterIds = new Set(learners.flatMap((one) => (one.attempts[0] ? one.person.id : [])));
  const byId = new Map(submissions.learners.map((learner) => [learner.person.id, learner]));
  return [...Map.groupBy(unparsed, ({ subject }) => subject)].flatMap(([subject, values]) => {
    const column = profileColumn(values, submitterIds, learners.length);
    // Once the teacher has said that a column holds times, treat its unexplained values as if its
    // header said so.
    const answer = answers.getText(subject) ?? '';
    const hint = /^(?:days|hours|until)$/.test(answer) ? 'extension' : answer;
    const labelSuffix = hint === 'extension' || hint === 'submitted' ? ` ${hint}` : '';
    return values.flatMap((original) => {
      if (original.isResolved) return [];
      const value = { ...original, label: original.label + labelSuffix };
      const candidate = { value, learner: byId.get(value.learner)!, column, assignment };
      const linked = listLinkedLearners(candidate, byId).map(([meaning, learner]) => {
        return { value, learner, offers: [meaning] };
      });
      const found: ValueFinding[] = [...linked, ...evaluateCandidate(candidate, submissions)];
      // Other students' work and values can make this one look ordinary, but that's no answer.
      if (found.length === 0 && wasAsked(candidate, submissions)) {
        const alone = profileColumn([value], submitterIds, learners.length);
        found.push(...evaluateCandidate({ ...candidate, column: alone }, submissions));
      }
      return found.filter((one) => !one.learner.person.excused);
    });
  });
}

function wasAsked({ value }: Candidate, { asked = [] }: ClassSubmissions): boolean {
  return asked.some(
    ({ subject, learners, basis }) =>
      subject === value.subject &&
      learners.includes(value.learner) &&
      (basis?.includes(abbreviate(value.text)) ?? true),
  );
}

/**
 * Tries each plausible meaning of a value and reports a finding if any of them changes the grade.
 */
function evaluateCandidate(candidate: Candidate, submissions: ClassSubmissions): ValueFinding[] {
  const { value, learner, assignment } = candidate;
  const changesGrade = (changed: LearnerSubmissions) => {
    const isNewExtension = changed.person.extension !== learner.person.extension;
    if (changed === learner || (isNewExtension && extensionEndsEarly(changed, assignment)))
      return false;
    const [resolved] = resolveSubmissionTimes(
      { ...submissions, learners: [changed] },
      assignment,
    ).learners;
    const before = listLatePenalties(learner, assignment);
    // Work may be submitted after a time in the student's own notes, but never before it.
    const onlyLater = value.origin === 'note' && !isNewExtension;
    const differs = (percent: number, index: number) =>
      onlyLater ? percent > before[index]! : percent !== before[index];
    return changed.person.excused || listLatePenalties(resolved!, assignment).some(differs);
  };
  const plausible = listPlausibleMeanings(candidate).flatMap((meaning): Meaning[] => {
    if (meaning === 'excused') return [meaning];
    if (value.date && !value.isNearDeadline) return [];
    // Only the teacher knows the unit of a bare number.
    return meaning === 'extension' && value.isNumber && !value.duration
      ? ['days', 'hours']
      : [meaning];
  });
  const trials = plausible.map((meaning) => {
    const results =
      meaning === 'excused'
        ? [excuse(learner, value)]
        : interpret(meaning, value, learner, assignment);
    const isApplicable = results.length === 1 && canApply(meaning, value);
    return { meaning, isApplicable, isDecisive: results.some(changesGrade) };
  });
  const decisive = trials.filter(({ isDecisive }) => isDecisive);
  // Also offer the meanings that change nothing, since one of them may be the true one.
  const offers = trials.flatMap(({ meaning, isApplicable }) => (isApplicable ? meaning : []));
  if (decisive.some(({ isApplicable }) => isApplicable)) return [{ value, learner, offers }];
  const fallback = decisive[0]?.meaning === 'excused' ? 'excuse' : decisive[0] && 'time';
  const concern = findConcern(candidate) ?? fallback;
  return concern ? [{ value, learner, offers: [], concern }] : [];
}

/**
 * Drops vague findings (a file next to the submissions just lists or remarks on a student) if a
 * more specific question or answer already covers that student in the same file.
 */
function dropRedundant(
  findings: readonly ValueFinding[],
  { unparsed, partners }: ClassSubmissions,
): ValueFinding[] {
  const key = ({ source }: UnparsedValue, learner: string) => `${source}\n${learner}`;
  const isVague = ({ value, concern, offers }: ValueFinding) =>
    value.origin === 'list' &&
    (concern === 'remark' || concern === 'excuse' || offers.join() === 'excused');
  const covered = new Set([
    ...unparsed
      .filter((one) => one.isResolved && !one.isSentence)
      .map((one) => key(one, one.learner)),
    ...findings.filter((one) => !isVague(one)).map((one) => key(one.value, one.learner.person.id)),
    ...partners.map(({ source, learner }) => `${source}\n${learner}`),
  ]);
  return findings.filter((finding) => {
    const findingKey = key(finding.value, finding.learner.person.id);
    return !isVague(finding) || (!covered.has(findingKey) && covered.add(findingKey));
  });
}
