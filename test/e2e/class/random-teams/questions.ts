// The teacher's answers. Each is true, and is given in a way that the command's output offers.
import { expect } from 'vitest';
import type { Exemption } from './exemption.ts';
import {
  type GrantKind,
  type Item,
  isStudent,
  type Picker,
  type Student,
  type Target,
  type Week,
} from './school.ts';
import type { Tally } from './tally.ts';
import { findCountedWork, getExtensionHours } from './true-grades.ts';

/** What the teacher knows and can do, as far as answers need it. */
interface Teacher {
  readonly week: Week;
  readonly exemption: Exemption;
  readonly tally: Tally;
  readonly pick: Picker;
  predicted: ReadonlyMap<Student, number>;
  chooseAttempt(student: Student, number: string): Promise<void>;
  mergeIfMarked(target: Target): Promise<boolean>;
  runOffered(args: string[], kind: GrantKind, target: Target, value?: number): Promise<void>;
}

/** An upload in the question about authors, and the answers that are offered for it. */
interface Dispute {
  readonly label: string;
  readonly item: Item;
  readonly options: readonly Option[];
}

interface Option {
  readonly answer: string;
  readonly students: readonly Student[];
  readonly reason: string;
  readonly totals: ReadonlyMap<Student, number>;
}

/** How the question words each source of authors. */
const reasons: Readonly<Record<string, RegExp>> = {
  saved: /as before/,
  named: /signed|named after|mentioned|submitted together/,
  roster: /as the roster says/,
};

/** Answers one kind of question in an output, and returns the arguments for the next grading. */
export async function answerQuestions(teacher: Teacher, text: string): Promise<string[]> {
  for (const answer of [answerSections, answerGroups, answerOwners, answerAuthors]) {
    const args = answer(teacher, text);
    if (args.length > 0) return args;
  }
  if (!(await chooseAttempt(teacher, text)) && !(await chooseValue(teacher, text)))
    expect.fail("The command asks nothing that the teacher can answer, but doesn't exit with 0.");
  return [];
}

function answerSections({ tally }: Teacher, text: string): string[] {
  if (!text.includes("--answer 'teams=per-section'")) return [];
  tally.count('the answer teams=per-section');
  return ['--answer', 'teams=per-section'];
}

function answerGroups({ week, tally }: Teacher, text: string): string[] {
  const option = `--groups ${week.rules.isIndividual ? 'sections' : 'teams'}`;
  if (!text.includes(option)) return [];
  tally.count(`the answer ${option}`);
  return option.split(' ');
}

function answerAuthors(teacher: Teacher, text: string): string[] {
  const { week, tally, pick, exemption } = teacher;
  const disputes = parseDisputes(week, text);
  for (const { item } of disputes) exemption.answer(item);
  const listTrue = ({ options, item }: Dispute) =>
    options.filter(({ students }) => week.areSame(students, item.owners));
  const forAll = [...text.matchAll(/authors=(\w+) .*, for all/g)]
    .map(([, source]) => source!)
    .find((source) =>
      disputes.every((one) => listTrue(one).some(({ reason }) => reasons[source]!.test(reason))),
    );
  if (forAll && pick([true, false])) {
    tally.count('an answer for all uploads');
    return ['--answer', `authors=${forAll}`];
  }
  return disputes.flatMap((dispute) => {
    const [offered, ...duplicates] = listTrue(dispute);
    expect(duplicates, 'the choices that repeat another').toEqual([]);
    // The course can't offer authors whom neither a roster nor an upload has ever listed.
    const { listed, owners } = dispute.item;
    if (listed.length > 0 && week.areSame(listed, owners))
      expect(offered, `a true choice for "${dispute.label}"`).toBeDefined();
    tally.count(offered ? 'an offered answer' : 'an answer that lists students');
    if (offered && disputes.length === 1) teacher.predicted = offered.totals;
    return ['--answer', `${dispute.label}=${offered?.answer ?? formatOwners(week, dispute.item)}`];
  });
}

function parseDisputes(week: Week, text: string): Dispute[] {
  const blocks = text.matchAll(
    /^ {4}([^\s,][^,\n]*)(,.*)?:\n((?: {6}--answer .*\n| {8}Totals.*\n)+)/gm,
  );
  const optionPattern = /--answer '?[^=]*=(.*?)'? {2}(.*?) \((.*)\)\n(?: +Totals: (.*))?/g;
  return [...blocks]
    .filter(([, label]) => label !== 'To answer for several at once')
    .map(([, label = '', carried = '', lines = '']) => ({
      label,
      item: findItem(week, label, carried),
      options: [...lines.matchAll(optionPattern)].map(
        ([, answer = '', names = '', reason = '', totals = '']) => ({
          answer,
          students: listNamed(week, names),
          reason,
          totals: parseTotals(week, totals),
        }),
      ),
    }));
}

