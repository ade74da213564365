import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import type { Assignment } from './assignment.ts';
import { checkSuites } from './check-suites.ts';

it('reports what a custom suite threw while loading', async () => {
  const answerKey = mkdtempSync(join(tmpdir(), 'check-suites-'));
  onTestFinished(() => rmSync(answerKey, { recursive: true }));
  writeFileSync(join(answerKey, 'suite.test.ts'), "throw new Error('no fixtures');");
  const catalog = readCatalog(courseRoot);
  const exercise = { ...catalog[0]!, answerKey };
  const assignment = { exercises: [{ exercise }] } as unknown as Assignment;
  await expect(checkSuites(assignment, catalog)).rejects.toThrow(
    `Your custom suite for ${exercise.id} failed to load: no fixtures (suite.test.ts, line 1)`,
  );
});
