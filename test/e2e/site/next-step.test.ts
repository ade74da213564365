// Set SCREENSHOTS to a directory to save a picture of every stop.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { storeFiles } from './browser-storage.ts';
import { describeInBrowsers } from './in-browsers.ts';
import type { Visitor } from './visitor.ts';

const fit = 'scheduler/node-resources-fit';

async function capture({ tab }: Visitor, stop: string): Promise<void> {
  const folder = process.env.SCREENSHOTS;
  if (folder) writeFileSync(join(folder, `next-${stop}.png`), await tab.screenshot());
}

async function readToEnd(visitor: Visitor): Promise<void> {
  await expect
    .poll(async () => {
      await visitor.click('article h1');
      await visitor.click('.more > summary');
      return visitor.tab.evaluate("document.querySelector('a.next .primary') !== null");
    })
    .toBe(true);
}

describeInBrowsers((context) => {
  /** Opens a page for someone whose browser holds this progress, as 0.12.0 saved it. */
  async function visitWith(path: string, address: string, progress: object): Promise<Visitor> {
    const earlier = await context.visit(path, 'search/');
    await earlier.waitFor('Search');
    const text = JSON.stringify({ format: 'course/progress/v1', ...progress });
    const info = {
      format: 'course/workspace/v1',
      id: crypto.randomUUID(),
      courseVersion: '0.12.0',
    };
    await storeFiles(earlier, {
      '.course/progress.json': text,
      '.course/workspace.json': JSON.stringify(info),
    });
    await earlier.close();
    return context.visit(path, address);
  }
  const goTo = (visitor: Visitor, path: string, address: string): Promise<void> =>
    visitor.tab.goTo(context.host.urlOf(path) + address);

  it('stays put during a side lesson and a look ahead, and moves when a step is skipped', async () => {
    const visitor = await context.visit('detour', 'lessons/etcd/leases/');
    for (const lesson of ['etcd/leases', 'proxy/service-proxy']) {
      await goTo(visitor, 'detour', `lessons/${lesson}/`);
      await readToEnd(visitor);
      await visitor.expectText('a.next .item-title').toContain('Schedule your first Pod');
    }
    await capture(visitor, 'look-ahead');
    await goTo(visitor, 'detour', 'workbench.html#etcd/lease');
    await visitor.expectText('#next').toBe('Next: Schedule your first Pod');
    await visitor.waitUntilSaved();
    await goTo(visitor, 'detour', '');
    await visitor.expectText('#start-note').toBe('Schedule your first Pod');

    await visitor.click('nav a', 'Workbench');
    await visitor.openWarmUp();
    await visitor.click('#next', 'Skip to: Cluster architecture');
    await context.expectDialog('confirm');
    await visitor.expectText('a.next .item-title').toContain('Resource requests');
    await visitor.waitFor('on the first try');
    // `click` would scroll the page, and the bar gives way to the lesson's simulation.
    await visitor.tab.clickAt(600, Number(await visitor.tab.evaluate('innerHeight - 20')));
    await context.expectDialog('confirm');
    await visitor.expectText('article h1').toContain('Resource requests');
    await visitor.click('.site-name');
    await visitor.expectText('#start-note').toBe('Resource requests and limits');
    await visitor.expectText('a[data-id="course/the-whole"] .done-mark').toBe('');
    await visitor.expectText('a[data-id="course/the-whole"] .skip-mark').toContain('skipped');

    await visitor.click('.later-milestones summary', 'Run a database');
    await capture(visitor, 'choice');
    await visitor.click('.later-milestones [open] button', 'Choose this milestone');
    await visitor.expectText('article h1').toContain('PersistentVolumes');
    await visitor.click('.site-name');
    await visitor.click('button', 'Return to the core path');
    await visitor.expectText('article h1').toContain('Resource requests');
  });

  it.each([
    ['', 'needs the installed course', 'skipped'],
    ['zh-CN/', '需要安装版', '跳过'],
  ])(
    "passes over a checkpoint's task after three answers, at /%s",
    async (language, note, skipped) => {
      const path = `answered-${language.length}`;
      const visitor = await visitWith(path, `${language}workbench.html`, {
        current: { kind: 'exercise', id: fit },
        exercises: {
          'start/warm-up': { firstPassedAt: Date.now() },
          [fit]: { firstPassedAt: Date.now() },
        },
      });
      await goTo(visitor, path, `${language}workbench.html#checkpoint/${fit}`);
      for (let answer = 0; answer < 3; answer++)
        await visitor.click('#page .choice.right:not([data-taken=true]) summary');
      await visitor.expectText('#passed-over').toContain(note);
      await capture(visitor, `checkpoint-${language.length}`);
      await visitor.tab.evaluate(
        "addEventListener('beforeunload', (event) => void (sessionStorage.asked = event.defaultPrevented))",
      );
      await visitor.click('#next');
      await visitor.expectText('article h1').toContain('ReplicaSet');
      expect(await visitor.tab.evaluate('sessionStorage.asked')).toBe('false');
      await visitor.expectText('a.next small').toContain(note);
      await visitor.click('.site-name');
      await visitor.expectText('#start-note').toContain(note);
      await visitor.expectText('a[data-checkpoint]').not.toContain(skipped);
      await capture(visitor, `front-${language.length}`);
    },
  );

  it("a double click on Next doesn't skip the checkpoint that it opens", async () => {
    const visitor = await visitWith('double', `workbench.html#checkpoint/${fit}`, {
      skipped: {},
      exercises: {
        'start/warm-up': { firstPassedAt: Date.now() },
        [fit]: { firstPassedAt: Date.now() },
      },
    });
    await visitor.expectText('#next').toMatch(/^Skip to: ReplicaSets/);
    await visitor.expectText('#page .takeaways').toContain('A node can be full');
    await capture(visitor, 'takeaways');
    const click = (detail: number) =>
      visitor.tab.evaluate(
        `void document.querySelector('#next').dispatchEvent(new MouseEvent('click', { detail: ${detail}, cancelable: true }))`,
      );
    await visitor.tab.evaluate('void (window.confirm = (text) => void (window.asked = text))');
    await click(2);
    expect(await visitor.tab.evaluate("'asked' in window")).toBe(false);
    await click(1);
    expect(await visitor.tab.evaluate('asked')).toContain('Skip “Checkpoint 1”?');
    await visitor.waitUntilSaved();
    await goTo(visitor, 'double', '');
    await visitor.expectText('#start-note').toBe('Checkpoint 1');
  });

  it.each([
    ['', 'step 2, What a Pod requests, about'],
    ['zh-CN/', '第 2 步，Pod'],
  ])('the front page names the step to continue with, at /%s', async (language, step) => {
    const visitor = await visitWith(`step-${language.length}`, language, {
      skipped: { 'lesson course/the-whole': 1, 'lesson scheduler/resources': 1 },
      exercises: {
        'start/warm-up': { firstPassedAt: Date.now() },
        [fit]: { status: 'failed', passingSteps: ['Insufficient resources'] },
      },
    });
    await visitor.expectText('#start-note').toContain(step);
  });

  it('applies the choice and the skip that pages of 0.13.0 queued', async () => {
    const visitor = await context.visit('queued', 'search/');
    await visitor.waitFor('Search');
    const prefix = `course ${new URL(context.host.urlOf('queued')).pathname} note`;
    const queue = {
      [`${prefix} 1799429462362 0.1`]:
        '{"at":1799429462362,"milestone":"controllers/leader-election"}',
      [`${prefix} 1799429489859 0.2`]:
        '{"at":1799429489859,"skips":["lesson controllers/overview"]}',
    };
    await visitor.tab.evaluate(`void Object.assign(localStorage, ${JSON.stringify(queue)})`);
    await goTo(visitor, 'queued', '');
    await visitor.expectText('#start-note').toBe('Garbage collection and cascading deletion');
  });

  it('keeps the next step of someone who skipped ahead in 0.12.0', async () => {
    const visitor = await visitWith('released', '', {
      current: { kind: 'lesson', id: 'controllers/replicasets' },
      lessons: { 'controllers/replicasets': { readAt: Date.now(), keepsPath: true } },
    });
    await visitor.expectText('#start[href$="#controllers/replicaset"]').toBe('Continue');
    await visitor.click('nav a', 'Workbench');
    await expect
      .poll(() => visitor.tab.evaluate('location.hash'), { timeout: 90_000 })
      .toBe('#controllers/replicaset');
  });
});