function parseTotals(week: Week, text: string): Map<Student, number> {
  const parts = [...text.matchAll(/([\d.]+) for ([^;]*)/g)];
  return new Map(
    parts.flatMap(([, total, names]) => listNamed(week, names!).map((one) => [one, Number(total)])),
  );
}

/** A file name without a number means the file that has that name now. */
function findItem(week: Week, label: string, carried: string): Item {
  const [, name = '', number] = /^(.*?)(?:#(\d+))?$/.exec(label)!;
  const namesakes = week.received.filter((one) => one.name === name);
  const upload = number ? namesakes[Number(number) - 1] : namesakes.at(-1);
  const values = carried.match(/[\d.]+(?= points|h")/g)?.map(Number) ?? [];
  const item = upload ?? week.teamGrants.findLast(({ value }) => values.includes(value))?.item;
  return item ?? expect.fail(`The teacher can't tell what "${label}" is.`);
}

/** Says whose the entries are that match no one. */
function answerOwners({ week, tally, exemption }: Teacher, text: string): string[] {
  const names = [...text.matchAll(/--answer '?([^'=*]+)=ignore/g)].map(([, name]) => name!);
  return [...new Set(names)].flatMap((name) => {
    const item = findItem(week, name, '');
    tally.count('an answer about an unmatched entry');
    const { source } = item;
    if (isStudent(source) && week.seating.has(source)) return ['--answer', `${name}=${source.id}`];
    exemption.answer(item);
    return ['--answer', `${name}=${formatOwners(week, item)}`];
  });
}

export function formatOwners(week: Week, { owners }: Item): string {
  const students = week.listEnrolled(owners);
  return students.map(({ id }) => id).join() || 'ignore';
}

/** Says which upload is a student's newest, if the class can't tell. */
async function chooseAttempt(teacher: Teacher, text: string): Promise<boolean> {
  const { week } = teacher;
  const [, name, list] = /Which attempt of (.*) counts\? They differ (.*)/.exec(text) ?? [];
  if (!name || !list) return false;
  const student = listNamed(week, name)[0]!;
  const attempts = [...list.matchAll(/(\d+) is "([^"]*)"/g)];
  const newest = findCountedWork(week, student)?.name;
  // A misfiled upload can leave the teacher without a true answer.
  const [, number = ''] =
    attempts.findLast(([, , entry]) => newest && entry!.startsWith(newest)) ?? attempts.at(-1)!;
  await teacher.chooseAttempt(student, number);
  return true;
}

/** Runs one of the commands that are offered for points or extensions in doubt. */
async function chooseValue(teacher: Teacher, text: string): Promise<boolean> {
  const { week, pick, tally } = teacher;
  const [, names, lines] =
    /What counts for ([^?]*)\?.*\n.*\n((?: +npx course .*\n)+)/.exec(text) ?? [];
  if (!names || !lines) return false;
  const asked = listNamed(week, names);
  const commands = [...lines.matchAll(/class (.*) --out/g)].map(([, line]) =>
    line!.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", '')),
  );
  const kind = commands[0]![0] === 'override' ? 'points' : 'extension';
  const getValue = (args: string[]) =>
    Number.parseFloat(args[kind === 'points' ? 3 : 2]!) || undefined;
  const named = week.students.find(({ id }) => id === commands[0]![1])!;
  // Whether points still stand is the teacher's judgment, but an extension was a promise.
  const promised = commands.find((one) => getValue(one) === getExtensionHours(week, named));
  const args = (kind === 'extension' && promised) || pick(commands);
  const work = kind === 'points' ? findCountedWork(week, named) : undefined;
  const team =
    work && week.areSame(work.owners, asked) ? work : { owners: asked, source: named, listed: [] };
  const target = { named, item: args.includes('--team') ? team : undefined };
  if (kind === 'points' && (await teacher.mergeIfMarked(target))) return true;
  tally.count(`an answer about ${kind}`);
  await teacher.runOffered(args, kind, target, getValue(args));
  return true;
}

function listNamed({ students }: Week, text: string): Student[] {
  return students.filter(({ name }) => text.includes(name));
}
