import {
  existsSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import type { Progress } from '../../../learner/index.ts';
import { nightly } from '../../support/nightly.ts';
import { readStoredFile, storeFiles } from './browser-storage.ts';
import { describeInBrowsers } from './in-browsers.ts';
import secondRelease from './stored-by-f53757c9.json';
import firstReleaseFiles from './stored-by-fab300bd.json';
import { unpack, type Visitor, warmUpSolution } from './visitor.ts';

const warmUp = 'start/warm-up';

describeInBrowsers((context) => {
  const createScratchPath = (name: string) => join(mkdtempSync(join(context.folder, 'x-')), name);

  async function openWarmUp(site: string): Promise<Visitor> {
    const visitor = await context.visit(site, `workbench.html#${warmUp}`);
    await visitor.expectText('.cm-content').toContain('chooseNode');
    return visitor;
  }

  /** Writes a zip as the released sites did. */
  function writeZip(files: Record<string, string>): string {
    const entries = Object.entries(files).map(([path, text]) => [
      `my-cluster/${path}`,
      strToU8(text),
    ]);
    const path = createScratchPath('my-cluster.zip');
    writeFileSync(path, zipSync(Object.fromEntries(entries)));
    return path;
  }

  /** Downloads the workspace without moving the focus, and returns the unzipped folder. */
  async function download(visitor: Visitor): Promise<string> {
    const zip = join(context.folder, 'my-cluster.zip');
    const folder = createScratchPath('unzipped');
    await visitor.tab.evaluate("document.getElementById('download').click()");
    await expect.poll(() => existsSync(zip) && statSync(zip).size).toBeTruthy();
    renameSync(zip, `${folder}.zip`);
    unpack(`${folder}.zip`, folder);
    return join(folder, 'my-cluster');
  }

  it('a download from the first release replaces newer work, which can be restored', async () => {
    const visitor = await openWarmUp('replace');
    await visitor.typeBeforeReturn('/*mine*/');
    await choose(visitor, writeZip(firstReleaseFiles));
    await visitor.waitFor('Replace the work in this browser with “my-cluster.zip”?');
    expect(await visitor.listA11yViolations()).toEqual([]);
    await clickAndReload(visitor, '#confirm-load');
    expect(await readProgress(visitor)).toMatchObject({ lessons: { 'course/the-whole': {} } });

    await visitor.reload();
    await visitor.expectText('#headline').toContain('Passed');
    await openDialog(visitor);
    expect(await visitor.listA11yViolations()).toEqual([]);
    await clickAndReload(visitor, '#replaced-workspaces button');
    await visitor.expectText('.cm-content').toContain('/*mine*/');
    await openDialog(visitor);
    await visitor.expectText('#replaced-workspaces button').toBe('Restore');
  });

  // Only Chromium's driver can pick a directory.
  it.runIf(context.name === 'Chromium')(
    'an unzipped download brings back the progress and the last keystroke',
    async () => {
      const before = await openWarmUp('before');
      await before.writeBeforeReturn(warmUpSolution);
      await before.expectText('#headline').toContain('Passed');
      await before.tab.press('z');
      const folder = await download(before);
      const { firstPassedAt } = (await readProgress(before)).exercises[warmUp]!;
      await before.close();

      const after = await openWarmUp('after');
      await choose(after, folder, '#folder-input');
      await clickAndReload(after, '#confirm-load');
      await after.reload();
      await after.expectText('.cm-content').toContain(`${warmUpSolution}z`);
      expect((await readProgress(after)).exercises[warmUp]).toMatchObject({ firstPassedAt });
    },
  );

  it('a bad file, Cancel and full storage all leave the work as it is', async () => {
    const visitor = await openWarmUp('unchanged');
    await choose(visitor, writeZip({ 'notes.txt': '' }));
    await visitor.waitFor(/There's no workspace in there\..* Your work has not changed\./);
    const zip = writeZip(secondRelease.files);
    await visitor.tab.chooseFile('#zip-input', zip);
    await visitor.click('#cancel-load');
    await visitor.tab.chooseFile('#zip-input', zip);
    await visitor.tab.evaluate(
      "void (IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError') })",
    );
    await visitor.click('#confirm-load');
    await visitor.waitFor("couldn't store the workspace");
    expect((await readProgress(visitor)).exercises[warmUp]?.status).not.toBe('passed');
  });

  it('loads and downloads a workspace even if the course fails to start', nightly, async () => {
    context.host.replacements.set('course.en.json', '{');
    const visitor = await context.visit('broken', 'workbench.html');
    await visitor.waitFor('could not start');
    await choose(visitor, writeZip(secondRelease.files));
    await clickAndReload(visitor, '#confirm-load');
    await visitor.waitFor('could not start');
    const code = readFileSync(join(await download(visitor), `${warmUp}.ts`), 'utf8');
    expect(code).toBe(secondRelease.files[`${warmUp}.ts`]);
  });

  it('warns before loading code that comes without its progress', nightly, async () => {
    const visitor = await openWarmUp('code-only');
    await choose(visitor, writeZip({ [`${warmUp}.ts`]: secondRelease.files[`${warmUp}.ts`] }));
    await visitor.waitFor('Only your code will be loaded');
    await clickAndReload(visitor, '#confirm-load');
    await visitor.expectText('#headline').toContain('Passed');
  });

  it('loads the progress that came with git, without a warning', async () => {
    const visitor = await openWarmUp('from-git');
    const lessons = { 'scheduler/resources': { readAt: 1 } };
    const zip = writeZip({
      [`${warmUp}.ts`]: secondRelease.files[`${warmUp}.ts`],
      '.course-progress/a.json': JSON.stringify({ format: 'course/progress/v1', lessons }),
    });
    await choose(visitor, zip);
    await visitor.waitFor('Replace the work in this browser');
    const question = await visitor.tab.evaluate(
      "document.getElementById('load-question').innerHTML",
    );
    await clickAndReload(visitor, '#confirm-load');
    await visitor.expectText('#headline').toContain('Passed');
    await expect.poll(() => readProgress(visitor)).toMatchObject({ lessons });
    expect(question).not.toContain('workspace-warning');
  });

  it('a link saves the last keystroke, instead of asking whether to leave', async () => {
    const visitor = await context.visit('leaving', 'workbench.html');
    await visitor.openWarmUp();
    await visitor.insertBeforeReturn('/* first */');
    // One script does both, so that the autosave can't come between them.
    await visitor.leaveWith(`
      document.execCommand('insertText', false, '/* last */'),
      document.querySelector('nav a[href*="search"]').click()
    `);
    await visitor.waitFor('Search the lessons, the exercises');
    await visitor.click('nav a', 'Workbench');
    await visitor.waitFor('/* first *//* last */');
  });

  it('asks for persistent storage on the first edit, and still warns in Safari', async () => {
    const visitor = await openWarmUp('persistent');
    await visitor.tab.evaluate(`void Object.defineProperty(navigator, 'storage', { value: {
      persist: async () => (window.isGranted = true),
      persisted: async () => window.isGranted === true,
    } })`);
    const safariWarning = context.name === 'WebKit' && 'after seven days without a visit';
    await openDialog(visitor);
    await visitor.expectText('#workspace-risk').toContain(safariWarning || 'low on disk space');
    await visitor.click('#workspace-dialog form button');
    await visitor.writeBeforeReturn('0;');
    await expect.poll(() => visitor.tab.evaluate('window.isGranted')).toBe(true);
    await openDialog(visitor);
    await visitor.expectText('#workspace-risk').toContain(safariWarning || 'agreed not to delete');
  });

  it("opens the second release's data, including its queued reading events", async () => {
    const earlier = await context.visit('f53757c9', 'search/');
    await earlier.waitFor('Search');
    await earlier.tab.evaluate(
      `void Object.assign(localStorage, ${JSON.stringify(secondRelease.localStorage)})`,
    );
    await storeFiles(earlier, secondRelease.files);
    await earlier.close();

    const visitor = await openWarmUp('f53757c9');
    await visitor.expectText('#headline').toContain('Passed');
    await expect
      .poll(() => readProgress(visitor))
      .toMatchObject({
        exercises: { [warmUp]: { firstPassedAt: 1798525080200 } },
        lessons: {
          'scheduler/resources': { readAt: 1798525087077, answers: { 'idle-node': { first: 0 } } },
        },
      });
  });
});

async function openDialog(visitor: Visitor): Promise<void> {
  await visitor.click('nav [data-open-workspace]');
  await visitor.waitFor('Load a workspace');
}

async function choose(visitor: Visitor, path: string, input = '#zip-input'): Promise<void> {
  await openDialog(visitor);
  await visitor.tab.chooseFile(input, path);
}

async function clickAndReload(visitor: Visitor, selector: string): Promise<void> {
  await visitor.tab.evaluate('window.isOldPage = true');
  await visitor.click(selector);
  await expect.poll(() => visitor.tab.evaluate('!window.isOldPage')).toBe(true);
}

async function readProgress(visitor: Visitor): Promise<Progress> {
  return JSON.parse(await readStoredFile(visitor, '.course/progress.json'));
}
