// Tests the lesson pages, and how progress on them reaches the workbench.
import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { readLessonHeads } from '../../../content/lesson-heads.ts';
import { nightly } from '../../support/nightly.ts';
import { storeFiles } from './browser-storage.ts';
import { describeInBrowsers } from './in-browsers.ts';
import { pollOptions, type Visitor } from './visitor.ts';

const lesson = 'lessons/etcd/revisions/';
const [firstQuestion, secondQuestion] = ['three-revisions', 'compact-old-key'].map(
  (id) => `[data-question=${id}]`,
);
const samplePages = ['lessons/course/the-whole/', 'search/?q=lease'];
const lessonPages = readLessonHeads(join(import.meta.dirname, '../../..')).map(
  ({ id }) => `lessons/${id}/`,
);

const waitUntil = ({ tab }: Visitor, expression: string) =>
  expect.poll(() => tab.evaluate(`Boolean(${expression})`), pollOptions).toBe(true);
const waitForDoneMark = (visitor: Visitor, id: string) =>
  waitUntil(visitor, `document.querySelector('[data-id="${id}"] .done-mark')`);
const waitForProgressSync = (visitor: Visitor) =>
  waitUntil(visitor, "!Object.keys(localStorage).some((key) => key.includes(' note '))");

describeInBrowsers((context) => {
  async function openLesson(path: string, score = '0 of 4 correct'): Promise<Visitor> {
    const visitor = await context.visit(path, lesson);
    await visitor.waitFor(score);
    return visitor;
  }

  it.runIf(context.name === 'Chromium')(
    'terms, quiz, More and contents work on a phone without JavaScript',
    async () => {
      const visitor = await openLesson('plain');
      await visitor.tab.disableJavaScript!();
      await visitor.tab.resize(390, 800);
      await visitor.reload();
      await waitUntil(visitor, "document.readyState === 'complete'");
      await visitor.click('.term', 'revision');
      await visitor.waitFor('The number that etcd assigns to a change');
      expect(await visitor.readText()).not.toMatch(
        /of 4 correct|Not quite|is its key's modRevision/,
      );
      await visitor.click('h1');
      await visitor.click(`${firstQuestion} summary`, '5');
      await visitor.waitFor('Not quite. There was no b to delete');
      await visitor.click('.more h2');
      await visitor.waitFor("is its key's modRevision");
      await visitor.click('.opens-side');
      await visitor.click('.side summary', '7. Watch every change');
      await visitor.click('.side a', 'Watch: every change');
      await waitUntil(visitor, "document.title.startsWith('Watch: every change')");
    },
  );

  it('a lesson loads only its stylesheet and one small script', async () => {
    await openLesson('small');
    const names = [...context.host.loaded.keys()].map((name) => name.split('/').at(-1));
    expect(names.sort()).toEqual(['index.html', 'reading.css', 'reading.js']);
    console.info(`A lesson loaded ${context.host.gzipBytes} bytes (gzip)`);
    expect(context.host.gzipBytes).toBeLessThan(56_000);
  });

  it('answers and reading progress from several tabs reach the workbench, and its passes show on the pages', async () => {
    const one = await openLesson('both');
    await one.click(`${firstQuestion} summary`, '5');
    await one.waitFor('Not quite. There was no b to delete');
    expect(await one.readText()).not.toContain('The store starts at 1');
    const two = await openLesson('both');
    await two.click(`${firstQuestion} summary`, '4');
    await two.waitFor('The second put counts too');
    await one.waitFor(/The store starts at 1.*0 of 4 correct on the first try/s);

    const workbench = await context.visit('both', 'workbench.html');
    await workbench.openWarmUp();
    await waitForProgressSync(workbench);
    await workbench.writeBeforeReturn(
      'return nodes.filter(n => n.ready).sort((a, b) => a.pods - b.pods)[0]?.name ?? null; //',
    );
    await workbench.waitFor(/100 of 100|✓ .*passed/i);

    const three = await openLesson('both');
    await waitForDoneMark(three, 'start/warm-up');
    await three.tab.evaluate(`document.querySelector('${secondQuestion} .right summary').focus()`);
    await three.tab.press('Enter');
    await three.waitFor('1 of 4 correct');
    await three.tab.evaluate("document.querySelector('.more').scrollIntoView()");
    await waitForDoneMark(three, 'etcd/revisions');
    await waitForProgressSync(three);
    for (const tab of [one, two, three]) await tab.close();

    const zip = join(context.folder, 'my-cluster.zip');
    await workbench.clickDownload();
    await expect.poll(() => existsSync(zip) && statSync(zip).size > 0).toBe(true);
    const file = unzipSync(readFileSync(zip))['my-cluster/.course/progress.json']!;
    rmSync(zip);
    expect(JSON.parse(strFromU8(file)).lessons['etcd/revisions']).toMatchObject({
      readAt: expect.any(Number),
      answers: { 'three-revisions': { first: 0, last: 2 }, 'compact-old-key': { first: 2 } },
    });
  });

  it('pages show progress stored by the released version of the site', async () => {
    const visitor = await context.visit('released', 'glossary/');
    const progress = JSON.stringify({
      format: 'course/progress/v1',
      current: { kind: 'lesson', id: 'etcd/revisions' },
      lessons: {
        'etcd/revisions': {
          readAt: 1,
          answers: {
            'three-revisions': { first: 0, last: 2 },
            'compact-old-key': { first: 2, last: 2 },
          },
        },
      },
    });
    await waitUntil(visitor, "document.querySelector('dl')");
    await storeFiles(visitor, { '.course/progress.json': progress });
    await waitForDoneMark(await openLesson('released', '1 of 4 correct'), 'etcd/revisions');
  });

  it("a lesson doesn't create the database, because leaving it midway would block other pages", async () => {
    const visitor = await openLesson('first-visit');
    await visitor.click(`${firstQuestion} summary`, '4');
    await visitor.waitFor('1 of 4 correct');
    // A page shows the queued answer only after it has looked for stored progress.
    const later = await openLesson('first-visit', '1 of 4 correct');
    expect(await later.tab.evaluate('indexedDB.databases().then(JSON.stringify)')).not.toContain(
      'first-visit',
    );
  });

  it("without storage, the quiz works and the page warns that progress isn't saved", async () => {
    context.host.transform = (content, name) =>
      name === 'reading.js'
        ? `for (const name of ['localStorage', 'indexedDB']) Object.defineProperty(window, name, { get() { throw new DOMException('', 'SecurityError') } });${content}`
        : content;
    const visitor = await openLesson('forbidden');
    await visitor.click(`${firstQuestion} summary`, '4');
    await visitor.waitFor('1 of 4 correct');
    await visitor.waitFor('doesn’t allow the page to save your progress');
  });

  it('a search has its own URL, and a result opens a section under More', async () => {
    const visitor = await context.visit('search', 'search/?q=defrag');
    await visitor.waitFor(/\d+ results?/);
    await visitor.click('input');
    await visitor.tab.press('End');
    for (const key of ' zq') await visitor.tab.press(key);
    await visitor.waitFor('Nothing matches every word');
    expect(await visitor.tab.evaluate('location.search')).toBe('?q=defrag+zq');
    await visitor.reload();
    await visitor.click('.results a', "Compaction doesn't shrink the file");
    await visitor.waitFor('After a compaction, etcd can reuse the freed space');
  });

  it('search says what it searched for after a typo', async () => {
    const visitor = await context.visit('search', 'search/?q=replcaset');
    await visitor.waitFor(
      /Searched for “replicaset” instead\. \d+ results\.\s+Lesson\s+ReplicaSets/,
    );
  });

  it('Next is in view from the top, and leads from a side lesson to the next step without marking it', async () => {
    const visitor = await context.visit('next', 'lessons/etcd/overview/');
    await visitor.tab.resize(390, 800);
    const next = "document.querySelector('.next')";
    await waitUntil(visitor, `${next}.hash === '#start/warm-up'`);
    await waitUntil(
      visitor,
      `scrollY === 0 && ${next}.getBoundingClientRect().bottom <= innerHeight`,
    );
    await visitor.tab.clickAt(100, Number(await visitor.tab.evaluate('innerHeight - 20')));
    await waitUntil(visitor, "document.title.startsWith('Schedule your first Pod')");
    await visitor.waitFor('Schedule your first Pod');
    await visitor.waitUntilSaved();
    await visitor.reload();
    await visitor.waitFor('on the first try');
    await visitor.expectText('[data-id="etcd/overview"] .done-mark').toBe('');
    await visitor.waitForFrames();
    await visitor.tab.evaluate('scrollTo(0, document.body.scrollHeight)');
    await waitForDoneMark(visitor, 'etcd/overview');
    await waitUntil(visitor, `${next}.hash === '#start/warm-up'`);
    await visitor.click('.later');
    await waitUntil(visitor, "document.title.startsWith('Transactions')");
  });

  it("a lesson that's opened under More isn't read, even at the bottom of the page", async () => {
    const visitor = await context.visit('below', `${lesson}#sources`);
    await visitor.waitFor('on the first try');
    await visitor.tab.resize(390, 400);
    await visitor.waitForFrames();
    await visitor.tab.evaluate('scrollTo(0, document.body.scrollHeight)');
    await visitor.waitForFrames();
    expect(await visitor.tab.evaluate("document.querySelectorAll('.done-mark').length")).toBe(0);
  });

  it("Next covers neither a simulation's controls nor the keyboard's focus", async () => {
    const visitor = await context.visit('uncovered', lesson);
    await visitor.waitFor('on the first try');
    await visitor.tab.resize(390, 664);
    const expectUncoveredAtBottom = async (selector: string) => {
      const element = `document.querySelector('${selector}')`;
      await visitor.tab.evaluate(
        `scrollBy(0, ${element}.getBoundingClientRect().bottom - innerHeight)`,
      );
      await waitUntil(
        visitor,
        `${element}.contains(document.elementFromPoint(innerWidth / 2, innerHeight - 10))`,
      );
    };
    await expectUncoveredAtBottom('.simulation-moves');
    await visitor.tab.press('Tab');
    await visitor.tab.evaluate("[...document.querySelectorAll('.choice summary')].at(-1).focus()");
    await expectUncoveredAtBottom('.choice summary:focus');
  });

  it.runIf(context.name === 'Chromium')(
    "a prediction's output appears on request, from the keyboard and without JavaScript",
    async () => {
      const visitor = await context.visit('predict', 'lessons/apiserver/label-selectors/');
      await visitor.tab.disableJavaScript!();
      await visitor.reload();
      await waitUntil(visitor, "document.readyState === 'complete'");
      const isShown = (selector: string) =>
        `document.querySelector('.reveal + pre ${selector}').checkVisibility()`;
      await waitUntil(visitor, `${isShown('.command')} && !${isShown('samp')}`);
      await visitor.tab.evaluate("document.querySelector('.reveal input').focus()");
      await visitor.tab.press(' ');
      await waitUntil(visitor, isShown('samp'));
    },
  );

  it("Continue on the front page leads to the same step as a lesson's Next", async () => {
    const visitor = await context.visit('continue', 'lessons/course/the-whole/');
    await visitor.waitFor('on the first try');
    await visitor.click('.more h2');
    await waitForDoneMark(visitor, 'course/the-whole');
    await waitUntil(visitor, "document.querySelector('.next').hash === '#start/warm-up'");
    await visitor.click('.site-name');
    await visitor.click('#start', 'Continue');
    await waitUntil(visitor, "location.hash === '#start/warm-up'");
  });

  it('search finds and highlights a query in full-width characters', async () => {
    const visitor = await context.visit(
      'search',
      `search/?q=${encodeURIComponent('Ｐｏｄ　４０９')}`,
    );
    await visitor.waitFor(/\d+ results?/);
    const marks =
      "[...document.querySelectorAll('mark')].map((mark) => mark.textContent.toLowerCase())";
    expect(await visitor.tab.evaluate(`[...new Set(${marks})].sort().join()`)).toBe('409,pod');
  });

  async function checkPages(addresses: readonly string[]): Promise<void> {
    const problems: string[] = [];
    for (const address of addresses) {
      const visitor = await context.visit('barriers', address);
      await waitUntil(visitor, "document.querySelector('.score:not([hidden]), dl, .results li')");
      await visitor.tab.evaluate(
        "document.querySelectorAll('details').forEach((each) => { each.open = true })",
      );
      for (const [width, scheme] of [
        [1366, 'light'],
        [390, 'dark'],
      ] as const) {
        await visitor.tab.resize(width, 800);
        await visitor.tab.emulateMedia?.({ 'prefers-color-scheme': scheme });
        const violations = await visitor.listA11yViolations();
        if (
          await visitor.tab.evaluate(
            'document.documentElement.scrollWidth > document.documentElement.clientWidth',
          )
        )
          violations.push('scrolls sideways');
        problems.push(...violations.map((violation) => `${address} ${scheme}: ${violation}`));
      }
      await visitor.close();
    }
    expect(problems).toEqual([]);
  }

  it('a lesson and the search page are accessible and fit a phone screen', () =>
    checkPages(samplePages));

  it.runIf(context.name === 'Chromium').each([...lessonPages, 'glossary/'])(
    '%s is accessible and fits a phone screen',
    nightly,
    (address) => checkPages([address]),
  );
});
