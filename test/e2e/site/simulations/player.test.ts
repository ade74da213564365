// Tests the simulation player and the diagrams on lesson pages.
import { expect, it } from 'vitest';
import { describeInBrowsers } from '../in-browsers.ts';
import {
  click,
  course,
  narrate,
  openLesson,
  openSimulation,
  poll,
  query,
  read,
  readNarration,
  scrollToButtons,
  waitForStatus,
} from './drive-player.ts';

const revisions = 'lessons/etcd/revisions/';
const store = 'etcd/mvcc-store';

describeInBrowsers((context) => {
  it('goes back, branches off with a choice, starts a new run and resets', async () => {
    const visitor = await openSimulation(context, revisions);
    await click(visitor, 'Step', 'Step', 'Step', 'Back', 'Back');
    expect(await readNarration(visitor)).toEqual(narrate(store, 1));
    await click(visitor, 'disconnect watcher 2');
    expect(await read(visitor, 'now')).toMatch(/^2 You: disconnect watcher 2/);
    await click(visitor, 'Step', 'reconnect watcher 2', 'New run', 'Step');
    expect(await readNarration(visitor)).toEqual(narrate(store, 1, 2));
    await click(visitor, 'Reset', 'Step', 'Step');
    expect(await readNarration(visitor)).toEqual(narrate(store, 2));
  });

  it('plays a challenge with an undo and a reset, replays the win, and offers the next', async () => {
    const visitor = await openSimulation(context, 'lessons/etcd/raft-logs/');
    const wait = 'run until a role changes';
    await click(visitor, 'challenge 2: longest log', wait, 'Undo', 'show a hint');
    expect(await read(visitor, 'challenge')).toMatch(/^Challenge 2: .* Hint 1: /);
    await click(visitor, 'Start over');
    expect(await readNarration(visitor)).toHaveLength(2);
    await visitor.tab.evaluate(`${query('.simulation-folded')}.open = true`);
    const propose = (value: string) => `propose "${value}" to node 1`;
    await click(visitor, 'disconnect node 1', propose('a'), propose('b'), wait, wait, wait, wait);
    await click(visitor, 'stop node 2', 'reconnect node 1');
    for (let count = 0; count < 8; count++) {
      if (!(await read(visitor, 'challenge')).startsWith('You broke')) await click(visitor, wait);
    }
    expect(await read(visitor, 'challenge')).toMatch(/^You broke Raft!/);
    expect(await visitor.listA11yViolations()).toEqual([]);
    await click(visitor, 'Step', 'Step', 'Step', 'Step', 'Step');
    expect(await read(visitor, 'now')).toContain('This is where the safeguard stops your attack.');
    await click(visitor, 'challenge 3: forget votes');
    expect(await read(visitor, 'challenge')).toMatch(/^Challenge 3: /);
    await visitor.leaveWith("location.href = '../../../'");
    await poll(
      visitor,
      "document.querySelector('[data-challenge][data-done]')?.dataset.challenge",
    ).toBe('longest');
  });

  it('says why a choice is unavailable, in Chinese too, and passes axe', async () => {
    const visitor = await openSimulation(context, 'zh-CN/lessons/apiserver/overview/');
    await click(visitor, '单步', '不指定版本');
    expect(await read(visitor, 'note')).toMatch(/^这个操作现在不可用。 .+。$/);
    expect(await readNarration(visitor)).toHaveLength(2);
    for (const scheme of ['light', 'dark']) {
      await visitor.tab.emulateMedia?.({ 'prefers-color-scheme': scheme });
      await poll(visitor, 'document.getAnimations().length').toBe(0);
      expect(await visitor.listA11yViolations()).toEqual([]);
    }
  });

  it('plays until it is paused or scrolled off screen', async () => {
    const visitor = await openSimulation(context, revisions);
    await click(visitor, 'Play');
    await poll(visitor, `${query('.simulation-history')}.childElementCount`).toBeGreaterThan(1);
    await click(visitor, 'Pause', 'Play');
    expect(await read(visitor, 'buttons')).toContain('Pause');
    await visitor.tab.evaluate('void scrollTo(0, 0)');
    await poll(visitor, `${query('.simulation-buttons')}.textContent`).toContain('Play');
  });

  it('works by keyboard, and keeps the focus on a button that changes', async () => {
    const visitor = await openSimulation(context, revisions);
    const press = async (...keys: string[]): Promise<unknown> => {
      for (const key of keys) await visitor.tab.press(key);
      await waitForStatus(visitor);
      return visitor.tab.evaluate('document.activeElement.textContent');
    };
    await visitor.tab.evaluate(`${query('.simulation-log')}.focus()`);
    expect(await press('Tab', 'Tab', 'Tab', 'Tab', 'Enter', 'Enter')).toBe('Step');
    expect(await readNarration(visitor)).toEqual(narrate(store, 2));
    await press('Tab', 'Tab', 'ArrowUp');
    expect(await press('Tab', 'Tab', 'Enter')).toBe('reconnect watcher 1');
    expect(await visitor.tab.evaluate(`${query('.simulation select')}.value`)).toBe('Slow');
  });

  it("offers an item's choices in the picture, by mouse and by keyboard", async () => {
    const visitor = await openSimulation(context, 'lessons/etcd/raft-elections/');
    const menu = '.simulation-menu:popover-open';
    const press = async (...keys: string[]): Promise<unknown> => {
      for (const key of keys) await visitor.tab.press(key);
      await waitForStatus(visitor);
      return visitor.tab.evaluate('document.activeElement.ariaLabel');
    };
    expect(await visitor.readText()).not.toContain('stop node 2');
    await visitor.click('button[aria-label="Choices for node 2"]');
    await visitor.expectText(`${menu} [aria-disabled=true]`).toContain('node 2 is a follower.');
    expect(await visitor.listA11yViolations()).toEqual([]);
    await visitor.click(`${menu} button`, 'stop node 2');
    await visitor.expectText('.simulation-now').toContain('Node 2 stops.');
    await visitor.expectText(menu).toBe('');

    await visitor.tab.evaluate(`${query('.simulation-target:last-child > button')}.focus()`);
    expect(await press('Enter', 'Tab', 'Escape')).toBe('Choices for node 3');
    expect(await press('Enter', 'Tab', 'Tab', 'Enter')).toBe('Choices for node 3');
    expect(await read(visitor, 'now')).toContain('You: disconnect node 3');

    await visitor.click('.simulation summary', 'Choices in the picture (12)');
    await click(visitor, 'restart node 2');
    expect(await visitor.readText()).toContain('stop node 2');
  });

  it('loads two files, and only when the reader gets near', async () => {
    const listAssets = (): string[] =>
      [...context.host.loaded.keys()]
        .flatMap((path) => /[^/]+\.js(?:on)?$/.exec(path) ?? [])
        .sort();
    const visitor = await openLesson(context, 'lessons/apiserver/requests/');
    expect(listAssets()).toEqual(['reading.js']);
    await scrollToButtons(visitor);
    await waitForStatus(visitor);
    expect(listAssets()).toEqual(['reading.js', 'request-info.reference.json', 'simulation.js']);
    expect(context.host.gzipBytes).toBeLessThan(150_000);
  });

  it.each(['simulation.js', '.reference.json'])('can retry if %s fails to load', async (name) => {
    const { host } = context;
    host.transform = (content, file) => (file.endsWith(name) ? '{' : content);
    const visitor = await openSimulation(context, 'lessons/scheduler/overview/', 'failed');
    expect(await read(visitor, 'error')).toContain('Couldn’t load the simulation.');
    host.transform = (content) => content;
    await click(visitor, 'Try again');
    await visitor.tab.press('Enter');
    await waitForStatus(visitor);
    expect(await readNarration(visitor)).toEqual(narrate('scheduler/node-resources-fit', 1));
  });

  it.runIf(context.name === 'Chromium')('animates nothing with reduced motion', async () => {
    const visitor = await openSimulation(context, 'lessons/scheduler/overview/');
    await visitor.tab.emulateMedia!({ 'prefers-reduced-motion': 'reduce' });
    await poll(visitor, 'document.getAnimations().length').toBe(0);
    await click(visitor, 'Step', 'Step');
    expect(await visitor.tab.evaluate('document.getAnimations().length')).toBe(0);
  });

  it.runIf(context.name === 'Chromium')(
    'shows just the first frame without JavaScript',
    async () => {
      const visitor = await openLesson(context, revisions);
      await visitor.tab.disableJavaScript!();
      await visitor.reload();
      await visitor.waitFor('Turn on JavaScript to play it.');
      expect(await read(visitor, 'picture')).toContain('watcher 1');
      expect(await visitor.readText()).toContain(narrate(store, 0)[0]);
      expect(await visitor.readText()).toContain('Where will it be after both writes?');
      expect(await visitor.readText()).not.toMatch(
        /Free play|Run it with your code|share revision/,
      );
    },
  );

  it.each(['', 'zh-CN/'])('shows every diagram in /%slessons whole and legible', async (prefix) => {
    const visitor = await openLesson(context, prefix + revisions);
    // Moving the diagrams to one page is much faster than opening every lesson.
    const illegible = await visitor.tab.evaluate(`(async () => {
      for (const id of ${JSON.stringify(course.lessons.map(({ id }) => id))}) {
        const html = await (await fetch('../../' + id + '/')).text();
        ${query('article')}.append(...new DOMParser().parseFromString(html, 'text/html').querySelectorAll('.diagram'));
      }
      return [...document.querySelectorAll('.diagram pre')]
        .filter((pre) => pre.scrollWidth > pre.clientWidth || parseFloat(getComputedStyle(pre).fontSize) < 9)
        .map((pre) => pre.ariaLabel);
    })()`);
    expect(illegible).toEqual([]);
  });
});
