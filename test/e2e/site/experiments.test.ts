// Tests the guided experiments on lesson pages.
import { expect, it } from 'vitest';
import { readLessons } from '../../../content/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { defineSample } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';
import { pollOptions, type Visitor } from './visitor.ts';

const addresses = readLessons(courseRoot)
  .filter(({ blocks }) => blocks.some((block) => block.type === 'simulation' && block.experiment))
  .flatMap(({ id }) => [`lessons/${id}/`, `zh-CN/lessons/${id}/`]);
const tierOf = defineSample(addresses, [
  'lessons/course/the-whole/',
  'zh-CN/lessons/course/the-whole/',
  'lessons/etcd/revisions/',
  'zh-CN/lessons/etcd/revisions/',
]);

/** What a browser's own bars leave of a 1366x768 laptop, and of a phone. */
const viewports = [
  [1366, 650],
  [390, 664],
] as const;

const player = "document.querySelector('.simulation')";

/** Clicks through to the last result, and lists the stops where the player left the window. */
const listOverflows = `(() => {
  const overflows = [];
  for (;;) {
    const { top, bottom } = ${player}.getBoundingClientRect();
    if (top < -1 || bottom > innerHeight + 1 || document.documentElement.scrollWidth > innerWidth)
      overflows.push(document.querySelector('.simulation-task').textContent);
    if (document.querySelector('[name=experiment]')) return overflows;
    document.querySelector('[name=predict], [name=next]').click();
  }
})()`;

function waitUntilReady({ tab }: Visitor): Promise<void> {
  const status = `(${player}?.scrollIntoView({ block: 'nearest', behavior: 'instant' }), ${player}?.dataset.status)`;
  return expect.poll(() => tab.evaluate(status), pollOptions).toBe('ready');
}

describeInBrowsers((context) => {
  for (const address of addresses)
    it(`${address} fits on a laptop and on a phone at every stop`, tierOf(address), async () => {
      const visitor = await context.visit('experiments', address);
      for (const [width, height] of viewports) {
        await visitor.tab.resize(width, height);
        await visitor.reload();
        await waitUntilReady(visitor);
        expect(await visitor.tab.evaluate(listOverflows), `at ${width} px`).toEqual([]);
      }
    });

  it('asks before it shows, works by keyboard, and leads to free play and back', async () => {
    const visitor = await context.visit('experiments', 'lessons/controllers/replicasets/');
    const press = async (...keys: string[]) => {
      for (const key of keys) await visitor.tab.press(key);
    };
    await waitUntilReady(visitor);
    await visitor.expectText('[name=next], [name=step], [name=choose]').toBe('');
    expect(await visitor.readText()).not.toContain('web-d');
    expect(await visitor.listA11yViolations()).toEqual([]);

    await visitor.click('[name=predict]', 'Nothing');
    await visitor.expectText(':focus').toBe('delete web-a');
    await press('Enter', 'Enter', 'Enter');
    await visitor.expectText('.simulation-task').toMatch(/^Not quite.*creates web-d/);
    await press('Enter', 'Enter', 'Tab');
    await visitor.expectText(':focus').toBe('Delete it');

    await visitor.click('[name=freePlay]');
    await visitor.click('.simulation-choices button', 'delete web-d');
    await visitor.expectText('.simulation-now').toContain('web-d is deleted');
    await visitor.click('[name=experiment]');
    await visitor.expectText('.simulation-task').toContain('Task 1 of 4');
    await visitor.expectText('.simulation-picture').toContain('web-a');
  });
});
