// The workbench behaves as a web page does.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';
import type { Visitor } from './visitor.ts';

const answer = 'return nodes.filter(n=>n.ready).sort((a,b)=>a.pods-b.pods)[0]?.name??null;//';

const poll = ({ tab }: Visitor, expression: string) =>
  expect.poll(() => tab.read(expression).catch(() => ''), { timeout: 60_000 });
const textOf = (selector: string) => `document.querySelector('${selector}').textContent`;

describeInBrowsers((stage) => {
  const visit = (path: string, hash: string) => stage.visit(path, `workbench.html${hash}`);

  it('a pass takes no key from the editor, is told, and Next leads on', async () => {
    const visitor = await visit('pass', '#start/warm-up');
    await visitor.openWarmUp();
    await poll(visitor, textOf('#screen-text')).toMatch(/Don't modify the array.*6 Pods/);
    await visitor.writeBeforeReturn('null.x;');
    await poll(visitor, textOf('[role=status]#verdict')).toMatch(/0 of 100.*failure on line 12/);
    await visitor.typeBeforeReturn(answer);
    await poll(visitor, textOf('#verdict')).toMatch('Passed: 100 of 100');
    await visitor.waitFor(/The editor has the keyboard.*Esc, then: .*\] next/s);
    expect(await visitor.readText()).not.toMatch(/press \]|Press w|(?<!then) s,? to see/);
    expect(await visitor.tab.read('document.activeElement.className')).toMatch('cm-content');
    expect(await visitor.listBarriers()).toEqual([]);

    await visitor.clickInTerminal('solution  ');
    await visitor.waitFor('Reference solution');
    await visitor.tab.read(`navigation.addEventListener('navigate', (event) => {
      window.asked = event.destination.url;
      event.preventDefault();
    }, { once: true })`);
    await visitor.click('#next', 'Next: Cluster architecture: from one command to three Pods');
    await poll(visitor, 'window.asked').toMatch(/\/pass\/lessons\/course\/the-whole\/$/);
    await visitor.click('nav a', 'Contents');
    await poll(visitor, 'location.hash').toBe('#contents');
    await visitor.tab.read('history.back()');
    await poll(visitor, textOf('#verdict')).toMatch('Passed: 100 of 100');
  });

  it('the address follows the screen, and the screen follows the address', async () => {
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
    expect(await tab.read('document.title')).toMatch(/^Simulation: .* · Build a small/);
    await tab.read('history.back()');
    await visitor.waitFor('[Verdict]');
    await tab.read('history.forward()');
    await poll(visitor, 'document.title').toMatch('Simulation: ');
    await tab.read('void (window.isOld = true, location.reload())');
    await poll(visitor, '!window.isOld && document.title').toMatch('Simulation: ');
  });

  it('what the first release stored opens with its progress', async () => {
    const files = readFileSync(join(import.meta.dirname, 'stored-by-fab300bd.json'), 'utf8');
    stage.host.edit = () => '<link rel="icon" href="data:,">An empty page';
    const earlier = await visit('stored', '');
    await earlier.waitFor('An empty page');
    await earlier.tab.read(`new Promise((resolve) => {
      const request = indexedDB.open('course /stored/', 1);
      request.onupgradeneeded = () => request.result.createObjectStore('files');
      request.onsuccess = () => {
        const writing = request.result.transaction('files', 'readwrite');
        for (const [path, text] of Object.entries(${files})) writing.objectStore('files').put(text, path);
        writing.oncomplete = () => resolve(null);
      };
    })`);
    await earlier.leave();
    stage.host.edit = (content) => content;
    const visitor = await visit('stored', '');
    await poll(visitor, 'location.hash').toBe('#lesson/scheduler/resources');
    await poll(visitor, textOf('#screen-text')).toMatch(/Question 1 of .*Correct\..*Question 2/);
    await poll(visitor, "document.querySelector('#lesson-page:not([hidden])').pathname").toBe(
      '/stored/lessons/scheduler/resources/',
    );
    await visitor.tab.read("location.hash = 'start/warm-up'");
    await visitor.waitFor('Passed: 100 of 100');
  });

  it('a script that cannot run is told', async () => {
    stage.host.edit = (content) => (content.includes('xterm-256color') ? 'let let' : content);
    const visitor = await visit('broken', '');
    await visitor.waitFor(/could not run its script.*SyntaxError.*read the lessons/s);
    expect(await visitor.readText()).not.toContain('Loading the course');
  });

  it('a script that is gone is named', nightly, async () => {
    stage.host.edit = (content) => `${content}`.replace('/workbench.js"', '/gone.js"');
    await (await visit('gone', '')).waitFor(/a file failed to load.*gone\.js/);
    expect(stage.host.strays.splice(0)).toEqual([expect.stringContaining('gone.js')]);
  });

  it(
    'the mouse opens a row of the map, scrolls and answers, and a paste is no key',
    nightly,
    async () => {
      const visitor = await visit('mouse', '#map');
      const send = (event: string) =>
        visitor.tab.read(`document.querySelector('.xterm textarea').dispatchEvent(${event})`);
      await visitor.clickInTerminal('requests and limits');
      await visitor.waitFor(/Resource requests and limits +\d+%/);
      const before = await visitor.tab.read(textOf('.xterm-rows'));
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

  it('a zoomed window and a phone have the task and the code in sight', nightly, async () => {
    const visitor = await visit('small', '#start/warm-up');
    const isInSight = (
      id: string,
    ) => `(({ x, y, width, height, bottom }) => bottom <= innerHeight &&
      !!document.elementFromPoint(x + width / 2, y + height / 2).closest('${id}'))(document.querySelector('${id}').getBoundingClientRect())`;
    await visitor.openWarmUp();
    await visitor.tab.resize(911, 430);
    for (const id of ['#terminal', '#editor']) await poll(visitor, isInSight(id)).toBe(true);
    for (const [width, height] of [
      [683, 320],
      [390, 750],
    ] as const) {
      await visitor.tab.resize(width, height);
      await visitor.click('#show-code');
      await poll(visitor, isInSight('#editor')).toBe(true);
      await visitor.click('#show-task');
      await poll(visitor, isInSight('#terminal')).toBe(true);
      await visitor.waitFor('? keys');
    }
    expect(await visitor.listBarriers()).toEqual([]);
  });
});
