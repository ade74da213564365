// Rewrites the reference solutions in other styles and layouts, and checks that each file means the
// same under plain vitest, in the terminal, in a class, in a browser and in the cluster.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type Assertion,
  afterAll,
  beforeAll,
  describe,
  expect,
  inject,
  it,
  onTestFailed,
} from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { runPlainVitest } from '../../../grader/engine/testing/plain-vitest.ts';
import { courseRoot, type ResultRecord } from '../../../grader/index.ts';
import { LiveWorkspace } from '../../support/live-workspace.ts';
import { nightly } from '../../support/nightly.ts';
import { listSeeds } from '../../support/seeds.ts';
import { findBrowserBinary } from '../site/browsers/browser.ts';
import { chromium } from '../site/browsers/chromium.ts';
import { openProbe, type Probe } from '../site/probe.ts';
import { createWorkspace, gradeInClass, gradeInTerminal, type Records } from './commands.ts';
import { layouts } from './layouts.ts';
import { formats, limitations, mistakes, styles, topLevelOutput } from './styles.ts';
import { createVariants, type Variant } from './variants.ts';
import { listCalledFiles, runDeployment } from './workload.ts';

const catalog = readCatalog(courseRoot);
/** The sample has the core exercises and these, whose suites are quick. */
const sampleIds = [
  'addons/helm-values',
  'addons/ingress-router',
  'apiserver/rbac-authorizer',
  'apiserver/request-info',
  'scheduler/node-affinity',
  'scheduler/pod-affinity-and-spread',
  'scheduler/taints-tolerations',
];
const sample = catalog.filter(({ id, heart }) => heart || sampleIds.includes(id));
const notInBrowser = 'apiserver/authentication';
const notInCluster = 'start/warm-up';

const runs = [
  { title: 'the sample', exercises: sample, seed: 1, tier: {} },
  ...listSeeds('STYLE_SEEDS', '1-2').map((seed) => ({
    title: 'all exercises',
    exercises: catalog,
    seed,
    tier: nightly,
  })),
];
const scratch = mkdtempSync(join(tmpdir(), 'course-differential-'));
const browserBinary = findBrowserBinary(chromium);
let browser: Probe;

beforeAll(async () => {
  if (!browserBinary) return;
  browser = await openProbe(inject('site'), chromium, browserBinary);
});

afterAll(async () => {
  await browser?.close();
  rmSync(scratch, { recursive: true, force: true });
});

