import { groupBy } from '../../platform/index.ts';
import { abbreviate } from '../assignment/answers.ts';
import type { Assignment } from '../assignment/assignment.ts';
import type { ClassSubmissions, LearnerSubmissions } from '../discovery/class-submissions.ts';
import { extensionEndsEarly } from '../discovery/early-extensions.ts';
import { resolveSubmissionTimes } from '../discovery/resolve-submission-times.ts';
import type { Question } from '../gradebook/questions.ts';
import { calculateAdvice } from '../tables/workbook.ts';
import { describeColumn } from './column.ts';
import { askOnce, type Doubt, listPenalties } from './doubts.ts';
import { describeSource, excuse, interpret, type Meaning, meanings } from './meanings.ts';
import {
  type Candidate,
  type Concern,
  findConcern,
  listLinked,
  listPlausibleMeanings,
} from './rules.ts';
import type { UnreadValue } from './unread-value.ts';

const advice: Record<Concern, string> = {
  formula: calculateAdvice,
  struck: 'Or clear the cell if it no longer applies.',
  work: 'Or put the right work in the folder, or set points with `class override`.',
  attempt:
    'If a different upload should count, or none should, use `class attempt` or `class override` first.',
  time: 'Or enter the full date and time in the roster\'s "submitted" or "extension" column.',
  excuse: 'Or excuse a student with `class excuse`.',
  remark: 'Or grant an extension with `class extend`, and grade again.',
};

/** A value that could change a learner's grade. */
interface Finding {
  readonly value: UnreadValue;
  readonly learner: LearnerSubmissions;
  /** The answers that would settle it. */
  readonly offers: readonly Meaning[];
  readonly concern?: Concern | undefined;
}

/** Asks one question for each column or field whose unexplained values could change a grade. */
export function askAboutValues(arrivals: ClassSubmissions, assignment: Assignment): Question[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const findings = dropRedundant(listFindings(arrivals, assignment), arrivals);
  const doubts = [...groupBy(findings, ({ value }) => value.subject)].flatMap(([subject, own]) => {
    const choices = Object.fromEntries(
      [...new Set(own.flatMap(({ offers }) => offers)), 'ignore' as const].map((meaning) => {
        const covered = own.filter(
          ({ offers }) => meaning === 'ignore' || offers.includes(meaning),
        );
        const texts = covered.map(({ value }) => value.text);
        return [arrivals.answers.suggest(subject, meaning, texts), meanings[meaning]];
      }),
    );
    return own.map(
      ({ value, learner, concern }): Doubt => ({
        subject,
        question: `How should ${describeSource(value)} be interpreted? The answer could change these grades`,
        learner,
        exercises,
        evidence: describeValue(value) + (learner.attempts.length > 0 ? '' : ' and no work'),
        choices,
        otherwise: concern && advice[concern],
      }),
    );
  });
  return askOnce(doubts);
}

function describeValue({ text, aside }: UnreadValue): string {
  if (aside === 'uncalculated') return `no result for ${text}`;
  return `"${abbreviate(text)}"${aside?.startsWith('struck') ? ' struck through' : ''}`;
}

function listFindings(arrivals: ClassSubmissions, assignment: Assignment): Finding[] {
  const { unparsed, answers, hasRoster } = arrivals;
  const learners = arrivals.learners.filter(({ inRoster }) => inRoster || !hasRoster);
  const byId = new Map(arrivals.learners.map((learner) => [learner.person.id, learner]));
  return [...groupBy(unparsed, ({ subject }) => subject)].flatMap(([subject, values]) => {
    const column = describeColumn(values, learners);
    // Once the teacher has said that a column holds times, its odd values are as suspicious as under such a header.
    const answer = answers.getText(subject) ?? '';
    const hint = /^(?:days|hours|until)$/.test(answer) ? 'extension' : answer;
    const addition = hint === 'extension' || hint === 'submitted' ? ` ${hint}` : '';
    return values.flatMap((original) => {
      if (original.isSettled) return [];
      const value = { ...original, label: original.label + addition };
      const candidate = { value, learner: byId.get(value.learner)!, column, assignment };
      const linked = listLinked(candidate, byId).map(([meaning, learner]) => {
        return { value, learner, offers: [meaning] };
      });
      return [...linked, ...examine(candidate, arrivals)].filter(
        (one) => !one.learner.person.excused,
      );
    });
  });
}

/** Tries each plausible meaning of a value, and compares the grade. */
function examine(candidate: Candidate, arrivals: ClassSubmissions): Finding[] {
  const { value, learner, assignment } = candidate;
  const changesGrade = (changed: LearnerSubmissions) => {
    const isNewExtension = changed.person.extension !== learner.person.extension;
    if (changed === learner || (isNewExtension && extensionEndsEarly(changed, assignment)))
      return false;
    const [settled] = resolveSubmissionTimes(
      { ...arrivals, learners: [changed] },
      assignment,
    ).learners;
    const before = listPenalties(learner, assignment);
    // Work can be handed in after the times in a learner's own notes, but never before them.
    const onlyLater = value.origin === 'note' && !isNewExtension;
    const differs = (percent: number, at: number) =>
      onlyLater ? percent > before[at]! : percent !== before[at];
    return changed.person.excused || listPenalties(settled!, assignment).some(differs);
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
    const isApplicable = results.length === 1 && !value.isShared;
    return { meaning, isApplicable, isDecisive: results.some(changesGrade) };
  });
  const decisive = trials.filter(({ isDecisive }) => isDecisive);
  // The true meaning may be one that changes nothing, so those are offered too.
  const offers = trials.flatMap(({ meaning, isApplicable }) => (isApplicable ? meaning : []));
  if (decisive.some(({ isApplicable }) => isApplicable)) return [{ value, learner, offers }];
  const fallback = decisive[0]?.meaning === 'excused' ? 'excuse' : decisive[0] && 'time';
  const concern = findConcern(candidate) ?? fallback;
  return concern ? [{ value, learner, offers: [], concern }] : [];
}

/** Mere words in a file need no question if a more specific question or answer covers that learner in the same file. */
function dropRedundant(
  findings: readonly Finding[],
  { unparsed, partners }: ClassSubmissions,
): Finding[] {
  const key = ({ source }: UnreadValue, learner: string) => `${source}\n${learner}`;
  const isVague = ({ value, concern, offers }: Finding) =>
    value.origin === 'list' &&
    (concern === 'remark' || concern === 'excuse' || offers.join() === 'excused');
  const covered = new Set([
    ...unparsed
      .filter((one) => one.isSettled && !one.isSentence)
      .map((one) => key(one, one.learner)),
    ...findings.filter((one) => !isVague(one)).map((one) => key(one.value, one.learner.person.id)),
    ...partners.map(({ subject, learner }) => `${subject.replace(/: names$/, '')}\n${learner}`),
  ]);
  return findings.filter((finding) => {
    const own = key(finding.value, finding.learner.person.id);
    return !isVague(finding) || (!covered.has(own) && covered.add(own));
  });
}
