// One teacher marks a section using the keyboard, typing faster than the server responds.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { CourseClass } from '../../../classroom/commands/class.ts';
import { MarkingServer } from '../../../classroom/commands/marking/marking-server.ts';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { BrowserPage, findBrowser } from './browser.ts';

const browser = findBrowser();
const catalog = readCatalog(courseRoot);
const taints = catalog.find(({ id }) => id === 'scheduler/taints-tolerations')!;
const folder = mkdtempSync(join(tmpdir(), 'course-keys-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const roster = `id,name,section
ada,Ada Augusta King Countess of Lovelace and Baroness Wentworth,A
ben,Ben Okri,B
cy,Cy Young,A
dee,Dee Rees,A
eve,Eve Arnold,B
`;

describe.skipIf(!browser)('marking with the keyboard', () => {
  let course: CourseClass;
  let marking: MarkingServer;
  let page: BrowserPage;

  beforeAll(async () => {
    const reference = readFileSync(join(taints.answerKey, 'reference.ts'), 'utf8');
    const buggy = `${reference.replace('===', '!==')}// <img src=x>\n`;
    writeFiles(folder, {
      [`class/ada/${taints.file}`]: buggy,
      [`class/ben/${taints.file}`]: buggy,
      [`class/cy/${taints.file}`]: `${reference}}\n`,
      'class/dee.zip': 'PK\x03\x04 cut off',
      'class/assignment.json': JSON.stringify({ exercises: { [taints.id]: 10 } }),
      'roster.csv': roster,
    });
    const args = ['--out', 'results', '--roster', 'roster.csv', '--sandbox', 'auto'];
    await runCourseInProcess(folder, ['class', 'grade', 'class', ...args]);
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

  const readText = (selector: string) =>
    page.evaluate(`document.querySelector('${selector}')?.innerText`);
  const waitForText = (text: string) =>
    page.waitFor(`document.body.innerText.includes(${JSON.stringify(text)})`);

  async function press(...keys: string[]): Promise<void> {
    for (const key of keys) await page.press(key);
  }

  it('shows escaped, highlighted code, which lines the learner wrote, and the full failure', async () => {
    expect(await readText('.line .hljs-keyword')).toBeTruthy();
    expect(await readText('main')).toContain('// <img src=x>');
    expect(await readText('.line:not(.own)')).toBeTruthy();
    expect(await readText('.line.own')).toBeTruthy();
    expect(await readText('aside details pre')).toMatch(/expected/i);
  });

  it('counts and navigates only the selected section', async () => {
    await waitForText('0 of 4 marked');
    await page.evaluate(
      "(s => { s.value = 'A'; s.onchange(); })(document.querySelector('nav select'))",
    );
    await waitForText('0 of 3 marked');
    await waitForText('Wentworth, 1 of 3');
  });

  it('applies each keystroke to the submission that it was meant for', async () => {
    await press('o', ...'Nice', 'Escape', 'g', '8', 'Escape', 'j', 'c', ...'Why?', 'Escape');
    let resolve = () => {};
    const promise = new Promise<void>((done) => {
      resolve = done;
    });
    const read = course.gradebook.bind(course);
    vi.spyOn(course, 'gradebook').mockImplementation(() => promise.then(read));
    await press('m', 'g', '3', 'Tab', ...'Close', 'Escape', 'o', ...'One too manyy', 'Backspace');
    await press('Escape', 'm');
    resolve();
    await waitForText('Dee Rees, 3 of 3');
    await waitForText('2 of 3 marked');
    const [ada, , cy] = (await course.gradebook()).rows;
    expect(ada).toMatchObject({ comment: 'Nice', total: 8, marked: true });
    expect(cy).toMatchObject({ comment: 'One too many', total: 3, marked: true });
    expect(cy!.cells[0]!.override!.reason).toBe('Close');
    expect(await course.store.data.adjustments.list('comments')).toMatchObject([{ text: 'Why?' }]);
  });

  it("explains why there's no grade and why no tests ran", async () => {
    expect(await readText('nav [aria-current]')).toMatch(/no grade\s+could not be graded/);
    expect(await readText('.cause')).toContain("The upload couldn't be read");
    await press('p');
    await waitForText('has a syntax error');
    expect(await readText('nav [aria-current]')).toContain('no tests ran');
    expect(await readText('aside ol')).toContain('set the points to 3: Close');
  });
});
