import { hashContainer } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { normalizeActions } from './actions.ts';
import { buildArguments } from './pods.ts';
import { CrashLoopBackOff, computePodActions } from './reference.ts';
import { backOffCases, tables } from './upstream-cases.ts';

const initialBackOffMs = 10_000;

describe('the reference solution passes the upstream Kubernetes tests', () => {
  for (const { file, test, cases } of tables)
    for (const [description, scene, expected] of cases)
      it(`${file.split('/').at(-1)} ${test}: ${description}`, () => {
        const actual = computePodActions(...buildArguments(scene));
        expect(normalizeActions(actual)).toEqual(normalizeActions(expected));
      });

  for (const { origin, runs, waits } of backOffCases)
    it(`${origin[0].split('/').at(-1)} ${origin[1]}: ${origin[2]}`, () => {
      const backOff = new CrashLoopBackOff();
      let now = 0;
      const actual = runs.map((run) => {
        now += run * initialBackOffMs;
        const status = exitedAt(now);
        const wait = backOff.tryStart(pod, app, status, now);
        now += wait;
        if (wait > 0) expect(backOff.tryStart(pod, app, status, now)).toBe(0);
        return wait / initialBackOffMs;
      });
      expect(actual).toEqual(waits);
    });
});

const app = { name: 'app' };
const pod = { metadata: { uid: 'web-uid' }, spec: { containers: [app] } };

function exitedAt(finishedAt: number) {
  const run = {
    id: 'app-1',
    name: 'app',
    state: 'Exited' as const,
    createdAt: 0,
    finishedAt,
    exitCode: 1,
    reason: 'Error',
    specHash: hashContainer(app),
    restartCount: 0,
  };
  return { sandboxes: [], containers: [run] };
}
