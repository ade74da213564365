// Checks that the workbench behaves like a normal web page.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';
import type { Visitor } from './visitor.ts';

const solution = 'return nodes.filter(n=>n.ready).sort((a,b)=>a.pods-b.pods)[0]?.name??null;//';

const poll = ({ tab }: Visitor, expression: string) =>
  expect.poll(() => tab.evaluate(expression).catch(() => ''), { timeout: 60_000 });
const textOf = (selector: string) => `document.querySelector('${selector}').textContent`;

describeInBrowsers((context) => {
  const visit = (path: string, hash: string) => context.visit(path, `workbench.html${hash}`);

  it('a pass is announced without taking focus from the editor, and Next opens the next lesson', async () => {
    const visitor = await visit('pass', '#start/warm-up');
    await visitor.openWarmUp();
    await poll(visitor, textOf('#screen-text')).toMatch(/Don't modify the array.*6 Pods/);
    await visitor.writeBeforeReturn('null.x;');
    await poll(visitor, textOf('[role=status]#verdict')).toMatch(/0 of 100.*failure on line 12/);
    await visitor.typeBeforeReturn(solution);
    await poll(visitor, textOf('#verdict')).toMatch('Passed: 100 of 100');
    await visitor.waitFor(/The editor has the keyboard.*Esc, then: .*\] next/s);
    expect(await visitor.readText()).not.toMatch(/press \]|Press w|(?<!then) s,? to see/);
    expect(await visitor.tab.evaluate('document.activeElement.className')).toMatch('cm-content');
    expect(await visitor.listA11yViolations()).toEqual([]);

    await visitor.clickInTerminal('solution  ');
    await visitor.waitFor('Reference solution');
    await visitor.tab.evaluate(`navigation.addEventListener('navigate', (event) => {
      window.asked = event.destination.url;
      event.preventDefault();
    }, { once: true })`);
    await visitor.click('#next', 'Next: Cluster architecture: from one command to three Pods');
    await poll(visitor, 'window.asked').toMatch(/\/pass\/lessons\/course\/the-whole\/$/);
    await visitor.click('nav a', 'Contents');
    await poll(visitor, 'location.hash').toBe('#contents');
    await visitor.tab.evaluate('history.back()');
    await poll(visitor, textOf('#verdict')).toMatch('Passed: 100 of 100');
  });

  it('the URL and the screen stay in sync', async () => {
    const visitor = await visit('address', '#etcd/mvc-store');
    const { tab } = visitor;
    await visitor.waitFor('There is nothing at #etcd/mvc-store.');
    await visitor.click('#lost a', '#etcd/mvcc-store');
    await poll(visitor, textOf('#file-name')).toBe('etcd/mvcc-store.ts');
    expect(await visitor.readText()).not.toContain('is nothing at');
    await visitor.clickInTerminal('Verdict');
    await visitor.waitFor('[Verdict]');
    await tab.press('p');
    await poll(visitor, 'location.hash').toMatch('#simulation/etcd/');
    expect(await tab.evaluate('document.title')).toMatch(/^Simulation: .* · Build a small/);
    await tab.evaluate('history.back()');
    await visitor.waitFor('[Verdict]');
    await tab.evaluate('history.forward()');
    await poll(visitor, 'document.title').toMatch('Simulation: ');
    await tab.evaluate('void (window.isOld = true, location.reload())');
    await poll(visitor, '!window.isOld && document.title').toMatch('Simulation: ');
  });

  it('opens data stored by the first release with its progress intact', async () => {
    const files = readFileSync(join(import.meta.dirname, 'stored-by-fab300bd.json'), 'utf8');
    context.host.transform = () => '<link rel="icon" href="data:,">An empty page';
    const earlier = await visit('stored', '');
    await earlier.waitFor('An empty page');
    await earlier.tab.evaluate(`new Promise((resolve) => {
      const request = indexedDB.open('course /stored/', 1);
      request.onupgradeneeded = () => request.result.createObjectStore('files');
      request.onsuccess = () => {
        const writing = request.result.transaction('files', 'readwrite');
        for (const [path, text] of Object.entries(${files})) writing.objectStore('files').put(text, path);
        writing.oncomplete = () => resolve(null);
      };
    })`);
    await earlier.close();
    context.host.transform = (content) => content;
    const visitor = await visit('stored', '');
    await poll(visitor, 'location.hash').toBe('#lesson/scheduler/resources');
    await poll(visitor, textOf('#screen-text')).toMatch(/Question 1 of .*Correct\..*Question 2/);
    await poll(visitor, "document.querySelector('#lesson-page:not([hidden])').pathname").toBe(
      '/stored/lessons/scheduler/resources/',
    );
    await visitor.tab.evaluate("location.hash = 'start/warm-up'");
    await visitor.waitFor('Passed: 100 of 100');
  });

  it('reports a script that fails to run', async () => {
    context.host.transform = (content) =>
      content.includes('xterm-256color') ? 'let let' : content;
    const visitor = await visit('broken', '');
    await visitor.waitFor(/could not run its script.*SyntaxError.*read the lessons/s);
    expect(await visitor.readText()).not.toContain('Loading the course');
  });

  it('names a script that fails to load', nightly, async () => {
    context.host.transform = (content) => `${content}`.replace('/workbench.js"', '/gone.js"');
    await (await visit('gone', '')).waitFor(/a file failed to load.*gone\.js/);
    expect(context.host.unexpectedRequests.splice(0)).toEqual([expect.stringContaining('gone.js')]);
  });

  it(
    "the mouse opens a map row, scrolls and answers a quiz, and pasted text isn't treated as keys",
    nightly,
    async () => {
      const visitor = await visit('mouse', '#map');
      const send = (event: string) =>
        visitor.tab.evaluate(`document.querySelector('.xterm textarea').dispatchEvent(${event})`);
      await visitor.clickInTerminal('requests and limits');
      await visitor.waitFor(/Resource requests and limits +\d+%/);
      const before = await visitor.tab.evaluate(textOf('.xterm-rows'));
      await send(
        `new WheelEvent('wheel', { deltaY: 120, clientX: 200, clientY: 200, bubbles: true })`,
      );
      await poll(visitor, textOf('.xterm-rows')).not.toBe(before);
      await send(`Object.assign(new Event('paste'), { clipboardData: { getData: () => 'q' } })`);
      await visitor.waitFor('Paste ignored');
      await visitor.tab.press('Tab');
      await visitor.clickInTerminal("1. The node's Pods");
      await visitor.waitFor('✓ Correct.');
    },
  );

  it('the task and the code stay visible in a zoomed window and on a phone', nightly, async () => {
    const visitor = await visit('small', '#start/warm-up');
    const isVisible = (
      id: string,
    ) => `(({ x, y, width, height, bottom }) => bottom <= innerHeight &&
      !!document.elementFromPoint(x + width / 2, y + height / 2).closest('${id}'))(document.querySelector('${id}').getBoundingClientRect())`;
    await visitor.openWarmUp();
    await visitor.tab.resize(911, 430);
    for (const id of ['#terminal', '#editor']) await poll(visitor, isVisible(id)).toBe(true);
    for (const [width, height] of [
      [683, 320],
      [390, 750],
    ] as const) {
      await visitor.tab.resize(width, height);
      await visitor.click('#show-code');
      await poll(visitor, isVisible('#editor')).toBe(true);
      await visitor.click('#show-task');
      await poll(visitor, isVisible('#terminal')).toBe(true);
      await visitor.waitFor('? keys');
    }
    expect(await visitor.listA11yViolations()).toEqual([]);
  });
});
