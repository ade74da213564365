import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { readGoals } from '../../cluster/index.ts';
import { firstOutageId } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { createTempDir } from '../../learner/testing/temporary-course.ts';
import { suggestFirstOutage } from './on-call.ts';

afterEach(() => vi.unstubAllEnvs());

it('the first outage exists and needs no tool but kubectl', () => {
  const goal = readGoals(courseRoot).find(({ name }) => name === firstOutageId);
  expect(goal?.kind).toBe('outage');
  expect(goal?.needs ?? []).toEqual([]);
});

it('says how to install kubectl only if it is missing', () => {
  const folder = createTempDir();
  vi.stubEnv('PATH', folder);
  expect(suggestFirstOutage().at(-1)).toContain("kubectl isn't installed");
  writeFileSync(join(folder, 'kubectl'), '', { mode: 0o755 });
  expect(suggestFirstOutage()).toEqual([expect.stringContaining(`cluster goal ${firstOutageId}`)]);
});
