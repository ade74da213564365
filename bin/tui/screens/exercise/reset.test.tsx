import { afterEach, expect, it } from 'vitest';
import { activateLanguage } from '../../../choose-language.ts';
import { inExercise } from '../../fixture/ports.ts';
import { brokenRecord, failedRecord, passedRecord } from '../../fixture/records.ts';
import { fixtureVersions, fixtureWarnings } from '../../fixture/versions.ts';
import { expectGolden } from '../../testing/golden.ts';
import { narrow, renderApp, small, type TestApp } from '../../testing/render-app.tsx';
import { describeReset } from './wording.ts';

let app: TestApp;
afterEach(() => void activateLanguage('en'));

function open(size = small, screenReader = false, env: Record<string, string> = {}): void {
  app = renderApp(inExercise(), size, screenReader, env);
}

function finishReview(result?: readonly string[] | Error): Promise<string> {
  app.ports.finishReview(result);
  return app.lastFrame();
}

function press(...keys: string[]): Promise<string> {
  app.press(...keys);
  return app.lastFrame();
}

const resets = () => app.ports.calls.filter((call) => call.startsWith('reset'));

it.each([
  ['60x20', () => open(narrow)],
  ['80x24', () => open(small)],
  ['ascii', () => open(narrow, false, { COURSE_ASCII: '1' })],
  ['screen-reader', () => open(small, true)],
  [
    'zh-CN',
    () => {
      activateLanguage('zh-CN');
      open(narrow);
    },
  ],
])('renders the saved versions and the warnings: %s', async (name, start) => {
  start();
  const list = await press('v', 'j');
  app.press('enter');
  await finishReview(fixtureWarnings);
  app.ports.runTimers();
  expectGolden(import.meta.dirname, `versions-${name}`, `${list}\n${await app.lastFrame()}`);
});

it('restores a version without asking if there are no warnings', async () => {
  open();
  app.ports.saveAndGrade(brokenRecord);
  expect(await press('v', 'enter')).toContain('Your files already match this version.');
  expect(await press('G', 'enter', 'enter')).toContain('Checking what this would change');
  expect(await finishReview()).toContain('Replaced etcd/mvcc-store.ts. Press u to undo.');
  expect(resets()).toEqual(['reset to abc012b']);
  expect(await app.lastFrame()).not.toContain('Saved versions');
});

it("keeps a reset's message if the restored files pass, but not after a later pass", async () => {
  open();
  app.press('v', 'j', 'enter');
  await finishReview();
  app.ports.saveAndGrade(passedRecord);
  expect(await app.lastFrame()).toContain('Press u to undo.');
  app.ports.saveAndGrade(failedRecord);
  app.ports.saveAndGrade(passedRecord);
  expect(await app.lastFrame()).not.toContain('Press u to undo.');
});

it('explains an empty list, and fills it when a grading finishes', async () => {
  open();
  app.ports.versions = [];
  expect(await press('v')).toContain('This exercise has no saved versions yet.');
  app.ports.versions = fixtureVersions.slice(0, 1);
  app.ports.saveAndGrade(failedRecord);
  expect(await app.lastFrame()).toMatch(/▸ abc0000 .* current/);
});

it('keeps the same version selected when a grading adds one', async () => {
  open();
  app.press('v', 'j', 'j');
  app.ports.versions = [{ ...fixtureVersions[0]!, id: 'fff0000' }, ...fixtureVersions];
  app.ports.saveAndGrade(failedRecord);
  expect(await app.lastFrame()).toMatch(/4 of 301.*fff0000.*▸ abc0002.*line 1 of abc0002/s);
});

it('returns to the same version after a no', async () => {
  open();
  app.press('v', 'j', 'j', 'enter');
  await finishReview(fixtureWarnings);
  expect(await press('n')).toMatch(/▸ abc0002.*Nothing was changed/s);
});

it('asks once before a reset to the stub, whether the yes or the review comes first', async () => {
  open();
  expect(await press('R', 'Z')).toContain('Reset to the stub?');
  expect(await finishReview()).toContain('Reset to the stub?');
  expect(resets()).toEqual([]);
  app.press('y', 'R', 'y', 'y');
  expect(resets()).toEqual(['reset to stub']);
  expect(await finishReview()).toContain('Press u to undo.');
  expect(resets()).toEqual(['reset to stub', 'reset to stub']);
});

it("doesn't reset the file when pasted text contains the reset keys", async () => {
  open();
  await app.lastFrame();
  app.type('Registry');
  await app.lastFrame();
  expect(await finishReview()).toContain('Reset to the stub?');
  expect(resets()).toEqual([]);
});

it('accepts warnings only with a y that was typed after they could be read', async () => {
  open();
  app.press('R', 'y');
  expect(await finishReview(fixtureWarnings)).toContain('Continue anyway?');
  expect(await press('y')).toContain('Read the warnings first');
  app.ports.runTimers();
  app.press('enter');
  expect(resets()).toEqual([]);
  app.press('y');
  expect(resets()).toEqual(['reset to stub']);
});

it("scrolls warnings that don't fit", async () => {
  open({ columns: 60, rows: 16 });
  app.press('R');
  expect(await finishReview([...fixtureWarnings, 'One more.'])).toContain('1 line below');
  expect(await press('G')).toContain('One more.');
});

it('ignores the review of a reset that was canceled, even if another is pending', async () => {
  open();
  app.press('R', 'y', 'esc', 'R', 'y');
  expect(await finishReview()).toContain('Checking');
  app.press('esc', 'esc');
  expect(await finishReview()).not.toContain('Replaced');
  expect(resets()).toEqual([]);
});

it("doesn't reset after the learner has quit", async () => {
  open();
  app.press('R', 'y');
  app.session.close();
  await finishReview();
  expect(resets()).toEqual([]);
});

it('reports a review or a reset that fails', async () => {
  open();
  app.press('R', 'y');
  expect(await finishReview(new Error('The grader crashed.'))).toContain('The grader crashed.');
  expect(resets()).toEqual([]);
  app.ports.workspace.reset = () => {
    throw new Error('The disk is full.');
  };
  app.press('R', 'y');
  expect(await finishReview()).toContain('The disk is full.');
  expect(await press('u')).toContain('Nothing to undo. Press v');
});

it('undoes a reset, and says where the replaced code is', async () => {
  open();
  app.press('R', 'y');
  await finishReview();
  app.press('u', 'u');
  expect(await finishReview()).toContain('Restored etcd/mvcc-store.ts. Press v for the replaced');
  expect(resets()).toEqual(['reset to stub', 'reset to undo']);
  expect(await press('u')).toContain('Nothing to undo');
});

it.each([
  [78, 'Replaced etcd/watch.ts, etcd/helper.ts. Press u to undo.'],
  [50, 'Replaced watch.ts, helper.ts. Press u to undo.'],
  [40, 'Replaced 2 files. Press u to undo.'],
])('names the replaced files in %d columns', (width, text) => {
  expect(describeReset('stub', ['etcd/watch.ts', 'etcd/helper.ts'], width)).toBe(text);
});
