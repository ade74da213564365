// Follows a learner through the site by keyboard, from an empty browser profile to the installed
// course.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';
import { unpack, type Visitor, warmUpSolution } from './visitor.ts';

const root = join(import.meta.dirname, '../../..');
const scratch = mkdtempSync(join(tmpdir(), 'course-site-'));
const passedPattern = /100 of 100|✓ .*passed/i;
const runNode = (cwd: string, ...args: string[]) =>
  execFileSync(process.execPath, args, { cwd, encoding: 'utf8' });

afterAll(() => rmSync(scratch, { recursive: true, force: true }));

describeInBrowsers((context) => {
  const visit = (path: string) => context.visit(path, 'workbench.html');

  /** Downloads and unpacks the workspace, and returns its directory. */
  async function download(visitor: Visitor): Promise<string> {
    const zip = join(context.folder, 'my-cluster.zip');
    await visitor.clickDownload();
    await expect.poll(() => existsSync(zip) && statSync(zip).size > 0).toBe(true);
    const target = mkdtempSync(join(scratch, 'unpacked-'));
    unpack(zip, target);
    rmSync(zip);
    return join(target, 'my-cluster');
  }

  it('a pass survives a reload and a second tab, and carries over to the installed course', async () => {
    const first = await visit('course');
    await first.openWarmUp();
    console.info(
      `${context.name} loaded ${context.host.gzipBytes} bytes (gzip) before the first verdict`,
    );
    expect(context.host.gzipBytes).toBeLessThan(1_400_000);
    expect([...context.host.loaded.keys()].join()).not.toContain('/messages/');
    await first.writeBeforeReturn(warmUpSolution);
    await first.waitFor(passedPattern);
    await first.reload();
    await first.waitFor('Run tests');

    const second = await visit('course');
    await second.waitFor('open in another tab');
    await second.waitFor('read the lessons');
    await second.tab.evaluate("void (location.hash = 'etcd/watch')");
    await expect.poll(() => first.tab.evaluate('location.hash')).toBe('#etcd/watch');
    await first.close();
    await second.waitFor('Run tests');
    expect(await second.readText()).not.toContain('another tab');

    const workspace = await download(second);
    const useKit = "import { hex } from 'course/kit'; console.log(hex(Buffer.from('k8s')));";
    expect(runNode(workspace, '--input-type=module', '-e', useKit)).toContain('6b3873');
    writeFileSync(join(workspace, 'start/warm-up.ts'), '// An accident');
    runNode(workspace, join(root, 'dist/course.js'), 'reset', 'start/warm-up', '--to', 'passing');
    const steps = runNode(join(workspace, '..'), join(root, 'dist/course.js'), 'launch');
    expect(steps).toContain('✓ Schedule your first Pod');
    const grading = runNode(workspace, join(root, 'dist/course.js'), 'grade', 'start/warm-up');
    expect(grading).toMatch(passedPattern);
    expect(runNode(workspace, '.course/run.mjs', 'list')).toContain('start/warm-up');
    expect(existsSync(join(workspace, '.course/types/index.d.ts'))).toBe(true);
  });

  it('the editor marks a failure, and reflects a reset and its undo', async () => {
    const visitor = await visit('editor');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn('null.x;');
    await visitor.expectText('.cm-lintRange-error').toContain('null.x;');
    await visitor.click('.tools button', 'Reset');
    await visitor.click('dialog button', 'Reset to the stub');
    await visitor.expectText('#headline').toBe('Not started');
    await visitor.expectText('.cm-content').not.toContain('null.x;');
    await visitor.click('.tools button', 'Reset');
    await visitor.click('dialog button', 'Undo the last reset');
    await visitor.expectText('.cm-lintRange-error').toContain('null.x;');
  });

  it('a late undo asks before it replaces a passing file', async () => {
    const visitor = await visit('warning');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn('throw new Error("draft");');
    await visitor.expectText('#headline').not.toBe('Not started');
    await visitor.click('.tools button', 'Reset');
    await visitor.click('dialog button', 'Reset to the stub');
    await visitor.expectText('#headline').toBe('Not started');
    await visitor.writeBeforeReturn(warmUpSolution);
    await visitor.waitFor(passedPattern);
    const askToUndo = async () => {
      await visitor.click('.tools button', 'Reset');
      await visitor.click('dialog button', 'Undo the last reset');
      await visitor.expectText('#dialog [role=alert]').toMatch(/from 100 of 100.*saved first/s);
    };
    await askToUndo();
    await visitor.expectText('#dialog :focus').toBe('Cancel');
    await visitor.click('#dialog button', 'Cancel');
    await visitor.expectText('#headline').toMatch(/Passed/);
    await askToUndo();
    await visitor.click('#dialog button', 'Undo the last reset');
    await visitor.expectText('#headline').not.toMatch(/Passed/);
  });

  it.each([
    ['', 'Reset', 'Restore the last passing version', 'Undo the last reset'],
    ['zh-CN/', '重置', '恢复最近通过的版本', '撤销上一次重置'],
  ])(
    'restores the last passing version, and keeps the text that it replaces: /%s',
    async (language, reset, restore, undo) => {
      const address = `${language}workbench.html#start/warm-up`;
      const visitor = await context.visit(`restore${language.length}`, address);
      const { tab } = visitor;
      const openDialog = () => visitor.click('.tools button', reset);
      await visitor.expectText('.cm-content').toContain('chooseNode');
      await visitor.writeBeforeReturn(warmUpSolution);
      await visitor.expectText('#headline').toMatch(/100.+100/);
      await openDialog();
      await visitor.expectText('#dialog[open] .actions').toMatch(/\S/);
      await visitor.expectText('#dialog .actions').not.toContain(restore);
      await tab.press('Escape');

      await visitor.paste('// Rewritten, and not saved yet');
      await openDialog();
      await visitor.expectText('#dialog[open] .actions').toContain(restore);
      expect(await visitor.listA11yViolations()).toEqual([]);
      for (const key of ['Tab', 'Tab']) await tab.press(key);
      await visitor.expectText('#dialog :focus').toBe(restore);
      await tab.press('Enter');
      await visitor.expectText('.cm-content').toContain('chooseNode');
      await visitor.expectText('#headline').toMatch(/100.+100/);
      await visitor.expectText('.tools :focus').toBe(reset);

      await visitor.reload();
      await visitor.expectText('#headline').toMatch(/100.+100/);
      await openDialog();
      await visitor.click('#dialog button', undo);
      await visitor.click('#dialog [name=accept]');
      await visitor.expectText('.cm-content').toBe('// Rewritten, and not saved yet');
    },
  );

  it('unfinished typing is neither shown as a failure nor counted as an attempt', async () => {
    const visitor = await visit('pause');
    await visitor.openWarmUp();
    await visitor.typeBeforeReturn('nodes.fil ');
    await visitor.expectText('#headline').toMatch(/^Work in progress/);
    await visitor.expectText('.failure, .cm-lintRange-error').toBe('');
    await visitor.expectText('.stale-note').toContain('an earlier version of your code');
    await visitor.click('#run');
    await visitor.expectText('#headline').toMatch(/can’t run yet.*attempt 1 /);
    await visitor.insertBeforeReturn(warmUpSolution);
    await visitor.expectText('#headline').toMatch(/Passed.*attempt 2 /);
    await visitor.expectText('.stale-note').toBe('');
  });

  it("Run tests shows the stub's failure, and a step that passes leads to the next TODO", async () => {
    const visitor = await visit('advance');
    await visitor.openWarmUp();
    await visitor.click('#run');
    await visitor.expectText('.failure[open]').toContain('Rule 1');
    await visitor.insertBeforeReturn('return nodes.toSorted((a,b)=>a.pods-b.pods)[0].name;');
    await visitor.expectText('#headline').toContain('1 of 3 steps done');
    await visitor.click('.next-step button');
    await visitor.expectText('.cm-activeLine').toContain('TODO step 2');
    await visitor.expectText('.failure[open]').toBe('');
    // The step is a task until the learner starts on it.
    await visitor.insertBeforeReturn('nodes = nodes.slice();');
    await visitor.click('#run');
    await visitor.expectText('.failure[open]').toContain('Rule 2');
    await visitor.expectText('#headline .fail').toContain('Not passing yet');
  });

  it('a second tab takes over with the last keystroke, and the first can take it back', async () => {
    const first = await visit('handover');
    await first.openWarmUp();
    const second = await visit('handover');
    await second.waitFor('open in another tab');
    expect(await second.listA11yViolations()).toEqual([]);
    await first.insert('/*mine*/');
    await first.expectText('.cm-content').toContain('/*mine*/');
    await second.click('#notice button', 'Use it here');
    await second.expectText('.cm-content').toContain('/*mine*/');
    await first.waitFor('open in another tab');
    await first.leaveWith("document.querySelector('#notice button').click()");
    await first.expectText('.cm-content').toContain('/*mine*/');
    await second.waitFor('open in another tab');

    await second.click('nav [data-open-workspace]');
    await second.expectText('#workspace-dialog[open]').toContain('Your work');
    await first.waitFor('open in another tab');
  });

  it('two sites on the same host have separate workspaces and locks', async () => {
    const one = await visit('one');
    await one.openWarmUp();
    await one.writeBeforeReturn(warmUpSolution);
    await one.waitFor(passedPattern);
    await (await visit('one-more')).openWarmUp();
  });

  it(
    'an infinite loop loses no work, even if the page is reloaded while it runs',
    nightly,
    async () => {
      const visitor = await visit('endless');
      await visitor.openWarmUp();
      await visitor.writeBeforeReturn('for (;;);');
      await visitor.reload();
      await visitor.expectText('#headline').toMatch(/✗.* 0 of 100/);
      expect(readWarmUp(await download(visitor))).toContain('for (;;);');
    },
  );

  it("after a crash, restores the last keystroke and doesn't grade the file until it's saved again", async () => {
    const visitor = await visit('crash');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn('null.x;');
    await visitor.waitFor(/│ +null\.x;/);
    // Simulate a crash: the page can't store anything more or clean up.
    const methods = ['IDBObjectStore.prototype.put', 'Storage.prototype.removeItem'];
    for (const method of methods)
      await visitor.tab.evaluate(`void (${stubToThrow(method, 'Error')})`);
    await visitor.tab.press('=');
    for (const reload of [() => visitor.reloadNow(), () => visitor.reload()]) {
      await reload();
      await visitor.waitFor('The page crashed');
      await visitor.waitFor('null.x;=');
      expect(await visitor.readText()).not.toContain('no tests ran');
    }
    await context.expectDialog('beforeunload');
    await visitor.writeBeforeReturn('null.y;//');
    await visitor.waitFor(/│ +null\.y;/);
    await visitor.reload();
    const isGraded = () => visitor.tab.evaluate("!!document.querySelector('.cm-lintRange-error')");
    await expect.poll(isGraded, { timeout: 90_000 }).toBe(true);
  });

  it("merges a newer site's stub into the learner's edits", nightly, async () => {
    const visitor = await visit('newer');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn(warmUpSolution);
    await visitor.waitFor(passedPattern);
    context.host.transform = (content) =>
      `${content}`.replace('for a new Pod and returns', 'and returns');
    await visitor.reload();
    await visitor.waitFor('A newer stub was merged');
    const text = readWarmUp(await download(visitor));
    expect(text).toContain('Picks the node and returns');
    expect(text).toContain(warmUpSolution);
  });

  it("reports full storage, and saves everything once there's space again", nightly, async () => {
    const visitor = await visit('full');
    await visitor.openWarmUp();
    await visitor.tab.evaluate(
      `void (${stubToThrow('IDBObjectStore.prototype.put', 'UnknownError')})`,
    );
    await visitor.writeBeforeReturn(warmUpSolution);
    await visitor.waitFor(passedPattern);
    await visitor.waitFor('is probably full');
    await visitor.tab.evaluate('void (IDBObjectStore.prototype.put = window.originalMethod)');
    await visitor.writeBeforeReturn(' ');
    await expect.poll(() => visitor.readText()).not.toContain('is probably full');
    await visitor.reload();
    await visitor.waitFor('Run tests');
    expect(readWarmUp(await download(visitor))).toContain(warmUpSolution);
  });

  it("works without storage, and the download contains the learner's work", nightly, async () => {
    const script = `<script>${stubToThrow('IDBFactory.prototype.open', 'SecurityError')}</script>`;
    context.host.transform = (content) => `${content}`.replace(/^<!doctype html>/i, `$&${script}`);
    const visitor = await visit('forbidden');
    await visitor.waitFor('blocks storage for this page');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn(warmUpSolution);
    await visitor.waitFor(passedPattern);
    expect(readWarmUp(await download(visitor))).toContain(warmUpSolution);
  });

  it('the test server detects a request to another host', nightly, async () => {
    const { tab } = await visit('stray');
    // A different hostname for the test's own server.
    await tab.evaluate(
      `fetch('http://localhost:${context.host.port}/stray/').then(() => 0, () => 0)`,
    );
    await expect
      .poll(() => context.host.unexpectedRequests.splice(0).join())
      .toContain('localhost');
  });
});

function readWarmUp(workspace: string): string {
  return readFileSync(join(workspace, 'start/warm-up.ts'), 'utf8');
}

/**
 * Returns a page expression that makes a browser method throw. The original is saved in
 * `window.originalMethod`.
 */
function stubToThrow(method: string, error: string): string {
  return `window.originalMethod = ${method}, ${method} = () => { throw new DOMException('', '${error}'); }`;
}
