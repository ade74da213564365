import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readStoredFile, storeFiles } from './browser-storage.ts';
import { describeInBrowsers } from './in-browsers.ts';
import { setClock } from './set-clock.ts';
import { pollOptions } from './visitor.ts';

/** The warm-up was passed and one lesson was read, on December 27, 2026. */
const files: Record<string, string> = JSON.parse(
  readFileSync(join(import.meta.dirname, 'stored-by-fab300bd.json'), 'utf8'),
);

function withPass(exercise: string, firstPassedAt: number): typeof files {
  const progress = JSON.parse(files['.course/progress.json']!);
  progress.exercises[exercise] = { ...progress.exercises['start/warm-up'], firstPassedAt };
  return { ...files, '.course/progress.json': JSON.stringify(progress) };
}

describeInBrowsers((context) => {
  async function storeProgress(path: string, stored = files): Promise<void> {
    const earlier = await context.visit(path, 'search/');
    await earlier.waitFor('Search');
    await storeFiles(earlier, stored);
    await earlier.close();
    setClock(context.host, Date.UTC(2027, 0, 10));
  }

  it('the front page recaps after a week, and links to two questions', async () => {
    await storeProgress('recap');
    const visitor = await context.visit('recap');
    await visitor.expectText('#recap').toMatch(/Welcome back.*You stopped partway.*Next: /);
    expect(await visitor.listA11yViolations()).toEqual([]);
    await visitor.click('#recap a');
    await visitor.click('.question summary');
    expect(await visitor.tab.evaluate("document.querySelectorAll('.question').length")).toBe(2);
    await expect
      .poll(() => readStoredFile(visitor, '.course/progress.json'), pollOptions)
      .toContain('reviewedAt');
  });

  it('the workbench opens with the recap only once', async () => {
    await storeProgress('once');
    const visitor = await context.visit('once', 'workbench.html');
    await visitor.waitFor(/Welcome back.*two questions/s);
    await visitor.reload();
    await visitor.waitFor('Run tests');
  });

  it('asks which bug it is three days after a pass, and only once that day', async () => {
    await storeProgress('bug', withPass('etcd/watch', Date.UTC(2027, 0, 7)));
    const front = await context.visit('bug');
    await front.expectText('#recap').toMatch(/Welcome back.*a question/);
    await front.close();
    const visitor = await context.visit('bug', 'workbench.html');
    await visitor.waitFor(/Which bug is this\?.*\$ kubectl/is);
    expect(await visitor.listA11yViolations()).toEqual([]);
    await visitor.click('.question summary');
    await visitor.waitFor('From “');
    await expect
      .poll(() => readStoredFile(visitor, '.course/progress.json'), pollOptions)
      .toContain('reviewedAt');
    await visitor.reload();
    await visitor.waitFor('Run tests');
  });

  it('offers to continue even if no question is due', async () => {
    const visitor = await context.visit('nothing-due', 'workbench.html#recap');
    await visitor.click('#page a', 'Continue');
    await visitor.openWarmUp();
  });

  it('Continue opens the lesson that the recap names', async () => {
    const progress = JSON.stringify({
      format: 'course/progress/v1',
      skipped: {},
      exercises: {
        'start/warm-up': { firstPassedAt: Date.UTC(2027, 0, 7) },
        'etcd/watch': { firstPassedAt: Date.UTC(2027, 0, 7) },
      },
    });
    await storeProgress('continue', { ...files, '.course/progress.json': progress });
    const visitor = await context.visit('continue', 'workbench.html');
    await visitor.expectText('#page').toContain('Next: Cluster architecture');
    await visitor.click('#page a', 'Continue');
    await visitor.expectText('article h1').toContain('Cluster architecture');
  });
});
