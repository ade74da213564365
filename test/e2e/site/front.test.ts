// Tests the front page with the mouse.
import { expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';
import type { Visitor } from './visitor.ts';

const expectRunningPods = (visitor: Visitor) =>
  expect.poll(
    () =>
      visitor.tab.evaluate(
        "[...document.querySelectorAll('.node')].map((node) => node.querySelectorAll('.running').length).join(' ')",
      ),
    { timeout: 90_000 },
  );

describeInBrowsers((context) => {
  it('the cluster reacts to clicks and code edits, and Start opens the warm-up', async () => {
    const visitor = await context.visit('front');
    await visitor.waitFor('6 replicas');
    console.info(
      `${context.name} loaded ${context.host.gzipBytes} bytes (gzip) for the front page`,
    );
    await visitor.click('button', '−');
    await visitor.click('button', 'the last');
    await expectRunningPods(visitor).toBe('0 0 5');
    await visitor.click('.cm-line', 'const index');
    for (const key of ['End', ...'null.x']) await visitor.tab.press(key);
    await visitor.waitFor(/Your function failed.*✗ failed/s);
    expect(await visitor.listA11yViolations()).toEqual([]);
    await visitor.click('#start');
    await visitor.waitFor('Schedule your first Pod');
  });

  it('praises an even spread, keeps the nodes in view on a phone, and survives a reload', async () => {
    const visitor = await context.visit('praise');
    await visitor.tab.resize(390, 700);
    await visitor.waitFor(/6 replicas.*Can you spread/s);
    await visitor.click('button', 'the first');
    await visitor.click('.cm-line', 'const index');
    await visitor.tab.press('End');
    await visitor.insert('ready.sort((a, b) => a.pods - b.pods);');
    await visitor.waitFor('Well done!');
    await visitor.tab.evaluate("document.querySelector('#code').scrollIntoView()");
    const [nodesTop, gap] = (await visitor.tab.evaluate(`(() => {
      const [nodes, code] = ['.nodes', '#code'].map((each) => document.querySelector(each).getBoundingClientRect());
      return [nodes.top, code.top - nodes.bottom];
    })()`)) as number[];
    expect(nodesTop).toBeGreaterThan(0);
    expect(gap).toBeGreaterThan(0);
    await visitor.reload();
    await visitor.waitFor(/ready\.sort.*Well done!/s);
    await expectRunningPods(visitor).toBe('2 2 2');
    expect(await visitor.listA11yViolations()).toEqual([]);
    await visitor.click('#praise a');
    await visitor.waitFor('100 of 100');
  });

  it('the narration can be paused, stepped and reread', async () => {
    const visitor = await context.visit('narration');
    await visitor.waitFor('6 replicas');
    await visitor.click('#pause');
    await visitor.click('button', '+');
    await visitor.waitFor('now asks for 7 Pods');
    await visitor.click('#step');
    await visitor.waitFor('The Deployment controller scales its ReplicaSet to 7');
    await visitor.click('#back');
    await visitor.waitFor('now asks for 7 Pods');
    await visitor.click('#pause', 'Play');
    await visitor.waitFor('All is well');
  });

  it('replaces a deleted Pod and the Pods of a powered-off node', nightly, async () => {
    const visitor = await context.visit('deeds');
    await visitor.waitFor('6 replicas');
    await visitor.click('button', 'the first');
    await expectRunningPods(visitor).toBe('6 0 0');
    await visitor.click('.running button');
    await visitor.waitFor('so it creates 1');
    await visitor.click('[role=switch]');
    await visitor.waitFor('marks node-1 as not ready');
    await expectRunningPods(visitor).toBe('0 6 0');
    expect(await visitor.listA11yViolations()).toEqual([]);
  });

  it('shows an error if the cluster fails to start', async () => {
    context.host.replacements.set('playground.js', 'throw new Error()');
    await (await context.visit('broken')).waitFor('The cluster failed to start');
  });

  it.runIf(context.name === 'Chromium')(
    'respects prefers-reduced-motion and fits a phone screen',
    async () => {
      const visitor = await context.visit('still', 'THIRD-PARTY-LICENSES.txt');
      const { tab } = visitor;
      await tab.emulateMedia!({
        'prefers-reduced-motion': 'reduce',
        'prefers-color-scheme': 'dark',
      });
      await tab.resize(390, 844);
      await tab.goTo(context.host.urlOf('still'));
      await visitor.waitFor('All is well');
      await tab.evaluate('void (Element.prototype.animate = () => (window.hasMoved = true))');
      await visitor.click('button', '+');
      await visitor.waitFor(/5 replicas.*The kubelet/s);
      expect(
        await tab.evaluate('[window.hasMoved, document.documentElement.scrollWidth <= 390]'),
      ).toEqual([null, true]);
      expect(await visitor.listA11yViolations()).toEqual([]);
    },
  );
});
