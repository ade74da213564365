// Only the broken rule and the hint are recorded, because the requests between them depend on timing.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import type { Play } from '../../../cluster/goals/concierge/faults.ts';
import { runTrials } from '../../../cluster/goals/concierge/run-trials.ts';
import { trials } from '../../../cluster/goals/concierge/trials.ts';
import { getThrowawayCluster } from '../../../cluster/index.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { nightly, nightlyUnless } from '../../support/nightly.ts';
import { writeController } from './project.ts';
import { variants } from './variants.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-variants-'));
const workspace = join(folder, 'my-cluster');
const throwaway = await getThrowawayCluster(workspace);
const sample = [
  'goes-on-when-the-key-is-gone',
  'owns-the-copy-across-namespaces',
  'removes-every-finalizer',
  'deletes-its-original-and-waits',
  'polls',
  'leaks-watches',
];

beforeAll(() => {
  course(folder, ['init']);
  expect(course(workspace, ['cluster', 'goal', 'concierge', '--no-wait']).code).toBe(0);
});
afterAll(async () => {
  await throwaway.remove();
  rmSync(folder, { recursive: true, force: true });
});

function judgeVariant(name: string, firstPlay?: Play) {
  const { trial, edits } = variants.find((variant) => variant.name === name)!;
  const dir = writeController(createTempDir('course-variant-'), edits);
  return runTrials(
    trials.filter(({ id }) => id === trial),
    { kubeconfig: throwaway.kubeconfig, dir, signal: new AbortController().signal, firstPlay },
  );
}

it('begins a sweep with the play that failed last time', nightly, async () => {
  const name = 'takes-a-failed-list-for-an-empty-one';
  // The controller has been edited since this play failed, and no longer sends its request.
  const outdated: Play = { step: 'move', point: 'request 0.0 GET secrets bob/*' };
  const first = await judgeVariant(name, outdated);
  expect(first.failure?.text).toMatch(/deletes the Key door-\d\d\./);

  const second = await judgeVariant(name, first.failure?.play);
  expect(second.failure?.text).toContain('deletes the Key door-1.');
});

it('has a variant for every trial', () => {
  expect(new Set(variants.map(({ trial }) => trial))).toEqual(new Set(trials.map(({ id }) => id)));
});

for (const { name, trial } of variants)
  it(
    `${trial} judges a controller that ${name}`,
    nightlyUnless(sample.includes(name)),
    async () => {
      // On a slow computer, these would count as stuck before they had sent enough requests.
      if (['leaks-watches', 'spins'].includes(name)) {
        vi.useFakeTimers({ toFake: ['performance'] });
        onTestFinished(() => void vi.useRealTimers());
      }
      const { results, failure } = await judgeVariant(name);
      if (process.env.COURSE_SHOW_PLAYS) console.info(failure?.text);
      const lines = failure?.text.split('\n') ?? [results[0]!.outcome];
      const stable = lines.filter(
        (line, index) => index === 0 || /^Hint|^`LIST .* 403`$/.test(line),
      );
      const path = join(import.meta.dirname, 'feedback', `${name}.txt`);
      if (process.env.RECORD === '1') {
        mkdirSync(join(path, '..'), { recursive: true });
        writeFileSync(path, `${stable.join('\n')}\n`);
      }
      expect(`${stable.join('\n')}\n`, failure?.text).toBe(readFileSync(path, 'utf8'));
    },
  );
