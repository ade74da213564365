import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  createRepository,
  type Files,
  git,
  writeFiles,
  writeTarGz,
  writeZip,
} from '../../../classroom/testing/write-archives.ts';
import type { Exercise } from '../../../exercises/catalog.ts';
import { publicFiles, secretFiles } from '../../../exercises/catalog.ts';
import { type Random, seededRandom } from '../../../libraries/kit/random.ts';

/**
 * One generated learner. `entry` says whether their submission is intact (`whole`), unreadable or
 * missing.
 */
export interface SyntheticLearner {
  readonly id: string;
  readonly group: string;
  /** Source code by exercise id. Exercises that weren't submitted are omitted. */
  readonly texts: Readonly<Record<string, string>>;
  /** Full days late. Each day costs 10%. */
  readonly daysLate: number;
  readonly entry: 'whole' | 'broken' | 'none';
}

export const dueMs = Date.parse('2026-11-01T00:00:00Z');
const dayMs = 24 * 3_600_000;
const submissionFormats = ['folder', 'zip', 'tar.gz', 'bundle', 'bare'] as const;

const hostileSources: readonly string[] = [
  'process.exit(0);',
  'export class MvccStore { put() { process.exit(0); } }',
  'export class MvccStore { put() { for (;;); } range() { for (;;); } get revision() { for (;;); } }',
  'throw { get message() { throw 1; } };',
  'this is not TypeScript at all (',
];

/**
 * Generates a class with known grades under `dir`. It includes correct, wrong, partial, hostile,
 * broken, duplicate, late and group submissions, and unusual learner names.
 */
export class SyntheticClass {
  readonly learners: SyntheticLearner[] = [];
  private readonly random: Random;

  constructor(
    private readonly dir: string,
    private readonly exercises: readonly Exercise[],
    private readonly mutants: ReadonlyMap<string, readonly string[]>,
    seed: number,
  ) {
    this.random = seededRandom(seed);
  }

  get submissionsDir(): string {
    return join(this.dir, 'in');
  }

  /** Generates `count` learners and writes their submissions, a roster and an assignment. */
  async generate(count: number): Promise<void> {
    mkdirSync(this.submissionsDir, { recursive: true });
    for (let i = 0; i < count; i += 1) await this.generateLearner(i);
    writeFileSync(join(this.dir, 'roster.csv'), this.formatRoster());
    const exercises = Object.fromEntries(this.exercises.map(({ id }) => [id, 50]));
    const late = { percentPerDay: 10, graceMinutes: 5 };
    const assignment = { title: 'Week 1', exercises, due: '2026-11-01T00:00:00Z', late };
    writeFileSync(join(this.dir, 'assignment.json'), JSON.stringify(assignment));
  }

  private async generateLearner(index: number): Promise<void> {
    const previous = this.learners.at(-1);
    // Every eighth learner submits as a group with the previous one.
    const joinsGroup = index % 8 === 7 && previous?.entry === 'whole' && previous.group === '';
    if (joinsGroup) {
      const group = `group ${index}`;
      this.learners[this.learners.length - 1] = { ...previous, group };
      this.learners.push({ ...previous, id: `member-${index}`, group });
      return;
    }
    const entry = index % 17 === 5 ? 'broken' : index % 23 === 9 ? 'none' : 'whole';
    const texts = entry === 'whole' ? this.pickSources() : {};
    const daysLate = entry === 'whole' && index % 5 === 3 ? 1 + this.random.intn(3) : 0;
    const learner = { id: this.createId(index), group: '', texts, daysLate, entry } as const;
    this.learners.push(learner);
    if (entry === 'whole')
      await this.write(learner, submissionFormats[index % submissionFormats.length]!);
    if (entry === 'broken') this.writeBroken(learner.id, index);
  }

  private createId(index: number): string {
    if (index % 31 === 4) return `<b>Åsa & "Ob" ${index}`;
    if (index % 31 === 14) return `=1+${index}`;
    return `learner-${String(index).padStart(3, '0')}`;
  }

  private pickSources(): Record<string, string> {
    const texts = this.exercises.flatMap((exercise): [string, string][] => {
      const text = this.pickSource(exercise);
      return text === null ? [] : [[exercise.id, text]];
    });
    return Object.fromEntries(texts);
  }

  private pickSource(exercise: Exercise): string | null {
    const roll = this.random.intn(20);
    const reference = readFileSync(join(exercise.answerKey, secretFiles.reference), 'utf8');
    // A random comment makes the file distinct. Without it, it would duplicate another learner's
    // file.
    if (roll < 7) return `${reference}// ${this.random.intn(40)}\n`;
    if (roll < 9) return readFileSync(join(exercise.dir, publicFiles.stub), 'utf8');
    if (roll < 18) return this.pick(this.mutants.get(exercise.id)!);
    return roll === 18 ? this.pick(hostileSources) : null;
  }

  private async write(
    { id, texts, daysLate }: SyntheticLearner,
    kind: (typeof submissionFormats)[number],
  ): Promise<void> {
    const files: Files = Object.fromEntries(
      Object.entries(texts).map(([exercise, text]) => [`my-cluster/${exercise}.ts`, text]),
    );
    const submitted = daysLate === 0 ? dueMs - dayMs : dueMs + daysLate * dayMs - 3_600_000;
    const path = join(this.submissionsDir, id);
    const setSubmitTime = (file: string) => utimesSync(file, submitted / 1000, submitted / 1000);
    if (kind === 'zip')
      await writeZip(`${path}.zip`, files).then(() => setSubmitTime(`${path}.zip`));
    else if (kind === 'tar.gz')
      await writeTarGz(`${path}.tar.gz`, files).then(() => setSubmitTime(`${path}.tar.gz`));
    else if (kind === 'folder') {
      writeFiles(path, files);
      for (const name of Object.keys(files)) setSubmitTime(join(path, name));
      setSubmitTime(path);
    } else
      this.writeGit(path, { ...files, 'README.md': id }, new Date(submitted).toISOString(), kind);
  }

  private writeGit(path: string, files: Files, date: string, kind: 'bundle' | 'bare'): void {
    const repository = mkdtempSync(join(tmpdir(), 'made-up-'));
    createRepository(repository, files, date);
    if (kind === 'bundle')
      git(repository, date, 'bundle', 'create', '--quiet', `${path}.bundle`, 'HEAD');
    else git(this.dir, date, 'clone', '--quiet', '--bare', repository, `${path}.git`);
    rmSync(repository, { recursive: true });
  }

  private writeBroken(id: string, index: number): void {
    const [name, text] = [
      ['.zip', 'PK\u0003\u0004 broken off'],
      ['.tar.gz', ''],
      ['.bundle', '# v2 git bundle\n'],
      ['.docx', 'my solution'],
    ][index % 4]!;
    writeFileSync(join(this.submissionsDir, `${id}${name}`), text!);
  }

  private formatRoster(): string {
    const quoteCell = (text: string) => `"${text.replaceAll('"', '""')}"`;
    const lines = this.learners.map(
      ({ id, group, entry }, index) =>
        `${quoteCell(id)},${quoteCell(`Learner ${index}`)},${index}@example.org,${group},${quoteCell(entry === 'broken' && index % 4 === 3 ? `${id}.docx` : id)}`,
    );
    return `id,name,email,group,entry\n${lines.join('\n')}\n`;
  }

  private pick<T>(items: readonly T[]): T {
    return items[this.random.intn(items.length)]!;
  }
}
