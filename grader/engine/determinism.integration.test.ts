import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { publicFiles, readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../course-root.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { Grader } from './grader.ts';
import { applyMutant, readKillableMutants, readReferenceSource } from './testing/exercises.ts';

// Only a few copies by default. For the full check, set PLANTED_COPIES=200 REPEATED_GRADINGS=100.
const copies = Number(process.env.PLANTED_COPIES ?? 2);
const repeats = Number(process.env.REPEATED_GRADINGS ?? 4);
const mutants = 5;
const concurrency = 2;
const timeout = 60_000 + (copies * 7 + repeats) * 10_000;

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'etcd/mvcc-store')!;
const folder = mkdtempSync(join(tmpdir(), 'course-planted-'));
const graders = Array.from({ length: concurrency }, () => Grader.open());

afterAll(async () => {
  await Promise.all(graders.map((grader) => grader.close()));
  rmSync(folder, { recursive: true });
});

/** Creates a workspace that contains one solution. */
function createWorkspace(name: string, text: string): string {
  const root = join(folder, name);
  const path = join(root, exercise.file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return root;
}

/** Serializes the parts of a record that must be identical whenever the same solution is graded. */
function serializeVerdict({ durationMs: _, ...verdict }: ResultRecord): string {
  return JSON.stringify(verdict);
}

/** Grades the workspaces on all graders in parallel, and returns the records in order. */
async function gradeAll(roots: readonly string[]): Promise<ResultRecord[]> {
  const records: ResultRecord[] = [];
  let next = 0;
  await Promise.all(
    graders.map(async (grader) => {
      while (next < roots.length) {
        const i = next++;
        records[i] = await grader.grade({ exercise, root: roots[i]! });
      }
    }),
  );
  return records;
}

async function readSolutions(): Promise<Map<string, string>> {
  const stub = readFileSync(join(exercise.dir, publicFiles.stub), 'utf8');
  const texts = new Map([
    ['reference', readReferenceSource(exercise)],
    ['stub', stub],
  ]);
  const killableMutants = await readKillableMutants(exercise);
  for (const mutant of killableMutants.slice(0, mutants))
    texts.set(mutant.name, applyMutant(exercise, mutant));
  return texts;
}

describe('grading many submissions', () => {
  it(`returns the known verdicts for ${copies} copies each of the reference, the stub and ${mutants} mutants`, {
    timeout,
  }, async () => {
    const texts = await readSolutions();
    const roots = new Map(Array.from(texts, ([name, text]) => [name, createWorkspace(name, text)]));
    const names = Array.from({ length: copies }, () => [...texts.keys()]).flat();
    const records = await gradeAll(names.map((name) => roots.get(name)!));
    const verdictsByName = new Map<string, Set<string>>();
    for (const [i, record] of records.entries()) {
      const name = names[i]!;
      verdictsByName.set(
        name,
        (verdictsByName.get(name) ?? new Set()).add(serializeVerdict(record)),
      );
      expect(record.status, name).toBe(name === 'reference' ? 'passed' : 'failed');
      if (name === 'stub') expect(record.points, name).toBe(0);
    }
    expect(verdictsByName.size).toBe(2 + mutants);
    for (const [name, verdicts] of verdictsByName)
      expect(verdicts.size, `verdicts of ${name}`).toBe(1);
  });

  it(`returns ${repeats} identical verdicts for one solution while every core is busy`, {
    timeout,
  }, async () => {
    const spin = () => spawn(process.execPath, ['-e', 'for (;;);'], { stdio: 'ignore' });
    const busy = Array.from({ length: availableParallelism() }, spin);
    try {
      const root = createWorkspace('repeated', readReferenceSource(exercise));
      const records = await gradeAll(Array(repeats).fill(root));
      expect(new Set(records.map(serializeVerdict)).size).toBe(1);
      expect(records[0]!.status).toBe('passed');
    } finally {
      for (const child of busy) child.kill('SIGKILL');
    }
  });
});

it('gives a file that calls Math.random the same verdict every time', async () => {
  const text = `${readReferenceSource(exercise)}\nthrow new Error(\`drew \${Math.random()}\`);\n`;
  const root = createWorkspace('random', text);
  const verdicts = (await gradeAll([root, root, root])).map(serializeVerdict);
  expect(verdicts[0]).toMatch(/drew 0\.\d/);
  expect(new Set(verdicts).size).toBe(1);
});