for (const { title, exercises, seed, tier } of runs)
  describe(`${title} with seed ${seed}`, tier, () => {
    let workspace: LiveWorkspace;
    let variants: Variant[];
    let terminal: Records;

    const getRecord = ({ exercise }: Variant) => terminal.get(exercise.id)!;

    beforeAll(async () => {
      workspace = new LiveWorkspace();
      variants = await createVariants(exercises, seed);
      await createWorkspace(
        workspace.root,
        Object.assign({}, ...variants.map(({ files }) => files)),
      );
      terminal = await gradeInTerminal(
        workspace.root,
        exercises.map(({ id }) => id),
      );
    });

    afterAll(async () => {
      if (!process.env.KEEP_WORKSPACE) return workspace.remove();
      await workspace.down();
      console.log(`The workspace is in ${workspace.root}.`);
    });

    if (exercises === sample)
      it('uses every rewrite', () => {
        const used = variants.flatMap(({ rewrites }) => rewrites);
        const names = Object.keys({
          ...styles,
          ...layouts,
          ...formats,
          ...mistakes,
          ...limitations,
        });
        expect(names.filter((name) => !used.includes(name))).toEqual([]);
      });

    it('the terminal passes the correct variants, and only those', () => {
      for (const variant of variants) {
        const { problem, tests } = getRecord(variant);
        const failure = problem ?? tests.find(({ status }) => status !== 'passed');
        if (isRejectedEverywhere(variant)) expectRejection(variant, getRecord(variant));
        else if (variant.isCorrect) expectOf(variant, failure).toBeUndefined();
        // A rewrite that broke the syntax would fail everywhere too, and prove nothing.
        else if (problem) expectOf(variant, problem.message).toMatch(/^(Reference|Type)Error/);
        else expectOf(variant, failure).toBeDefined();
      }
    });

    it('the terminal reports top-level output once', () => {
      for (const variant of variants) {
        if (variant.rewrites.includes('top-level logging') && !getRecord(variant).problem)
          expectOf(variant, summarize(getRecord(variant))).toMatchObject({ timesLogged: 1 });
      }
    });

    it('plain vitest agrees with the terminal', async () => {
      // Plain vitest can't stop a mutant that loops forever.
      const finite = variants.filter((each) => getRecord(each).status !== 'timed-out');
      const seeds = Object.fromEntries(
        finite.map((each) => [each.exercise.id, getRecord(each).seed]),
      );
      const verdicts = await runPlainVitest(workspace.root, Object.keys(seeds), seeds);
      for (const variant of finite) {
        const { tests } = getRecord(variant);
        const expected = isRejectedEverywhere(variant)
          ? tests.map(({ id }) => id)
          : listPassed(tests);
        const actual = Object.entries(verdicts.get(variant.exercise.id)!);
        expectOf(
          variant,
          actual.flatMap(([id, passed]) => (passed ? id : [])),
        ).toEqual(expected);
      }
    });

    it('hand-in and the class agree with the terminal', async () => {
      const folder = mkdtempSync(join(scratch, 'class-'));
      const { records, receipt, grade } = await gradeInClass(workspace.root, folder);
      for (const variant of variants) {
        const record = records.get(variant.exercise.id);
        expectOf(variant, record && summarize(record)).toEqual(summarize(getRecord(variant)));
      }
      const total = variants.reduce((sum, each) => sum + getRecord(each).points, 0);
      expect(Number(/You have (\S+) of/.exec(receipt)?.[1]), receipt).toBeCloseTo(total);
      expect(grade).toMatchObject({ problem: null, total: expect.closeTo(total) });
    });

    it.runIf(browserBinary)('the browser agrees with the terminal', async () => {
      for (const variant of variants.filter(({ exercise }) => exercise.id !== notInBrowser)) {
        const record = (await browser.call(
          'grade',
          variant.exercise.id,
          variant.files,
        )) as ResultRecord;
        if (variant.limitation) expectRejection(variant, record);
        else expectOf(variant, summarize(record)).toEqual(summarize(getRecord(variant)));
      }
    });

    it('the cluster runs a Deployment with the passing variants', async () => {
      const passing = variants.filter(
        (each) => getRecord(each).status === 'passed' && each.exercise.id !== notInCluster,
      );
      onTestFailed(() => console.error(passing.map(describeVariant).join('\n')));
      await workspace.up(passing.map(({ exercise }) => exercise.id));
      await runDeployment(workspace);
      const called = await listCalledFiles(workspace);
      for (const variant of passing.filter(({ exercise }) => exercise.heart))
        expectOf(variant, called).toContain(variant.exercise.id);
    });
  });

function describeVariant({ exercise, rewrites }: Variant): string {
  return `${exercise.id} with ${rewrites.join(', ')}`;
}

/** The assertion is soft, so that one run reports every disagreement. */
function expectOf(variant: Variant, actual: unknown): Assertion {
  return expect.soft(actual, describeVariant(variant));
}

function isRejectedEverywhere({ limitation }: Variant): boolean {
  return limitation?.rejected === 'everywhere';
}

function expectRejection(variant: Variant, { problem }: ResultRecord): void {
  const line = problem?.at && variant.files[problem.at.file]?.split('\n')[problem.at.line - 1];
  expectOf(variant, { line, message: problem?.message }).toEqual({
    line: expect.stringContaining(variant.limitation!.line),
    message: expect.stringMatching(variant.limitation!.advice),
  });
}

function listPassed(tests: ResultRecord['tests']): string[] {
  return tests.filter(({ status }) => status === 'passed').map(({ id }) => id);
}

function summarize(record: ResultRecord): object {
  const { status, points, problem } = record;
  const timesLogged = JSON.stringify(record).split(topLevelOutput).length - 1;
  return {
    status,
    points,
    problem: problem?.message,
    timesLogged,
    passed: listPassed(record.tests),
  };
}
