import { expect, it } from 'vitest';
import { describeInBrowsers } from './in-browsers.ts';
import { pollOptions, type Visitor } from './visitor.ts';

const simulationHash = '#simulation/etcd/raft-log-replication';

async function choose(visitor: Visitor, ...ids: string[]): Promise<void> {
  for (const id of ids) {
    const button = `document.querySelector('[data-status=ready] [name=choose][value=${id}][aria-disabled=false]')`;
    await expect.poll(() => visitor.tab.evaluate(`!!${button}`), pollOptions).toBe(true);
    const before = await visitor.readText();
    await visitor.tab.evaluate(`${button}.click()`);
    await expect.poll(() => visitor.readText(), pollOptions).not.toBe(before);
  }
}

async function expectPage(visitor: Visitor, hash: string, title: string): Promise<void> {
  await visitor.expectText('#page h1').toContain(title);
  expect(await visitor.tab.evaluate('location.hash')).toBe(hash);
  expect(await visitor.tab.evaluate('document.title')).toContain(title);
}

/** Returns whether the middle of an element is on screen, with nothing in front of it. */
function isInView({ tab }: Visitor, selector: string): Promise<unknown> {
  return tab.evaluate(`(() => {
    const element = document.querySelector('${selector}');
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  })()`);
}

describeInBrowsers((context) => {
  it('the front page links to a Raft challenge, and both pages remember its win', async () => {
    const visitor = await context.visit('win');
    await visitor.click('.later-milestones summary', 'Coordinate through etcd');
    await visitor.click('[data-challenge=forgetful]');
    await visitor.waitFor('Challenge 3: A node now forgets');
    await visitor.expectText('#page h1').toBe('Raft challenge 3: Forget votes');
    await choose(visitor, 'hold-3', 'wait', 'cut-1', 'stop-2', 'start-2', 'wait');
    await visitor.waitFor('You broke Raft!');
    await visitor.expectText('#page h1').toBe('Raft challenge 3: Forget votes ✓ won');
    expect(await visitor.listA11yViolations()).toEqual([]);
    await choose(visitor, 'longest');
    await visitor.expectText('#page h1').toBe('Raft challenge 2: Longest log');

    await visitor.reload();
    await visitor.expectText('[data-challenge][data-done]').toMatch(/Forget votes✓/);
    await visitor.click('.later-milestones summary', 'Coordinate through etcd');
    await visitor.click('[data-challenge=forgetful]');
    await visitor.expectText('#page h1').toBe('Raft challenge 3: Forget votes ✓ won');
  });

  it("on a laptop, a challenge's narration is in view, and no button leaves it by surprise", async () => {
    const visitor = await context.visit('laptop', 'workbench.html#challenge/blind');
    await visitor.tab.resize(1280, 800);
    await visitor.waitFor('Challenge 1: Voters now ignore');
    await visitor.expectText('[name=newRun]').toBe('');
    await choose(visitor, 'wait');
    for (const part of ['now p', 'challenge', 'buttons'])
      expect(await isInView(visitor, `.simulation-${part}`), part).toBe(true);
    await visitor.click('[name=reset]', 'Start over');
    await visitor.expectText('.simulation-now').toContain('Nothing fails unless');
    await expectPage(visitor, '#challenge/blind', 'Raft challenge 1: Ignore logs');
  });

  it('the heading and the address follow the challenge on screen', async () => {
    const visitor = await context.visit('follow', `workbench.html${simulationHash}`);
    await choose(visitor, 'blind');
    await expectPage(visitor, '#challenge/blind', 'Raft challenge 1: Ignore logs');
    await choose(visitor, 'longest');
    await expectPage(visitor, '#challenge/longest', 'Raft challenge 2: Longest log');
    await visitor.click('[name=undo]');
    await expectPage(visitor, '#challenge/blind', 'Raft challenge 1: Ignore logs');
    // This is what switching between the learner's code and the reference solution does.
    await visitor.tab.evaluate("document.querySelector('.whose-code').onchange()");
    await visitor.waitFor('Challenge 1: Voters now ignore');
    await choose(visitor, 'leave');
    await expectPage(visitor, simulationHash, 'Simulation: ');
  });

  it.each([
    { language: '', query: 'challenge', title: 'Raft challenge 2: Longest log', width: 1366 },
    { language: 'zh-CN/', query: '挑战', title: 'Raft 挑战 2：只比长度', width: 390 },
  ])(
    'a search for $query leads to a challenge, with its title and its task in view',
    async ({ language, query, title, width }) => {
      const visitor = await context.visit(`search-${width}`, `${language}search/?q=${query}`);
      await visitor.tab.resize(width, 768);
      await visitor.click('.results a', title);
      await visitor.expectText('.simulation-challenge').toContain('2');
      await expectPage(visitor, '#challenge/longest', title);
      expect(await isInView(visitor, '#page h1')).toBe(true);
      expect(await isInView(visitor, '.simulation-challenge')).toBe(true);
    },
  );
});
