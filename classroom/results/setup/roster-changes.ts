import { isDeepStrictEqual } from 'node:util';
import { listRelevantColumns } from '../../authors/stray-values/needed-columns.ts';
import { Answers } from '../../inputs/assignment/answers.ts';
import { findDurationUnit } from '../../inputs/assignment/duration.ts';
import { formatIdentity } from '../../inputs/assignment/identity.ts';
import { isBlankValue } from '../../inputs/assignment/roster-cells.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { mentions } from '../../inputs/assignment/vocabulary.ts';
import { findDate } from '../../inputs/assignment/written-date.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import { normalizeId } from '../../inputs/common/normalize.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';
import { parseNumber } from '../../inputs/tables/numbers.ts';
import { addEncoding } from './file-encoding.ts';
import type { GradedInputs, GradeUse, InputChange, WeekInputs } from './graded-inputs.ts';
import { readSavedFile } from './input-files.ts';
import { isLaterWeek, listOtherWeeks } from './other-weeks.ts';
import { parseForWeek, readSavedRoster } from './saved-roster.ts';

/** A difference between the roster and the class's copy that could affect a student. */
interface RosterEdit {
  readonly kind: 'changed' | 'joined' | 'left';
  readonly id: string;
  readonly field?: string;
  readonly text: string;
  /** Another week that was graded with this edit, and that it may be meant for. */
  readonly week?: WeekInputs | undefined;
}

/** These say who a student is, so correcting them is right for every week. */
const identityFields = ['email', 'name or id'];

/**
 * Compares a version of the roster with the class's copy, student by student. Throws
 * ClassInputError if it isn't a valid roster.
 */
export async function listRosterEdits(
  inputs: GradedInputs,
  bytes: Uint8Array,
  otherWeeks: readonly WeekInputs[],
  use: GradeUse = {},
): Promise<RosterEdit[]> {
  const file = { path: shortenPath(inputs.setup.roster!.path), bytes };
  const sharing = otherWeeks.filter(
    ({ setup }) => setup.roster?.path === inputs.setup.roster!.path,
  );
  const now = await parseForWeek(inputs, addEncoding(file, [inputs, ...sharing]));
  const readSaved = (week: WeekInputs) => readSavedRoster(week, undefined, now);
  const before = await readSaved(inputs);
  const findBefore = createFinder(before);
  const findNow = createFinder(now);
  const others = await Promise.all(
    sharing.map(async (week) => ({ week, find: createFinder(await readSaved(week)) })),
  );
  // Whoever had joined or left by an earlier week had also done so by this one.
  const later = others.filter(({ week }) => isLaterWeek(week, inputs));
  const listDifferences = createComparer(inputs, before, now.filter(findBefore), use);
  const edits = before.flatMap((old): RosterEdit[] => {
    const { id } = old;
    const current = findNow(old);
    if (!current) {
      const week = later.find(({ find }) => !find(old))?.week;
      return [{ kind: 'left', id, text: `${formatIdentity(old)} left`, week }];
    }
    return listDifferences(id, old, current).map((field) => {
      const other = others.find(
        ({ find }) => !listDifferences(id, find(current) ?? old, current).includes(field),
      );
      const week = identityFields.includes(field) ? undefined : other?.week;
      return { kind: 'changed', id, field, text: `${field} for ${id}`, week };
    });
  });
  for (const row of now.filter((one) => !findBefore(one))) {
    const week = later.find(({ find }) => find(row))?.week;
    edits.push({ kind: 'joined', id: row.id, text: `${formatIdentity(row)} joined`, week });
  }
  return edits;
}

/**
 * Tells whether the roster's edits outdate a week. One file often serves the whole term, so joining
 * or leaving doesn't, and neither does a value that a later week was graded with. Throws
 * ClassInputError if the file is no longer a valid roster.
 */
export async function findRosterChanges(
  inputs: GradedInputs,
  use: GradeUse,
): Promise<InputChange[]> {
  const saved = inputs.setup.roster;
  const file = saved && readSavedFile(saved, 'roster');
  if (file?.change !== 'changed') return [];
  const nearby = (await listOtherWeeks(inputs)).filter((week) => isLaterWeek(week, inputs));
  const edits = await listRosterEdits(
    inputs,
    file.bytes,
    [...(use.laterWeeks ?? []), ...nearby],
    use,
  );
  const describe = (kind: RosterEdit['kind'], what: string, isLater = false): string => {
    const items = edits
      .filter((edit) => edit.kind === kind && Boolean(edit.week) === isLater)
      // Entries have new names every week, so a later week's can't have been meant for this one.
      .filter(({ field }) => !isLater || field !== 'entry')
      .map(({ id, text }) => (kind === 'changed' ? text : id));
    return items.length > 0 ? `${file.path} ${what}: ${formatNameList(items)}.` : '';
  };
  return [
    { isStale: true, text: describe('changed', 'has changed') },
    {
      isStale: false,
      text: describe('left', 'no longer lists some students, who keep their grades'),
    },
    {
      isStale: hasUnmatchedWork(inputs),
      text: describe('joined', 'has new students, who have no grade here'),
    },
    { isStale: false, text: describe('changed', 'has changes that only a later week uses', true) },
  ];
}

