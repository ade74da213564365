// The front page, with the mouse.
import { expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { inBrowsers } from './in-browsers.ts';
import type { Visitor } from './visitor.ts';

const countRunning = (visitor: Visitor) =>
  expect.poll(
    () =>
      visitor.tab.read(
        "[...document.querySelectorAll('.node')].map((node) => node.querySelectorAll('.running').length).join(' ')",
      ),
    { timeout: 90_000 },
  );

inBrowsers((stage) => {
  it('the cluster answers a click and a changed line, and Start leads to the warm-up', async () => {
    const visitor = await stage.visit('front');
    await visitor.waitFor('6 replicas');
    console.info(`${stage.name} loaded ${stage.host.gzipBytes} bytes (gzip) for the front page`);
    await visitor.click('button', '−');
    await visitor.click('button', 'the last');
    await countRunning(visitor).toBe('0 0 5');
    await visitor.click('.cm-line', 'const index');
    for (const key of ['End', ...'null.x']) await visitor.tab.press(key);
    await visitor.waitFor('Your function failed');
    expect(await visitor.listBarriers()).toEqual([]);
    await visitor.click('#start');
    await visitor.waitFor('Schedule your first Pod');
  });

  it('a deleted Pod and the Pods of a node that is off come back', nightly, async () => {
    const visitor = await stage.visit('deeds');
    await visitor.waitFor('6 replicas');
    await visitor.click('button', 'the first');
    await countRunning(visitor).toBe('6 0 0');
    await visitor.click('.running button');
    await visitor.waitFor('so it creates 1');
    await visitor.click('[role=switch]');
    await visitor.waitFor('marks node-1 as not ready');
    await countRunning(visitor).toBe('0 6 0');
    expect(await visitor.listBarriers()).toEqual([]);
  });

  it('says so if the cluster does not start', async () => {
    stage.host.edit = (content) =>
      content.includes('Nothing has noticed yet') ? 'throw new Error()' : content;
    await (await stage.visit('broken')).waitFor('The cluster failed to start');
  });

  it.runIf(stage.name === 'Chromium')('is still for those who ask, and fits a phone', async () => {
    const visitor = await stage.visit('still', 'THIRD-PARTY-LICENSES.txt');
    const { tab } = visitor;
    await tab.prefer!({ 'prefers-reduced-motion': 'reduce', 'prefers-color-scheme': 'dark' });
    await tab.resize(390, 844);
    await tab.goTo(stage.host.addressOf('still'));
    await visitor.waitFor('All is well');
    await tab.read('void (Element.prototype.animate = () => (window.hasMoved = true))');
    await visitor.click('button', '+');
    await visitor.waitFor(/5 replicas.*The kubelet/s);
    expect(
      await tab.read('[window.hasMoved, document.documentElement.scrollWidth <= 390]'),
    ).toEqual([null, true]);
    expect(await visitor.listBarriers()).toEqual([]);
  });
});
