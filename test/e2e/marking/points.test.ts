// One teacher overrides points manually on the marking (grading) page, in a real browser. The tests
// share one page and run in order, so each starts where the previous one left off.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { CourseClass } from '../../../classroom/commands/class.ts';
import { MarkingServer } from '../../../classroom/commands/marking/marking-server.ts';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { BrowserPage, findBrowser } from './browser.ts';

const browser = findBrowser();
const catalog = readCatalog(courseRoot);
const warmUp = catalog.find(({ id }) => id === 'start/warm-up')!;
const folder = mkdtempSync(join(tmpdir(), 'course-points-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe.skipIf(!browser)('the marking page', () => {
  let gradedClass: CourseClass;
  let marking: MarkingServer;
  let page: BrowserPage;

  beforeAll(async () => {
    const reference = readFileSync(join(warmUp.answerKey, 'reference.ts'), 'utf8');
    const assignment = {
      exercises: { [warmUp.id]: 6 },
      due: '2020-11-20T23:59:00Z',
      late: { percentPerDay: 10 },
    };
    writeFiles(folder, {
      'class/ada/warm-up.ts': reference,
      'class/ben/Version 1/warm-up.ts': `// first\n${reference}`,
      'class/ben/Version 2/warm-up.ts': `// second\n${reference}`,
      'class/assignment.json': JSON.stringify(assignment),
      'roster.csv': 'id,submitted\nada,2020-11-22T09:00:00Z\nben,2020-11-20T09:00:00Z\n',
    });
    const args = ['--out', 'results', '--roster', 'roster.csv', '--sandbox', 'auto'];
    const { code, err } = await runCourseInProcess(folder, ['class', 'grade', 'class', ...args]);
    expect(code, err).toBe(0);
    gradedClass = await CourseClass.open(join(folder, 'results'), catalog);
    marking = await MarkingServer.open(gradedClass, 0);
    page = await BrowserPage.open(browser!, marking.address);
    await page.waitFor("document.querySelector('.line')");
  });
  afterAll(async () => {
    await page?.close();
    await marking?.close();
    await gradedClass?.close();
  });

  const pointsInput = 'aside table input';
  const reasonInput = 'aside .wide';
  const query = (selector: string) => `document.querySelector('${selector}')`;
  const waitForText = (text: string) =>
    page.waitFor(`document.body.innerText.includes(${JSON.stringify(text)})`);
  const click = (label: string) =>
    page.evaluate(
      `[...document.querySelectorAll('button')].find((one) => one.textContent === '${label}').click()`,
    );
  const readCell = async (row = 0) => (await gradedClass.gradebook()).rows[row]!.cells[0]!;

  async function fill(selector: string, text: string): Promise<void> {
    await page.evaluate(`${query(selector)}.focus(), ${query(selector)}.select()`);
    await page.type(text);
  }

  it('saves a reason typed after the points, and applies the late penalty', async () => {
    await fill(pointsInput, '5');
    await fill(reasonInput, 'Good, ');
    await waitForText('4 of 6 points');
    await page.type('but slow');
    await click('Next');
    await waitForText('ben, 2 of 2');
    expect(await readCell()).toMatchObject({ points: 4, override: { reason: 'Good, but slow' } });
    await click('Previous');
    await waitForText('ada, 1 of 2');
    expect(await page.evaluate(`${query(reasonInput)}.value`)).toBe('Good, but slow');
  });

  it('waives the late penalty when the box is checked', async () => {
    await page.evaluate(`${query('aside table [type=checkbox]')}.click()`);
    await waitForText('5 of 6 points');
  });

  it.each(['60', '-1', '1e0', '0x2', 'Infinity', '1,000', 'five'])(
    'rejects %s as a score out of 6 and stays on the learner',
    async (text) => {
      await fill(pointsInput, text);
      await page.press('Enter');
      await page.waitFor(`${query('aside .reason .warn')}.textContent.includes('${text}')`);
      // Clear the status line, so that the next message is known to be new.
      await page.evaluate(`${query('footer span')}.textContent = ''`);
      await click('Next');
      await waitForText('unsaved changes');
      await page.press('Escape');
      expect([
        await page.evaluate(`${query(pointsInput)}.value`),
        (await readCell()).points,
      ]).toEqual(['5', 5]);
    },
  );

  it('allows more than full points only as a bonus', async () => {
    await fill(pointsInput, '7');
    await page.press('Enter');
    await click('Award 7 as a bonus');
    await waitForText('7 of 6 points');
  });

  it("warns before overwriting another teacher's change", async () => {
    await fill(pointsInput, '2');
    await gradedClass.override({
      learner: 'ada',
      exercise: warmUp.id,
      points: 3,
      reason: 'theirs',
    });
    await page.press('Enter');
    await waitForText('someone else just changed this to 3 points, “theirs”');
    await click('Save again');
    await waitForText('2 of 6 points');
  });

  it('grants and removes an extension', async () => {
    const extension = '.extension input';
    await fill(extension, 'soon');
    await page.press('Enter');
    await waitForText('"soon", which isn\'t a valid extension. Use a value like 48h');
    await fill(extension, '2d');
    await page.press('Enter');
    await waitForText('Due 22 Nov 2020, 23:59');
    await waitForText('granted an extension of 2d');
    expect(await page.evaluate('document.body.innerText')).not.toContain('Waive the ');
    expect((await readCell(0)).percentOff).toBe(0);
    await fill(extension, 'none');
    await page.press('Enter');
    await waitForText('removed the extension');
    expect((await readCell(0)).percentOff).toBe(20);
  });

  it("takes a test group's points on the assignment's scale, and stores 1.2 of 6 as 20 of 100", async () => {
    await fill('aside tbody:nth-child(2) input', '1.2');
    await page.press('Enter');
    await waitForText('Points for test groups are ignored while the ');
    expect((await readCell()).ignoredGroups).toMatchObject([{ points: 20 }]);
    await fill(pointsInput, '');
    await page.press('Enter');
    await waitForText('manually set to 1.2 of');
    expect((await readCell()).groups).toMatchObject([{ points: 20 }]);
  });

  it('saves a comment when the next one is started', async () => {
    const open = (line: number) =>
      page.evaluate(`document.querySelectorAll('.line')[${line}].click()`);
    await open(0);
    await page.type('One');
    await open(1);
    await page.waitFor("document.querySelectorAll('main textarea').length === 1");
    await page.type('Two');
    await click('Next');
    await waitForText('ben, 2 of 2');
    const comments = await gradedClass.store.data.adjustments.list('comments');
    expect(comments.map(({ text }) => text)).toEqual(['One', 'Two']);
  });

  it('shows the code of the selected attempt', async () => {
    await waitForText('// second');
    await page.evaluate(
      `${query('aside select')}.value = '1', ${query('aside select')}.onchange()`,
    );
    await waitForText('// first');
  });

  it('saves points that are still being typed when the page is closed', async () => {
    await fill(pointsInput, '1,5');
    await page.send('Page.navigate', { url: 'about:blank' });
    await expect.poll(async () => (await readCell(1)).points, { timeout: 30_000 }).toBe(1.5);
  });
});