/** Finds a student in another version of the roster, by the first identifier that's unique there. */
export function createFinder(
  roster: readonly RosterLearner[],
): (learner: RosterLearner) => RosterLearner | undefined {
  const listKeys = ({ id, logins = [] }: RosterLearner) => [
    `id\n${id}`,
    ...new Set(logins.map(normalizeId)),
  ];
  const byKey = Map.groupBy(
    roster.flatMap((learner) => listKeys(learner).map((key) => ({ key, learner }))),
    ({ key }) => key,
  );
  return (learner) =>
    listKeys(learner)
      .map((key) => byKey.get(key))
      .find((found) => found?.length === 1)?.[0]?.learner;
}

function hasUnmatchedWork({ learners }: GradedInputs): boolean {
  return learners.some(({ inRoster }) => !inRoster);
}

/** Creates a function that lists the differences between two rows that could affect a student. */
function createComparer(
  inputs: GradedInputs,
  roster: readonly RosterLearner[],
  edited: readonly RosterLearner[],
  { usesEmail }: GradeUse,
): (id: string, a: RosterLearner, b: RosterLearner) => string[] {
  const { rules, setup, learners, works, decisions } = inputs;
  const answers = new Answers(setup.answers);
  const worksByLearner = Map.groupBy(
    works.filter(({ missing }) => missing !== 'not-submitted'),
    ({ learner }) => learner,
  );
  const excuses = new Map(
    decisions.filter(({ about }) => about === 'excused').map((one) => [one.learner, one.value]),
  );
  const areSections = roster.some(({ group }) => group) && !learners.some(({ group }) => group);
  const assignment = { ...rules, exercises: rules.exercises.map((exercise) => ({ exercise })) };
  // The class's copy lacks the columns that it didn't need, so those only count if it needs them now.
  const columns = new Set([
    ...roster.flatMap(({ unparsedCells = {} }) => Object.keys(unparsedCells)),
    ...listRelevantColumns(edited, learners, assignment, answers).doubtful,
  ]);
  const needsClues = hasUnmatchedWork(inputs);
  const listFacts = (id: string, row: RosterLearner): Record<string, unknown> => {
    const email = usesEmail && row.email;
    // Our own Canvas export writes EX for those whom the teacher has already excused.
    if (excuses.get(id) ?? (row.excused || rules.excused.includes(id)))
      return { email, excused: true, group: !areSections && row.group };
    const own = worksByLearner.get(id) ?? [];
    const isLate = own.some(
      ({ late, submittedMs }) => late || (submittedMs ?? 0) > (rules.dueMs ?? Infinity),
    );
    const notes = (row.rosterNotes ?? []).filter(({ kind }) => kind !== 'uncalculated');
    const matters = (label: string, text: string) =>
      inputs.questions.some((one) => one.subject === label && one.learners.includes(id)) ||
      couldAffectGrade(label, text, answers, isLate || own.length === 0);
    const cells = Object.entries(row.unparsedCells ?? {}).filter(
      ([label, text]) => columns.has(label) && matters(label, text),
    );
    return {
      email,
      group: !areSections && row.group,
      extension: isLate && row.extension,
      'submission time': row.submittedMs,
      entry: row.entry !== row.id && row.entry,
      'name or id': needsClues && [row.name, ...(row.logins ?? []).toSorted()],
      notes: notes
        .filter(({ kind, column = '', text }) => kind.startsWith('struck') || matters(column, text))
        .map(({ kind, column, text }) => `${kind} ${column ?? text}`)
        .join(),
      ...Object.fromEntries(cells.map(([label, text]) => [`"${label}"`, text])),
    };
  };
  return (id, ...rows) => {
    const a = listFacts(id, rows[0]);
    const b = listFacts(id, rows[1]);
    if (a.excused !== b.excused) return ['excused'];
    return Object.keys({ ...a, ...b }).filter((field) => !isDeepStrictEqual(a[field], b[field]));
  };
}

/**
 * Returns whether `class grade` might apply or ask about a cell that no parser uses. Its own rules
 * need the submissions, which are slow to read and may be gone. Any remark could lift a penalty,
 * but the scores that get filled in every week can't.
 */
function couldAffectGrade(
  label: string,
  text: string,
  answers: Answers,
  isPenalized: boolean,
): boolean {
  if (isBlankValue(text)) return false;
  const [answer] = answers.listForValue(label, text);
  if (answer && answer.meaning !== 'ignore') return true;
  if (mentions(label, 'extension', 'allowance')) return isPenalized;
  if (answer) return false;
  const isNumber = !Number.isNaN(parseNumber(text.replace(/ ?%$/, '')));
  // A digit in the header, as in "HW1", marks a score.
  if (isNumber && /\d/.test(label)) return false;
  if (mentions(`${label} ${text}`, 'excused', 'submitted', 'late', 'team', 'group')) return true;
  if (isNumber) return isPenalized && Boolean(findDurationUnit(label));
  return isPenalized || mentions(text, 'void') || findDate(text)?.timeMs != null;
}
