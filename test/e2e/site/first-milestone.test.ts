// Follows a new visitor from the front page to the first milestone. The keyboard only enters code.
// Set SCREENSHOTS to a directory to save a picture of every stop, and DARK=1 for dark mode.
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { courseRoot } from '../../../grader/index.ts';
import { nightly } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';

const fitSolution = readFileSync(
  join(courseRoot, 'grader/answer-keys/scheduler/node-resources-fit/reference.ts'),
  'utf8',
);

describeInBrowsers((context) => {
  async function walk(width: number): Promise<void> {
    const visitor = await context.visit(`milestone-${width}`);
    const { tab } = visitor;
    const showPane = (name: string) => width < 860 && visitor.click('#tabs button', name);
    const inspect = async (stop: string) => {
      expect(await visitor.listA11yViolations(), stop).toEqual([]);
      expect(await tab.evaluate('document.documentElement.scrollWidth'), stop).toBeLessThanOrEqual(
        width,
      );
      const folder = process.env.SCREENSHOTS;
      if (folder)
        writeFileSync(join(folder, `${context.name}-${width}-${stop}.png`), await tab.screenshot());
    };
    const readLesson = async (title: string, stop: string) => {
      await visitor.expectText('article h1').toContain(title);
      await visitor.click('.more > summary');
      await tab.evaluate(
        "document.querySelector('.simulation').scrollIntoView({ behavior: 'instant' })",
      );
      for (const step of ['1', '2', '3']) {
        await visitor.click('[name=step][aria-disabled=false]');
        await visitor.expectText('.simulation-now .simulation-entry > span').toBe(step);
      }
      await inspect(stop);
      await visitor.click('a.next');
    };

    await tab.resize(width, 768);
    await visitor.waitFor('6 replicas');
    await visitor.click('button', 'the first');
    await visitor.click('.cm-line', 'const index');
    for (const key of ['End', ...'ready.sort((a,b)=>a.pods-b.pods);']) await tab.press(key);
    await visitor.waitFor('Well done!');
    await inspect('1-front');

    await visitor.click('#praise a');
    await visitor.expectText('#headline').toContain('Passed');
    await visitor.expectText('#cluster .node').toContain('node-2');
    await inspect('2-warm-up');
    await visitor.click('#next');
    await readLesson('Cluster architecture', '3-lesson');
    await readLesson('Resource requests', '4-lesson');

    await visitor.click('#hints button', 'Show a hint');
    await visitor.expectText('#cluster').toContain('uses the reference solution');
    await inspect('5-task');
    await showPane('Code');
    await visitor.paste(fitSolution);
    await visitor.waitFor('Milestone 1 of 5 reached');
    await visitor.expectText('#cluster').toContain('Your code runs');
    await inspect('6-milestone');
    await visitor.click('.milestone-reached button', 'Download');
    const zip = join(context.folder, 'my-cluster.zip');
    await expect.poll(() => existsSync(zip) && statSync(zip).size > 0).toBe(true);
    rmSync(zip);
    // WebKit's download bar takes some of the viewport.
    await tab.resize(width, 768);

    await visitor.click('#verdict a', 'Watch it run');
    await visitor.waitFor('Back to the task');
    await visitor.skipScene();
    await visitor.expectText('.caption .pass').toContain('✓');
    await inspect('7-scene');
    await visitor.click('#next');
    await visitor.expectText('article h1').toBe('ReplicaSets');
  }

  it('Next leads through the first milestone on a laptop', () => walk(1366));
  it('Next leads through the first milestone on a phone', nightly, () => walk(390));
});
