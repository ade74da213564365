import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { CourseClass } from '../../../classroom/commands/class.ts';
import { MarkingServer } from '../../../classroom/commands/marking/marking-server.ts';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { BrowserPage, findBrowser } from './browser.ts';

const browser = findBrowser();

it.skipIf(!browser)('marks a team once, unless the marker clears the checkbox', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'course-teams-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const code = 'export const chooseNode = () => "nowhere";\n';
  writeFiles(folder, {
    'class/Quorum/warm-up.ts': code,
    'class/Paxos/warm-up.ts': code,
    'class/assignment.json': JSON.stringify({ exercises: { 'start/warm-up': 10 } }),
    'roster.csv': 'id,team\nada,Quorum\nben,Quorum\ncy,Paxos\ndi,Paxos\n',
  });
  const args = ['--out', 'results', '--roster', 'roster.csv', '--sandbox', 'auto'];
  await runCourseInProcess(folder, ['class', 'grade', 'class', ...args]);
  const course = await CourseClass.open(join(folder, 'results'), readCatalog(courseRoot));
  onTestFinished(() => course.close());
  const marking = await MarkingServer.open(course, 0);
  onTestFinished(() => marking.close());
  const page = await BrowserPage.open(browser!, marking.address);
  onTestFinished(() => page.close());
  const waitForText = (text: string) =>
    page.waitFor(`document.body?.innerText.includes(${JSON.stringify(text)})`);
  const listNames = () =>
    page.evaluate("[...document.querySelectorAll('nav .name')].map((one) => one.textContent)");
  const setPoints = async (points: string) => {
    await page.press('g');
    await page.type(points);
    await page.press('Escape');
  };

  await waitForText('With ben.');
  await waitForText('0 of 2 marked');
  expect(await listNames()).toEqual(['Quorum', 'ada', 'ben', 'Paxos']);
  await setPoints('7');
  await waitForText('Saved for ada and ben.');
  await page.press('m');
  await waitForText('cy, 2 of 2');
  await page.evaluate("document.querySelector('.team').click()");
  await setPoints('4');
  await waitForText('Saved for cy. To change it for di too');
  const { rows } = await course.gradebook();
  expect(rows.map(({ total }) => total)).toEqual([7, 7, 4, 0]);
  expect(rows.map(({ marked }) => marked)).toEqual([true, true, undefined, undefined]);

  await waitForText('varies');
  await page.evaluate("document.querySelector('nav ul ul li:last-child button').click()");
  await waitForText('di, 2 of 2');
  await page.press('p');
  await waitForText('ada, 1 of 2');

  // This is the narrowest that the panel gets. A word that's broken has two rectangles.
  const brokenWords = await page.evaluate(`
    document.querySelector('aside').style.width = '17rem';
    [...document.querySelectorAll('aside tr:not(.reason) td:first-child')].flatMap(({ firstChild }) =>
      [...firstChild.data.matchAll(/\\w+/g)].filter(({ 0: word, index }) => {
        const range = new Range();
        range.setStart(firstChild, index);
        range.setEnd(firstChild, index + word.length);
        return range.getClientRects().length > 1;
      }))`);
  expect(brokenWords).toEqual([]);
});
