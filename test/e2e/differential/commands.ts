import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { openFileStore } from '../../../classroom/store/file-store.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot, type ResultRecord } from '../../../grader/index.ts';
import type { Files } from './layouts.ts';

/** Result records by exercise id. */
export type Records = ReadonlyMap<string, ResultRecord>;

/** What became of a workspace that was handed in. */
export interface ClassResult {
  readonly records: Records;
  /** The output of `hand-in`. */
  readonly receipt: string;
  /** The student's row in the exported gradebook. */
  readonly grade: unknown;
}

export async function createWorkspace(root: string, files: Files): Promise<void> {
  await runCourse('init', root);
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
}

export async function gradeInTerminal(root: string, ids: readonly string[]): Promise<Records> {
  const json = await runCourse('grade', ...ids, '--workspace', root, '--json');
  const { results } = JSON.parse(json) as { results: ResultRecord[] };
  return new Map(results.map((record) => [record.exercise, record]));
}

/** Hands in the workspace and grades it in `folder`. Every exercise is assigned, started or not. */
export async function gradeInClass(root: string, folder: string): Promise<ClassResult> {
  const inbox = join(folder, 'inbox');
  const out = join(folder, 'results');
  const assignment = join(folder, 'assignment.json');
  const exercises = Object.fromEntries(readCatalog(courseRoot).map(({ id }) => [id, 100]));
  mkdirSync(inbox, { recursive: true });
  writeFileSync(assignment, JSON.stringify({ exercises }));
  const archive = ['--from', 'Student 1', '--out', join(inbox, 'student.zip')];
  const assigned = ['--assignment', assignment];
  const receipt = await runCourse('hand-in', '--workspace', root, ...assigned, ...archive);
  await runCourse('class', 'grade', inbox, '--out', out, ...assigned, '--sandbox', 'auto');
  const gradebook = await runCourse('class', 'export', '--out', out, '--format', 'json');
  return { receipt, records: await readRecords(out), grade: JSON.parse(gradebook).learners[0] };
}

async function readRecords(out: string): Promise<Records> {
  const store = openFileStore(out);
  const records = new Map<string, ResultRecord>();
  for (const { exercise, job } of await store.data.works()) {
    if (job) records.set(exercise, (await store.data.getRecord(job))!);
  }
  await store.close();
  return records;
}

/** Returns the command's output. Exit code 1 only means that a solution failed. */
async function runCourse(...args: string[]): Promise<string> {
  const result = await execa(process.execPath, [builtFile('course.js'), ...args], {
    reject: false,
  });
  if (result.failed && result.exitCode !== 1) throw result;
  return result.stdout;
}
