// Tests scenes as a learner sees them in the workbench. scene-events.test.ts checks that their
// events match the installed course's.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { firstStepFiles } from '../../../cluster/scenes/testing/first-steps.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { readHints } from '../../../exercises/index.ts';
import { readReferenceSource } from '../../../grader/engine/testing/exercises.ts';
import { courseRoot } from '../../../grader/index.ts';
import { nightly, nightlyUnless } from '../../support/nightly.ts';
import { storeFiles } from './browser-storage.ts';
import { finishCorePath } from './finish-core-path.ts';
import { describeInBrowsers } from './in-browsers.ts';
import { type Visitor, warmUpSolution } from './visitor.ts';

const pollOptions = { timeout: 90_000 };

function waitForPods({ tab }: Visitor, count: number): Promise<void> {
  const pods = "document.querySelectorAll(':is(#exercise, #page):not([hidden]) .node .pod').length";
  return expect.poll(() => tab.evaluate(pods), pollOptions).toBe(count);
}

async function readBottom({ tab }: Visitor, selector: string): Promise<number> {
  const bottom = `document.querySelector('${selector}').getBoundingClientRect().bottom`;
  return Number(await tab.evaluate(bottom));
}

describeInBrowsers((context) => {
  async function watchWarmUp(path: string): Promise<Visitor> {
    const visitor = await context.visit(path, 'workbench.html');
    await visitor.openWarmUp();
    expect([...context.host.loaded.keys()].join()).not.toContain('core.json');
    await visitor.click('#cluster a', 'Watch it run');
    await visitor.skipScene();
    return visitor;
  }

  it('a scene plays next to the code, both before and after passing', async () => {
    const visitor = await watchWarmUp('scene');
    await visitor.waitFor('The scene expected each Pod on the ready node');
    expect(
      await visitor.tab.evaluate("document.querySelector('#cluster').offsetWidth"),
    ).toBeGreaterThan(600);
    expect(await visitor.listA11yViolations()).toEqual([]);

    await visitor.writeBeforeReturn(warmUpSolution);
    await visitor.waitFor('Your code runs on a simulated cluster');
    await visitor.skipScene();
    await visitor.waitFor('Your function placed six Pods');
    await waitForPods(visitor, 6);
    await visitor.click('#cluster button', 'Replay');
    await waitForPods(visitor, 0);

    await visitor.expectText('#next').toContain('Cluster architecture');
    await visitor.click('#cluster a', 'Back to the task');
    await visitor.waitFor('Skip nodes that');
  });

  for (const { id, nextStep, source, symptom } of firstStepFiles)
    it(
      `${id} shows a symptom above step ${nextStep}, until the next edit`,
      nightlyUnless(id === 'apiserver/registry'),
      async () => {
        const visitor = await context.visit(
          `symptom-${id.replace('/', '-')}`,
          `workbench.html#${id}`,
        );
        await visitor.tab.resize(1280, 800);
        await visitor.waitFor('Not started');
        await visitor.paste(source);
        await visitor.expectText('.symptom').toContain(symptom);
        await visitor.expectText('.symptom + .next-step').toContain(`Step ${nextStep} of`);
        const stepBottom = await readBottom(visitor, '.next-step');
        expect(stepBottom).toBeLessThanOrEqual(await readBottom(visitor, '#verdict'));
        const timeRows = "document.querySelector('.next-step small').getClientRects().length";
        expect(await visitor.tab.evaluate(timeRows)).toBe(1);
        expect(await visitor.listA11yViolations()).toEqual([]);
        await visitor.insert('/* An edit */');
        await visitor.expectText('.symptom').toBe('');
      },
    );

  it("step 1 is on screen, and so is a scene's explanation above a failure", nightly, async () => {
    const visitor = await context.visit('fold', 'workbench.html#etcd/watch');
    const bottomOf = (selector: string) => readBottom(visitor, selector);
    await visitor.waitFor("You haven't written step 1");
    expect(await bottomOf('#brief [data-step] summary')).toBeLessThan(await bottomOf('#brief'));

    await visitor.tab.evaluate("void (location.hash = 'controllers/replicaset')");
    await visitor.waitFor('Active Pods');
    const stub = readFileSync(join(courseRoot, 'exercises/controllers/replicaset/stub.ts'), 'utf8');
    await visitor.paste(stub.replace(/throw new NotImplemented.*/, 'return true;'));
    await visitor.tab.press('s', 'Control');
    await visitor.expectText('#verdict .failure').not.toBe('');
    await visitor.waitFor('Your file runs on a simulated cluster');
    await visitor.skipScene();
    await visitor.waitFor('The scene expected');
    expect(await bottomOf('#cluster .caption')).toBeLessThanOrEqual(await bottomOf('#cluster'));
  });

  it('a core path exercise passes, plays its scene, and shows its guide', nightly, async () => {
    const exercise = readCatalog(courseRoot).find(({ id }) => id === 'controllers/replicaset')!;
    const visitor = await context.visit('heart');
    await visitor.waitFor('6 replicas');
    await visitor.click(`a[data-id="${exercise.id}"]`);
    await visitor.waitFor("You haven't written step 1");
    await visitor.paste(readReferenceSource(exercise));
    await visitor.waitFor('100 of 100');
    await visitor.waitFor('Your code runs on a simulated cluster');
    await waitForPods(visitor, 3);
    await visitor.click('#verdict button', 'Guide to the real code');
    await visitor.waitFor('Upstream names');
  });

  it(
    'the core path ends with the finale scene, followed by its summary page',
    nightly,
    async () => {
      const earlier = await context.visit('finale', 'search/');
      await earlier.waitFor('Search');
      await storeFiles(earlier, Object.fromEntries(finishCorePath()));
      await earlier.close();
      const visitor = await context.visit('finale', 'workbench.html');
      await visitor.waitFor('Skip to: ');
      await visitor.tab.evaluate("void (location.hash = 'finale')");
      await visitor.skipScene();
      await visitor.waitFor('One Pod just passed through eight');
      await waitForPods(visitor, 1);
      await visitor.click('#next', 'What you’ve built');
      await visitor.waitFor(
        /The core path is complete.*You wrote 8 components.*cluster goal bookshop/s,
      );
    },
  );

  it('a stuck learner gets the solution, and a finale with stand-ins', nightly, async () => {
    const visitor = await context.visit('stuck', 'workbench.html#etcd/lease');
    await visitor.click('#hints button', 'Show a hint');
    const { levels } = readHints(
      readCatalog(courseRoot).find(({ id }) => id === 'etcd/lease')!,
    )[0]!;
    for (const _ of levels.slice(1)) await visitor.click('#hints button', 'Next hint');
    await visitor.waitFor('To move on, choose Next.');
    await visitor.click('#hints button', 'Solution');
    await visitor.expectText('#dialog').toContain('Reference solution');
    await visitor.tab.evaluate("void (location.hash = 'finale')");
    await visitor.skipScene();
    await visitor.waitFor('you wrote 0 of them');
    await visitor.waitFor(/stands in for .*etcd\/watch/);
  });

  it.each([
    ['null.x;', /threw an error on line \d+ of start\/warm-up.ts: TypeError/],
    ['for (;;);', /The loop on line \d+ of start\/warm-up.ts never ends/],
    ['const f = (n) => n ? f(n - 1) + f(n - 1) : 1; f(99);', /never finishes, probably/],
  ])(
    'a scene with %s stops with a message, and the page stays responsive',
    nightly,
    async (code, text) => {
      const visitor = await watchWarmUp(`stops-${code.length}`);
      await visitor.writeBeforeReturn(code);
      await visitor.skipScene();
      await visitor.waitFor(new RegExp(text.source.replaceAll(' ', '\\s+')));
    },
  );
});
