// A learner's way through the site by keyboard, from an empty profile, and on to the installed course.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';
import { unpack, type Visitor } from './visitor.ts';

const root = join(import.meta.dirname, '../../..');
const scratch = mkdtempSync(join(tmpdir(), 'course-site-'));
const answer =
  'return nodes.filter(n => n.ready).sort((a, b) => a.pods - b.pods)[0]?.name ?? null; //';
const passed = /100 of 100|✓ .*passed/i;
const runNode = (cwd: string, ...words: string[]) =>
  execFileSync(process.execPath, words, { cwd, encoding: 'utf8' });

afterAll(() => rmSync(scratch, { recursive: true, force: true }));

describeInBrowsers((stage) => {
  const visit = (path: string) => stage.visit(path, 'workbench.html');

  /** Gives the folder of the unpacked workspace. */
  async function download(visitor: Visitor): Promise<string> {
    const zip = join(stage.folder, 'my-cluster.zip');
    await visitor.pressDownload();
    await expect.poll(() => existsSync(zip) && statSync(zip).size > 0).toBe(true);
    const target = mkdtempSync(join(scratch, 'unpacked-'));
    unpack(zip, target);
    rmSync(zip);
    return join(target, 'my-cluster');
  }

  it('a pass outlives a reload and a second tab, and is there in the installed course', async () => {
    const first = await visit('course');
    await first.openWarmUp();
    console.info(
      `${stage.name} loaded ${stage.host.gzipBytes} bytes (gzip) before the first verdict`,
    );
    expect(stage.host.gzipBytes).toBeLessThan(2_500_000);
    await first.writeBeforeReturn(answer);
    await first.waitFor(passed);
    await first.reload();
    await first.waitFor('? keys');

    const second = await visit('course');
    await second.waitFor('open in another tab');
    await second.waitFor('read the lessons');
    await second.tab.read("void (location.hash = 'etcd/watch')");
    await expect.poll(() => first.tab.read('location.hash')).toBe('#etcd/watch');
    await first.leave();
    await second.waitFor('? keys');
    expect(await second.readText()).not.toContain('another tab');

    const workspace = await download(second);
    const steps = runNode(join(workspace, '..'), join(root, 'dist/course.js'), 'launch');
    expect(steps).toContain('✓ Schedule your first Pod');
    const grading = runNode(workspace, join(root, 'dist/course.js'), 'grade', 'start/warm-up');
    expect(grading).toMatch(passed);
    expect(runNode(workspace, '.course/run.mjs', 'list')).toContain('start/warm-up');
    expect(existsSync(join(workspace, '.course/types/index.d.ts'))).toBe(true);
  });

  it('the editor saves by itself, marks a failure, and follows a reset and its undo', async () => {
    const visitor = await visit('editor');
    const { tab } = visitor;
    const waitForText = (part: string) =>
      expect.poll(
        () =>
          tab.read(
            `[...document.querySelectorAll('${part}')].map((each) => each.textContent).join('')`,
          ),
        {
          timeout: 60_000,
        },
      );
    await visitor.openWarmUp();
    await tab.press('F2');
    await tab.press('End', 'Control');
    for (const key of ['ArrowUp', 'ArrowUp', 'Home', ...'null.x;']) await tab.press(key);
    await waitForText('.cm-lintRange-error').toContain('null.x;');
    for (const key of ['F2', 'R', 'y']) await tab.press(key);
    await waitForText('.cm-content').not.toContain('null.x;');
    await tab.press('u');
    await waitForText('.cm-lintRange-error').toContain('null.x;');
    // The type error completes the verdict, and would take the last line.
    await visitor.waitFor('Type error on line');
    await tab.press('D');
    await visitor.waitFor('This key needs the installed course');
  });

  it('no screen of the warm-up offers what the page lacks', async () => {
    const visitor = await visit('texts');
    const lacking = /\/my-cluster|npx|use any editor|K cluster|real Pods/;
    const expectTrue = async (text: string | RegExp) => {
      await visitor.waitFor(text);
      expect(await visitor.readText()).not.toMatch(lacking);
    };
    await visitor.openWarmUp();
    await expectTrue('6 Pods, overloaded');
    await visitor.tab.press('Tab');
    await expectTrue('Press e to edit and Esc to come back');
    await visitor.writeBeforeReturn(answer);
    await expectTrue('Your function works');
  });

  it('a save after a pause leaves the brief in front, and is no attempt without news', async () => {
    const visitor = await visit('pause');
    const { tab } = visitor;
    await visitor.openWarmUp();
    await tab.press('Tab');
    await visitor.waitFor('[Brief]');
    await visitor.typeBeforeReturn('null.x;');
    await visitor.waitFor(/\[Brief\].* 0 of 100/);
    for (const key of ['F2', 'Tab']) await tab.press(key);
    await visitor.waitFor(/│ +null\.x;/);
    await visitor.typeBeforeReturn('null.y;');
    await visitor.waitFor(/attempt 1 .*│ +null\.y;/s);
    await tab.press('s', 'Control');
    await visitor.waitFor('attempt 2 ');
  });

  it('another site on the host has its own workspace and its own lock', async () => {
    const one = await visit('one');
    await one.openWarmUp();
    await one.writeBeforeReturn(answer);
    await one.waitFor(passed);
    await (await visit('one-more')).openWarmUp();
  });

  it('an endless loop loses nothing, even if the page is left while it runs', nightly, async () => {
    const visitor = await visit('endless');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn('for (;;);');
    await visitor.reload();
    await visitor.waitFor('✗ 0 of 100');
    expect(readWarmUp(await download(visitor))).toContain('for (;;);');
  });

  it('after a crash, the last key is there, and the file waits until it is saved', async () => {
    const visitor = await visit('crash');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn('null.x;');
    await visitor.waitFor(/│ +null\.x;/);
    // As in a crash, the page stores nothing more and cannot tidy up.
    const methods = ['IDBObjectStore.prototype.put', 'Storage.prototype.removeItem'];
    for (const method of methods) await visitor.tab.read(`void (${refuse(method, 'Error')})`);
    await visitor.tab.press('=');
    for (const _ of ['the crash', 'a reload']) {
      await visitor.reload();
      await visitor.waitFor('The page crashed');
      await visitor.waitFor('null.x;=');
      expect(await visitor.readText()).not.toContain('no tests ran');
    }
    await visitor.writeBeforeReturn('null.y;//');
    await visitor.waitFor(/│ +null\.y;/);
    await visitor.reload();
    const isGraded = () => visitor.tab.read("!!document.querySelector('.cm-lintRange-error')");
    await expect.poll(isGraded, { timeout: 90_000 }).toBe(true);
  });

  it('a newer site adds its stub to the edits', nightly, async () => {
    const visitor = await visit('newer');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn(answer);
    await visitor.waitFor(passed);
    stage.host.edit = (content) => `${content}`.replace('for a new Pod and returns', 'and returns');
    await visitor.reload();
    await visitor.waitFor('A newer stub was merged');
    const text = readWarmUp(await download(visitor));
    expect(text).toContain('Picks the node and returns');
    expect(text).toContain(answer);
  });

  it('a full storage is told, and gets all when it has room again', nightly, async () => {
    const visitor = await visit('full');
    await visitor.openWarmUp();
    await visitor.tab.read(`void (${refuse('IDBObjectStore.prototype.put', 'UnknownError')})`);
    await visitor.writeBeforeReturn(answer);
    await visitor.waitFor(passed);
    await visitor.waitFor('is probably full');
    await visitor.tab.read('void (IDBObjectStore.prototype.put = window.refused)');
    await visitor.writeBeforeReturn(' ');
    await expect.poll(() => visitor.readText()).not.toContain('is probably full');
    await visitor.reload();
    await visitor.waitFor('? keys');
    expect(readWarmUp(await download(visitor))).toContain(answer);
  });

  it('without a storage, the course works and the download has the work', nightly, async () => {
    const script = `<script>${refuse('IDBFactory.prototype.open', 'SecurityError')}</script>`;
    stage.host.edit = (content) => `${content}`.replace(/^<!doctype html>/i, `$&${script}`);
    const visitor = await visit('forbidden');
    await visitor.waitFor('blocks storage for this page');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn(answer);
    await visitor.waitFor(passed);
    expect(readWarmUp(await download(visitor))).toContain(answer);
  });

  it('a request to another host would be noticed', nightly, async () => {
    const { tab } = await visit('stray');
    // Another name of the test's own server.
    await tab.read(`fetch('http://localhost:${stage.host.port}/stray/').then(() => 0, () => 0)`);
    await expect.poll(() => stage.host.strays.splice(0).join()).toContain('localhost');
  });
});

function readWarmUp(workspace: string): string {
  return readFileSync(join(workspace, 'start/warm-up.ts'), 'utf8');
}

/** An expression that makes a method of the browser throw, and keeps the real one. */
function refuse(method: string, error: string): string {
  return `window.refused = ${method}, ${method} = () => { throw new DOMException('', '${error}'); }`;
}
