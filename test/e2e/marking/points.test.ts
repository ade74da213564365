// One person gives points by hand in a real browser.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { CourseClass } from '../../../classroom/class.ts';
import { MarkingServer } from '../../../classroom/marking/marking-server.ts';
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
  let course: CourseClass;
  let marking: MarkingServer;
  let page: BrowserPage;

  beforeAll(async () => {
    const reference = readFileSync(join(warmUp.answerKey, 'reference.ts'), 'utf8');
    const rules = {
      exercises: { [warmUp.id]: 6 },
      due: '2020-11-20T23:59:00Z',
      late: { percentPerDay: 10 },
    };
    writeFiles(folder, {
      'class/ada/warm-up.ts': reference,
      'class/ben/Version 1/warm-up.ts': `// first\n${reference}`,
      'class/ben/Version 2/warm-up.ts': `// second\n${reference}`,
      'class/assignment.json': JSON.stringify(rules),
      'roster.csv': 'id,submitted\nada,2020-11-22T09:00:00Z\nben,2020-11-20T09:00:00Z\n',
    });
    const args = ['--out', 'results', '--roster', 'roster.csv', '--sandbox', 'auto'];
    const { code, err } = await runCourseInProcess(folder, ['class', 'grade', 'class', ...args]);
    expect(code, err).toBe(0);
    course = await CourseClass.open(join(folder, 'results'), catalog);
    marking = await MarkingServer.open(course, 0);
    page = await BrowserPage.open(browser!, marking.address);
    await page.waitFor("document.querySelector('.line')");
  });
  afterAll(async () => {
    await page?.close();
    await marking?.close();
    await course?.close();
  });

  const [points, reason] = ['aside table input', 'aside .wide'];
  const find = (selector: string) => `document.querySelector('${selector}')`;
  const shows = (text: string) =>
    page.waitFor(`document.body.innerText.includes(${JSON.stringify(text)})`);
  const click = (label: string) =>
    page.read(
      `[...document.querySelectorAll('button')].find((one) => one.textContent === '${label}').click()`,
    );
  const readCell = async (row = 0) => (await course.gradebook()).rows[row]!.cells[0]!;

  async function fill(selector: string, text: string): Promise<void> {
    await page.read(`${find(selector)}.focus(), ${find(selector)}.select()`);
    await page.type(text);
  }

  it('keeps a reason that is typed after the points, and takes the late penalty', async () => {
    await fill(points, '5');
    await fill(reason, 'Good, ');
    await shows('4 of 6 points');
    await page.type('but slow');
    await click('Next');
    await shows('ben, 2 of 2');
    expect(await readCell()).toMatchObject({ points: 4, override: { reason: 'Good, but slow' } });
    await click('Previous');
    await shows('ada, 1 of 2');
    expect(await page.read(`${find(reason)}.value`)).toBe('Good, but slow');
  });

  it('leaves the penalty out when the marker says so', async () => {
    await page.read(`${find('aside [type=checkbox]')}.click()`);
    await shows('5 of 6 points');
  });

  it.each(['60', '-1', '1e0', '0x2', 'Infinity', '1,000', 'five'])(
    'refuses %s of 6 points, and stays with the learner',
    async (text) => {
      await fill(points, text);
      await page.press('Enter');
      await page.waitFor(`${find('aside .reason .warn')}.textContent.includes('${text}')`);
      await page.read(`${find('footer span')}.textContent = ''`);
      await click('Next');
      await shows('unsaved changes');
      await page.press('Escape');
      expect([await page.read(`${find(points)}.value`), (await readCell()).points]).toEqual([
        '5',
        5,
      ]);
    },
  );

  it('gives more than full points only as a bonus', async () => {
    await fill(points, '7');
    await page.press('Enter');
    await click('Award 7 as a bonus');
    await shows('7 of 6 points');
  });

  it('does not replace unseen what somebody else has set', async () => {
    await fill(points, '2');
    await course.override({ learner: 'ada', exercise: warmUp.id, points: 3, reason: 'theirs' });
    await page.press('Enter');
    await shows('someone else just changed this to 3 points, “theirs”');
    await click('Save again');
    await shows('2 of 6 points');
  });

  it('gives an extension, and takes it back', async () => {
    const extension = '.extension input';
    await fill(extension, 'soon');
    await page.press('Enter');
    await shows('"soon" isn\'t a valid extension. Use a value like 48h');
    await fill(extension, '2d');
    await page.press('Enter');
    await shows('Due 22 Nov 2020, 23:59');
    await shows('granted an extension of 2d');
    expect(await page.read('document.body.innerText')).not.toContain('Waive the ');
    expect((await readCell(0)).percentOff).toBe(0);
    await fill(extension, 'none');
    await page.press('Enter');
    await shows('removed the extension');
    expect((await readCell(0)).percentOff).toBe(20);
  });

  it('takes points for a group on the scale of the assignment', async () => {
    await fill('aside tbody:nth-child(2) input', '1.2');
    await page.press('Enter');
    await shows('manually set to 1.2 of');
    expect((await readCell()).groups).toMatchObject([{ points: 20 }]);
  });

  it('keeps a comment while the next one is begun', async () => {
    const open = (line: number) => page.read(`document.querySelectorAll('.line')[${line}].click()`);
    await open(0);
    await page.type('One');
    await open(1);
    await page.waitFor("document.querySelectorAll('main textarea').length === 1");
    await page.type('Two');
    await click('Next');
    await shows('ben, 2 of 2');
    const comments = await course.store.data.adjustments.comments();
    expect(comments.map(({ text }) => text)).toEqual(['One', 'Two']);
  });

  it('shows the code of the attempt that is chosen', async () => {
    await shows('// second');
    await page.read(`${find('aside select')}.value = '1', ${find('aside select')}.onchange()`);
    await shows('// first');
  });

  it('keeps points that are being typed when it is closed', async () => {
    await fill(points, '1,5');
    await page.ask('Page.navigate', { url: 'about:blank' });
    await expect.poll(async () => (await readCell(1)).points, { timeout: 30_000 }).toBe(1.5);
  });
});
