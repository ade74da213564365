import { expect, it } from 'vitest';
import { describeInBrowsers } from '../in-browsers.ts';
import { click, openSimulation, query } from './drive-player.ts';

describeInBrowsers((context) => {
  it("shows Raft's nodes and its buttons together on a phone", async () => {
    const visitor = await openSimulation(context, 'lessons/etcd/raft-elections/');
    await click(visitor, 'Step', 'Step', 'Step', 'Step', 'Step');
    await visitor.tab.evaluate(`void ${query('.raft .ring')}.scrollIntoView()`);
    await visitor.waitForFrames();
    const [ring, controls] = (await visitor.tab.evaluate(
      `['.raft .ring', '.simulation-controls'].map((part) => document.querySelector(part).getBoundingClientRect().toJSON())`,
    )) as DOMRect[];
    expect(ring!.top).toBeGreaterThan(-1);
    expect(ring!.bottom).toBeLessThanOrEqual(controls!.top);
    expect(controls!.bottom).toBeLessThanOrEqual(781);
  });
});
