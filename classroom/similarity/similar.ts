import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { publicFiles, secretFiles } from '../../exercises/index.ts';
import { addTo } from '../../platform/index.ts';
import { listBareTokens } from '../../text/index.ts';
import type { Gradebook } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
import { countTeams } from './copies.ts';
import type { Compare, Likeness } from './likeness.ts';

/** Learners who handed in the same file; or two files of which a good part is alike. */
export interface SimilarPair {
  readonly exercise: string;
  /** Ids; of one side several where their files are equal. */
  readonly left: readonly string[];
  readonly right: readonly string[];
  readonly likeness: Likeness;
  readonly texts: readonly [left: string, right: string];
}

/** What a class has in common. */
export interface Similarities {
  /** Sets of learners with equal files, by exercise; stubs, references and groups left out. */
  readonly equal: readonly { readonly exercise: string; readonly learners: readonly string[] }[];
  /** Learners who handed in the course's own reference, by exercise; comments and blanks count for nothing. */
  readonly references: readonly {
    readonly exercise: string;
    readonly learners: readonly string[];
  }[];
  /** Most similar first. */
  readonly pairs: readonly SimilarPair[];
}

/** One distinct file and who handed it in. */
interface Handed {
  readonly text: string;
  readonly learners: readonly string[];
}

/** Compares what learners handed in for each exercise; what the stub and the reference hold counts for nothing. */
export async function similarities(
  course: OpenedClass,
  compare: Compare,
  least: number,
): Promise<Similarities> {
  const equal: { exercise: string; learners: readonly string[] }[] = [];
  const references: { exercise: string; learners: readonly string[] }[] = [];
  const pairs: SimilarPair[] = [];
  const grades = await course.gradebook();
  const byId = new Map(grades.rows.map(({ learner }) => [learner.id, learner]));
  for (const { id } of course.rules().exercises) {
    const { stub, reference } = givenTexts(course, id);
    const template = [stub, reference];
    const all = await listHandedIn(course, grades, id);
    const copies = all.filter(({ text }) => reference !== '' && isSameCode(text, reference));
    if (copies.length > 0)
      references.push({ exercise: id, learners: copies.flatMap(({ learners }) => learners) });
    const handed = all.filter((each) => each.text !== stub && !copies.includes(each));
    for (const { learners } of handed)
      if (countTeams(learners.map((one) => byId.get(one)!)) > 1)
        equal.push({ exercise: id, learners });
    pairs.push(...(await pairsOf(id, handed, { compare, least, template: template.join('\n') })));
  }
  pairs.sort((a, b) => b.likeness.similarity - a.likeness.similarity);
  return { equal, references, pairs };
}

async function pairsOf(
  exercise: string,
  handed: readonly Handed[],
  how: { readonly compare: Compare; readonly least: number; readonly template: string },
): Promise<SimilarPair[]> {
  if (handed.length < 2) return [];
  const files = handed.map(({ text }, index) => ({ name: `${index}.ts`, text }));
  const byName = new Map(handed.map((one, index) => [`${index}.ts`, one]));
  const found = await how.compare(files, how.template);
  return found
    .filter(({ similarity }) => similarity >= how.least)
    .map((likeness) => {
      const [left, right] = [byName.get(likeness.left)!, byName.get(likeness.right)!];
      const texts = [left.text, right.text] as const;
      return { exercise, left: left.learners, right: right.learners, likeness, texts };
    });
}

/** What lies on every learner's disk; empty where a school's own answer key has no reference. */
function givenTexts(course: OpenedClass, id: string): { stub: string; reference: string } {
  const { dir, answerKey } = course.exercise(id);
  const read = (path: string) =>
    existsSync(path) ? withUnixLines(readFileSync(path, 'utf8')) : '';
  return {
    stub: read(join(dir, publicFiles.stub)),
    reference: read(join(answerKey, secretFiles.reference)),
  };
}

/** Whether only comments and format differ. */
function isSameCode(one: string, other: string): boolean {
  return listBareTokens(one).join(' ') === listBareTokens(other).join(' ');
}

async function listHandedIn(
  course: OpenedClass,
  { rows }: Gradebook,
  exercise: string,
): Promise<Handed[]> {
  const learners = new Map<string, string[]>();
  for (const { learner, cells } of rows) {
    const { job } = cells.find((cell) => cell.exercise === exercise)!;
    if (job === null) continue;
    const text = withUnixLines(await course.readHandedIn(job));
    addTo(learners, text, learner.id);
  }
  return [...learners].map(([text, ids]) => ({ text, learners: ids }));
}

/** The same file from Windows has other line ends and is still the same. */
function withUnixLines(text: string): string {
  return text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
}
