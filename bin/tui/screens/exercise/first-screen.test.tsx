import { expect, it } from 'vitest';
import { inExercise } from '../../fixture/ports.ts';
import { failedRecord, firstStepRecord, longRecord } from '../../fixture/records.ts';
import type { ResultRecord } from '../../ports.ts';
import { renderApp, small, type TestApp } from '../../testing/render-app.tsx';

let app: TestApp;

function showVerdict(record: ResultRecord, size = small): void {
  app = renderApp({ ...inExercise(), untouched: true }, size);
  app.ports.saveAndGrade(record);
}

it('shows the whole of the newest hint, even after the hints are reopened', async () => {
  showVerdict(failedRecord, { columns: 80, rows: 16 });
  for (const keys of [
    ['h', 'h', 'h'],
    ['esc', 'h'],
  ]) {
    app.press(...keys);
    expect(await app.lastFrame()).toMatch(/3\. Nearly there.*rangeEnd;/s);
  }
});

it.each([
  ['one line in a long failure', longRecord, 'marker\n'],
  ['the last of many lines', longRecord, `${'earlier\n'.repeat(50)}marker\n`],
  ['the start of a long line', longRecord, `marker ${'word '.repeat(300)}\n`],
  ['the start of an object', longRecord, `marker [\n${'  { a: 1 },\n'.repeat(50)}]\n`],
  ['a line while no test fails', firstStepRecord, 'marker\n'],
])('shows printed output without scrolling: %s', async (_, record, output) => {
  showVerdict({ ...record, tests: record.tests.map((test) => ({ ...test, output })) });
  expect(await app.lastFrame()).toContain('marker');
});

it('E explains that it needs tmux', async () => {
  showVerdict(failedRecord);
  app.press('E');
  expect(await app.lastFrame()).toContain("isn't running inside tmux. Press e to edit.");
});
