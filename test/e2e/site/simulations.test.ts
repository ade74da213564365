// Tests the simulations and diagrams on lesson pages, at the size of a phone.
import { expect, it } from 'vitest';
import { readCourse } from '../../../web/reading/course.ts';
import { createReferenceRunner } from '../../../web/simulation/worker/reference-runner.ts';
import { nightly } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';
import type { Visitor } from './visitor.ts';

const course = await readCourse();
const lessons = course.lessons.flatMap(({ id, blocks }) =>
  blocks.flatMap((block) => (block.type === 'simulation' ? [{ id, simulation: block.name }] : [])),
);
const [revisions, store] = ['lessons/etcd/revisions/', 'etcd/mvcc-store'];
/** One lesson for each kind of picture: panels, the Raft ring and a cluster. The rest run nightly. */
const sampleLessonIds = ['etcd/revisions', 'etcd/raft-elections', 'controllers/replicasets'];
/** More than any lesson asks for. Only the story ends by itself, before the length limit. */
const lessonSteps = 40;
const maxSteps = 2000;

const query = (selector: string): string => `document.querySelector('${selector}')`;
const poll = ({ tab }: Visitor, expression: string) =>
  expect.poll(() => tab.evaluate(expression), { timeout: 60_000 });
const waitForStatus = (visitor: Visitor, status = 'ready') =>
  poll(visitor, `${query('.simulation')}?.dataset.status`).toBe(status);
const waitForPage = (visitor: Visitor) =>
  poll(visitor, `${query('article')} && document.readyState`).toBe('complete');
const read = ({ tab }: Visitor, part: string) =>
  tab.evaluate(`${query(`.simulation-${part}`)}.textContent`) as Promise<string>;
const readNarration = ({ tab }: Visitor) =>
  tab.evaluate("[...document.querySelectorAll('.simulation-entry p')].map((p) => p.textContent)");
const scrollToButtons = ({ tab }: Visitor) =>
  tab.evaluate(
    `void ${query('.simulation-buttons, .simulation-moves')}.scrollIntoView({ block: 'end' })`,
  );

async function click(visitor: Visitor, ...labels: string[]): Promise<void> {
  for (const label of labels) {
    await visitor.click('.simulation-controls button', label);
    await waitForStatus(visitor);
  }
}

/** Returns the narration of a run in Node. */
function narrate(id: string, steps: number, seed = 1): string[] {
  const { code, parts } = course.simulations.get(id)!.asset;
  const result = createReferenceRunner().execute({
    begin: { simulation: code, parts, seed },
    inputs: Array(steps).fill({ do: 'step' }),
  });
  if (result.type === 'error') throw new Error(result.message);
  return result.frames.map(({ sentences }) => sentences.join(' '));
}

/** Clicks Step until it's disabled, at most `steps` times, and checks the layout after each. */
async function stepThrough({ tab }: Visitor, steps: number): Promise<void> {
  const batch = `(async () => {
    const [player, button] = [${query('.simulation')}, ${query('[name=step]')}];
    const { top } = button.getBoundingClientRect();
    for (let step = 0; step < ${lessonSteps} && button.ariaDisabled === 'false'; step++) {
      button.click();
      await new Promise((resolve) => new MutationObserver((_, observer) => resolve(observer.disconnect()))
        .observe(player, { attributeFilter: ['data-status'] }));
      if (Math.abs(button.getBoundingClientRect().top - top) > 2) return 'Step moved';
      if (document.documentElement.scrollWidth > innerWidth) return 'the page overflows';
    }
    return player.dataset.status;
  })()`;
  for (let done = 0; done < steps; done += lessonSteps)
    expect(await tab.evaluate(batch)).toBe('ready');
}

// Reaching the length limit is slow in a browser, so only one simulation does it there.
for (const id of course.simulations.keys())
  it(`${id} runs to its end in Node`, nightly, () => {
    expect(narrate(id, maxSteps)).not.toContain('');
  });

