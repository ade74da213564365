// Drives the simulation player on a lesson page, at the size of a phone.
import { expect } from 'vitest';
import { readCourse } from '../../../../web/reading/course.ts';
import { createReferenceRunner } from '../../../../web/simulation/worker/reference-runner.ts';
import type { SiteTestContext } from '../in-browsers.ts';
import type { Visitor } from '../visitor.ts';

export const course = await readCourse();
/** More than any lesson asks for. Only the story ends by itself, before the length limit. */
export const lessonSteps = 40;
export const maxSteps = 2000;

export const query = (selector: string): string => `document.querySelector('${selector}')`;
export const poll = ({ tab }: Visitor, expression: string) =>
  expect.poll(() => tab.evaluate(expression), { timeout: 60_000 });
export const waitForStatus = (visitor: Visitor, status = 'ready') =>
  poll(visitor, `${query('.simulation')}?.dataset.status`).toBe(status);
const waitForPage = (visitor: Visitor) =>
  poll(visitor, `${query('article')} && document.readyState`).toBe('complete');
export const read = ({ tab }: Visitor, part: string) =>
  tab.evaluate(`${query(`.simulation-${part}`)}.textContent`) as Promise<string>;
export const readNarration = ({ tab }: Visitor) =>
  tab.evaluate("[...document.querySelectorAll('.simulation-entry p')].map((p) => p.textContent)");

/** Waits until the scroll is painted. Until then, Firefox may undo the page's own next scroll. */
export async function scrollToButtons(visitor: Visitor): Promise<void> {
  await visitor.tab.evaluate(
    `void ${query('.simulation-buttons, .simulation-moves')}.scrollIntoView({ block: 'end' })`,
  );
  await visitor.waitForFrames();
}

export async function click(visitor: Visitor, ...labels: string[]): Promise<void> {
  for (const label of labels) {
    await visitor.click('.simulation-controls button', label);
    await waitForStatus(visitor);
  }
}

/** Returns the narration of a run in Node. */
export function narrate(id: string, steps: number, seed = 1): string[] {
  const { code, parts } = course.simulations.get(id)!.asset;
  const result = createReferenceRunner().execute({
    begin: { simulation: code, parts, seed },
    inputs: Array(steps).fill({ do: 'step' }),
  });
  if (result.type === 'error') throw new Error(result.message);
  return result.frames.map(({ sentences }) => sentences.join(' '));
}

/** Clicks Step until it's disabled, at most `steps` times, and checks the layout after each. */
export async function stepThrough({ tab }: Visitor, steps: number): Promise<void> {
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

export async function openLesson(context: SiteTestContext, address: string): Promise<Visitor> {
  const visitor = await context.visit('simulations', address);
  await visitor.tab.resize(390, 780);
  await waitForPage(visitor);
  await visitor.tab.evaluate(`${query('.more')}.open = true`);
  return visitor;
}

export async function openSimulation(
  context: SiteTestContext,
  address: string,
  status?: string,
): Promise<Visitor> {
  const visitor = await openLesson(context, address);
  await scrollToButtons(visitor);
  await waitForStatus(visitor, status);
  if (status) return visitor;
  if (await visitor.tab.evaluate(`${query('[name=freePlay]')} !== null`))
    await click(visitor, 'Free play', 'Reset');
  await scrollToButtons(visitor);
  return visitor;
}
