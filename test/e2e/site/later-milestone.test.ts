import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { readReferenceSource } from '../../../grader/engine/testing/exercises.ts';
import { courseRoot } from '../../../grader/index.ts';
import { markGoalReached } from '../../../learner/index.ts';
import { nightly } from '../../support/nightly.ts';
import { storeFiles } from './browser-storage.ts';
import { finishCorePath } from './finish-core-path.ts';
import { describeInBrowsers } from './in-browsers.ts';

describeInBrowsers((context) => {
  it(
    'after the core path, Next leads through a chosen milestone and back to the choice',
    nightly,
    async () => {
      const earlier = await context.visit('later', 'search/');
      await earlier.waitFor('Search');
      await storeFiles(earlier, Object.fromEntries(finishCorePath()));
      await earlier.close();
      const visitor = await context.visit('later', 'workbench.html#summary');
      const readLesson = async (title: string) => {
        await visitor.expectText('article h1').toContain(title);
        // A lesson only counts as read if the page has first seen that its end is still ahead.
        await expect
          .poll(async () => {
            await visitor.click('article h1');
            await visitor.click('.more > summary');
            return visitor.tab.evaluate("document.querySelector('a.next .primary') !== null");
          })
          .toBe(true);
        await visitor.click('a.next .primary');
      };
      const pass = async (id: string) => {
        await visitor.waitFor('Go to the TODO');
        await visitor.paste(
          readReferenceSource(readCatalog(courseRoot).find((each) => each.id === id)!),
        );
        await visitor.waitFor('100 of 100');
        await visitor.waitUntilSaved();
        await visitor.click('#next');
      };

      for (const step of [
        'Checkpoint 8',
        'The end of the core path',
        'What you’ve built',
        'Choose a milestone',
      ])
        await visitor.click('#next', step);
      await context.expectDialog('confirm');
      await visitor.click('.later-milestones summary', 'Run a database');
      expect(await visitor.listA11yViolations()).toEqual([]);
      await visitor.click('.later-milestones [open] button', 'Choose this milestone');
      await readLesson('PersistentVolumes');
      await pass('controllers/pv-binder');
      await readLesson('StatefulSets');
      await pass('controllers/statefulset');
      await readLesson('CSI');
      await visitor.waitFor(/Checkpoint 12.*Run a database.*cluster goal counting-house/s);
      await visitor.click('#next', 'Choose a milestone');
      await context.expectDialog('confirm');
      await visitor.expectText('.later-milestones [data-reached] h4').toBe('Run a database');
    },
  );

  it(
    'lists the final project, and shows it in the summary once it is reached',
    nightly,
    async () => {
      const earlier = await context.visit('project');
      await earlier.waitFor(/Final project.*cluster goal concierge.*client library.*Epilogue/s);
      const files = Object.fromEntries(finishCorePath());
      const path = '.course/progress.json';
      const progress = ['concierge', 'florist'].reduce(
        (before, goal) => markGoalReached(before, goal, 1),
        JSON.parse(files[path]!),
      );
      await storeFiles(earlier, { ...files, [path]: JSON.stringify(progress) });
      await earlier.close();
      const visitor = await context.visit('project', 'workbench.html#summary');
      await visitor.waitFor(/Hands-on tasks.*✓ Final project.*✓ Write an operator/s);
      expect(await visitor.listA11yViolations()).toEqual([]);
    },
  );
});