describeInBrowsers((context) => {
  async function openLesson(address: string): Promise<Visitor> {
    const visitor = await context.visit('simulations', address);
    await visitor.tab.resize(390, 780);
    await waitForPage(visitor);
    await visitor.tab.evaluate(`${query('.more')}.open = true`);
    return visitor;
  }

  async function openSimulation(address: string, status?: string): Promise<Visitor> {
    const visitor = await openLesson(address);
    await scrollToButtons(visitor);
    await waitForStatus(visitor, status);
    if (status) return visitor;
    if (await visitor.tab.evaluate(`${query('[name=freePlay]')} !== null`))
      await click(visitor, 'Free play', 'Reset');
    await scrollToButtons(visitor);
    return visitor;
  }

  for (const { id, simulation } of lessons) {
    const tier = sampleLessonIds.includes(id) ? {} : nightly;
    it(`${id} plays ${simulation} as Node does`, tier, async () => {
      const visitor = await openSimulation(`lessons/${id}/`);
      await stepThrough(visitor, lessonSteps);
      expect(await readNarration(visitor)).toEqual(narrate(simulation, lessonSteps));
    });
  }

  for (const [id, simulation, options] of [
    ['course/the-whole', 'course/story', nightly],
    ['apiserver/requests', 'apiserver/request-info', { ...nightly, timeout: 1_200_000 }],
  ] as const) {
    it(`steps ${simulation} to its end`, options, async () => {
      const visitor = await openSimulation(`lessons/${id}/`);
      await stepThrough(visitor, maxSteps);
      expect(await read(visitor, 'now')).toContain('reset to start over');
      await click(visitor, 'Reset', 'Step');
      expect(await readNarration(visitor)).toEqual(narrate(simulation, 1));
    });
  }

  it('goes back, branches off with a choice, starts a new run and resets', async () => {
    const visitor = await openSimulation(revisions);
    await click(visitor, 'Step', 'Step', 'Step', 'Back', 'Back');
    expect(await readNarration(visitor)).toEqual(narrate(store, 1));
    await click(visitor, 'disconnect watcher 2');
    expect(await read(visitor, 'now')).toMatch(/^2 You: disconnect watcher 2/);
    await click(visitor, 'Step', 'reconnect watcher 2', 'New run', 'Step');
    expect(await readNarration(visitor)).toEqual(narrate(store, 1, 2));
    await click(visitor, 'Reset', 'Step', 'Step');
    expect(await readNarration(visitor)).toEqual(narrate(store, 2));
  });

  it('says why a choice is unavailable, in Chinese too, and passes axe', async () => {
    const visitor = await openSimulation('zh-CN/lessons/apiserver/overview/');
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
    const visitor = await openSimulation(revisions);
    await click(visitor, 'Play');
    await poll(visitor, `${query('.simulation-history')}.childElementCount`).toBeGreaterThan(1);
    await click(visitor, 'Pause', 'Play');
    expect(await read(visitor, 'buttons')).toContain('Pause');
    await visitor.tab.evaluate('void scrollTo(0, 0)');
    await poll(visitor, `${query('.simulation-buttons')}.textContent`).toContain('Play');
  });

  it('works by keyboard, and keeps the focus on a button that changes', async () => {
    const visitor = await openSimulation(revisions);
    const press = async (...keys: string[]): Promise<unknown> => {
      for (const key of keys) await visitor.tab.press(key);
      await waitForStatus(visitor);
      return visitor.tab.evaluate('document.activeElement.textContent');
    };
    await visitor.tab.evaluate(`${query('.simulation-log')}.focus()`);
    expect(await press('Tab', 'Tab', 'Tab', 'Tab', 'Enter', 'Enter')).toBe('Step');
    expect(await readNarration(visitor)).toEqual(narrate(store, 2));
    await press('Tab', 'ArrowUp');
    expect(await press('Tab', 'Tab', 'Enter')).toBe('reconnect watcher 1');
    expect(await visitor.tab.evaluate(`${query('.simulation select')}.value`)).toBe('Slow');
  });

  it("offers an item's choices in the picture, by mouse and by keyboard", async () => {
    const visitor = await openSimulation('lessons/etcd/raft-elections/');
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
    const visitor = await openLesson('lessons/apiserver/requests/');
    expect(listAssets()).toEqual(['reading.js']);
    await scrollToButtons(visitor);
    await waitForStatus(visitor);
    expect(listAssets()).toEqual(['reading.js', 'request-info.reference.json', 'simulation.js']);
    expect(context.host.gzipBytes).toBeLessThan(150_000);
  });

  it.each(['simulation.js', '.reference.json'])('can retry if %s fails to load', async (name) => {
    const { host } = context;
    host.transform = (content) =>
      [...host.loaded].some(([path, file]) => path.endsWith(name) && file === content)
        ? '{'
        : content;
    const visitor = await openSimulation('lessons/scheduler/overview/', 'failed');
    expect(await read(visitor, 'error')).toContain('Couldn’t load the simulation.');
    host.transform = (content) => content;
    await click(visitor, 'Try again');
    await visitor.tab.press('Enter');
    await waitForStatus(visitor);
    expect(await readNarration(visitor)).toEqual(narrate('scheduler/node-resources-fit', 1));
  });

  it.runIf(context.name === 'Chromium')('animates nothing with reduced motion', async () => {
    const visitor = await openSimulation('lessons/scheduler/overview/');
    await visitor.tab.emulateMedia!({ 'prefers-reduced-motion': 'reduce' });
    await poll(visitor, 'document.getAnimations().length').toBe(0);
    await click(visitor, 'Step', 'Step');
    expect(await visitor.tab.evaluate('document.getAnimations().length')).toBe(0);
  });

  it.runIf(context.name === 'Chromium')(
    'shows just the first frame without JavaScript',
    async () => {
      const visitor = await openLesson(revisions);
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
    const visitor = await openLesson(prefix + revisions);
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
