// Checks that the workbench behaves like a normal web page.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/index.ts';
import { nightly } from '../../support/nightly.ts';
import { storeFiles } from './browser-storage.ts';
import { describeInBrowsers } from './in-browsers.ts';
import { setClock } from './set-clock.ts';
import { type Visitor, warmUpSolution } from './visitor.ts';

const poll = ({ tab }: Visitor, expression: string) =>
  expect.poll(() => tab.evaluate(expression).catch(() => ''), { timeout: 60_000 });

describeInBrowsers((context) => {
  const visit = (path: string, hash: string) => context.visit(path, `workbench.html${hash}`);

  it('a pass is announced without taking focus from the editor, and the keyboard reaches Next', async () => {
    const visitor = await visit('pass', '#start/warm-up');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn('null.x;');
    await visitor.expectText('[role=status]#headline').toMatch(/0 of 100.*First failure.*Line 12/);
    expect(await visitor.listA11yViolations()).toEqual([]);
    await visitor.typeBeforeReturn(warmUpSolution);
    await visitor.expectText('#headline').toMatch('Passed 100 of 100');
    expect(await visitor.tab.evaluate('document.activeElement.className')).toMatch('cm-content');
    expect(await visitor.listA11yViolations()).toEqual([]);

    for (const key of ['Escape', 'Tab', 'Tab', 'Tab', 'Enter']) await visitor.tab.press(key);
    await visitor.expectText('dialog[open]').toMatch(/Reference solution.*function chooseNode/s);
    for (const key of ['Escape', 'F4', 'Enter']) await visitor.tab.press(key);
    await poll(visitor, 'location.pathname').toBe('/pass/lessons/course/the-whole/');
    await visitor.leaveWith('history.back()');
    await visitor.expectText('#headline').toMatch('Passed 100 of 100');
  });

  it('an exercise opens on its current step, with the cursor at its TODO', async () => {
    const id = 'controllers/replicaset';
    const stub = readFileSync(join(courseRoot, 'exercises', id, 'stub.ts'), 'utf8');
    const visitor = await visit('step', `#${id}`);
    await visitor.expectText('.cm-activeLine').toContain('TODO step 1');
    await visitor.paste(
      stub.replace(
        /throw new NotImplemented.'step 1.*/,
        "return !pod.metadata?.deletionTimestamp && !/Succeeded|Failed/.test(pod.status?.phase ?? '');",
      ),
    );
    await visitor.expectText('#headline').toContain('1 of 7 steps done');
    await visitor.click('#hints button', 'Show a hint');
    await visitor.click('#hints button', 'Next hint');
    await visitor.waitFor('Hint 2 of 4');

    await visitor.reload();
    await visitor.expectText('#brief [open] h2').toBe('Claiming');
    await visitor.expectText('.cm-activeLine').toContain('TODO step 2');
    await visitor.click('#hints button', 'Show a hint');
    await visitor.expectText('#hints').toMatch(/Claiming.*Hint 2 of 4/s);
    expect(await visitor.listA11yViolations()).toEqual([]);
  });

  it('a failure quotes its rule, and dialogs show its trace, the changes and the kit', async () => {
    const visitor = await visit('failure', '#start/warm-up');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn('return "<b>";');
    await visitor.expectText('.failure[open]').toMatch(/<b>.*Rule 1Pick the node/s);
    for (const [button, text] of [
      ['Show the trace', 'chooseNode('],
      ['Changes', '+   return "<b>";'],
    ] as const) {
      await visitor.click('#code button', button);
      await visitor.expectText('dialog[open]').toContain(text);
      expect(await visitor.listA11yViolations()).toEqual([]);
      await visitor.click('dialog button', 'Close');
    }
    await visitor.click('#code button', 'Types');
    await visitor.click('dialog input');
    for (const key of 'raftlog') await visitor.tab.press(key);
    await visitor.click('dialog summary', 'RaftLog');
    await visitor.waitFor('termAt(');
  });

  it("a simulation runs the learner's passing file, or the reference solution on request", async () => {
    const visitor = await visit('simulation', '#start/warm-up');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn(warmUpSolution);
    await visitor.expectText('#headline').toContain('Passed');
    await visitor.writeBeforeReturn("return 'node-2';");
    await visitor.tab.evaluate("location.hash = 'simulation/start/warm-up'");
    await visitor.expectText('#page .simulation-now').toContain('All 6 Pods run on node-2');
    expect(await visitor.listA11yViolations()).toEqual([]);
    await visitor.click('#page input');
    await visitor.expectText('#page .simulation-now').toContain('3 on node-1 and 3 on node-2');
  });

  it('a simulation without an exercise plays, and links back to its lesson', async () => {
    const visitor = await visit('lesson-simulation', '#simulation/scheduler/gang-scheduling');
    await visitor.expectText('#page .simulation-now').toContain('4 GPUs each');
    await visitor.click('#page a', '← Gang scheduling');
    await visitor.expectText('article').toContain('All or nothing');
  });

  it("a term's definition opens while a scene plays, and doesn't freeze navigation", async () => {
    const visitor = await visit('terms', '#controllers/replicaset');
    await visitor.click('.scene-controls [aria-disabled=false]', 'Play');
    await visitor.click('#brief summary', 'Claiming');
    await visitor.click('#brief .term', 'namespace');
    await visitor.expectText(':popover-open').toContain('Glossary');
    await visitor.expectText('.caption pre').toContain('The reference solution');
    await visitor.tab.resize(1000, 700);
    await visitor.tab.evaluate("location.hash = 'scene/controllers/replicaset'");
    await visitor.click('#cluster a', 'Back to the task');
    await visitor.waitFor('There are seven steps');
  });

  it('every exercise opens with its brief, its file and a Next link', nightly, async () => {
    const visitor = await visit('every', '');
    await visitor.openWarmUp();
    for (const { id, file } of readCatalog(courseRoot)) {
      await visitor.tab.evaluate(`location.hash = '${id}'`);
      await visitor.expectText('#file-name').toBe(file);
      await visitor.expectText('#next:not([hidden])').toMatch(/^(Next|Skip to): ./);
      await visitor.expectText('#message, #notice').toBe('');
    }
  });

  it('the URL and the screen stay in sync', async () => {
    const visitor = await visit('address', '#etcd/mvc-store');
    const { tab } = visitor;
    await visitor.waitFor('There is nothing at #etcd/mvc-store.');
    await visitor.click('#message a', '#etcd/mvcc-store');
    await visitor.expectText('#file-name').toBe('etcd/mvcc-store.ts');
    expect(await visitor.readText()).not.toContain('is nothing at');
    await tab.evaluate("location.hash = 'simulation/etcd/mvcc-store'");
    await visitor.click('#page [aria-disabled=false]', 'Step');
    expect(await tab.evaluate('document.title')).toMatch(/^Simulation: .* · Build a small/);
    await tab.evaluate('history.back()');
    await visitor.waitFor('Run tests');
    await tab.evaluate('history.forward()');
    await poll(visitor, 'document.title').toMatch('Simulation: ');
    await visitor.leaveWith('window.isOld = true, location.reload()');
    await poll(visitor, '!window.isOld && document.title').toMatch('Simulation: ');
  });

  it('opens data stored by the first release with its progress intact', async () => {
    const files = readFileSync(join(import.meta.dirname, 'stored-by-fab300bd.json'), 'utf8');
    context.host.transform = () => '<link rel="icon" href="data:,">An empty page';
    const earlier = await visit('stored', '');
    await earlier.waitFor('An empty page');
    await storeFiles(earlier, JSON.parse(files));
    await earlier.close();
    // On the day that the data was stored, the workbench opens without a recap.
    setClock(context.host, Date.UTC(2026, 11, 28));
    const visitor = await visit('stored', '');
    await poll(visitor, 'location.hash').toBe('#scheduler/node-resources-fit');
    await visitor.tab.evaluate("location.hash = 'start/warm-up'");
    await visitor.expectText('#headline').toContain('Passed 100 of 100');
    await visitor.leaveWith("location.hash = 'lesson/scheduler/resources'");
    await poll(visitor, 'location.pathname').toBe('/stored/lessons/scheduler/resources/');
    await visitor.waitFor(/Question 1 of .*Correct\..*Question 2/is);
  });

  it('reports a script that fails to run', async () => {
    context.host.replacements.set('workbench.js', 'let let');
    const visitor = await visit('broken', '');
    await visitor.waitFor(/could not run its script.*SyntaxError.*read the lessons/s);
    expect(await visitor.readText()).not.toContain('Loading the course');
  });

  it('names a script that fails to load', nightly, async () => {
    context.host.transform = (content) => `${content}`.replace('/workbench.js"', '/gone.js"');
    await (await visit('gone', '')).waitFor(/a file failed to load.*gone\.js/);
    expect(context.host.unexpectedRequests.splice(0)).toEqual([expect.stringContaining('gone.js')]);
  });

  it('the task and the code stay visible in a zoomed window and on a phone', nightly, async () => {
    const visitor = await visit('small', '#start/warm-up');
    const isVisible = (
      id: string,
    ) => `(({ x, y, width, height, bottom }) => bottom <= innerHeight &&
      !!document.elementFromPoint(x + width / 2, y + height / 2).closest('${id}'))(document.querySelector('${id}').getBoundingClientRect())`;
    await visitor.openWarmUp();
    await visitor.tab.resize(911, 430);
    for (const id of ['#brief', '#editor']) await poll(visitor, isVisible(id)).toBe(true);
    for (const [width, height] of [
      [683, 320],
      [390, 750],
    ] as const) {
      await visitor.tab.resize(width, height);
      await visitor.click('#tabs button', 'Code');
      await poll(visitor, isVisible('#editor')).toBe(true);
      await visitor.click('#tabs button', 'Task');
      await poll(visitor, isVisible('#brief')).toBe(true);
      await poll(visitor, isVisible('#next')).toBe(true);
    }
    expect(await visitor.listA11yViolations()).toEqual([]);
  });
});
