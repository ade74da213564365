/// <reference lib="dom" />
// A reading page doesn't load the course. It works out what comes next from its list of links to
// every item, which has the milestones in its `data-milestones` attribute.
import type { Milestone, Outline, OutlineItem, PathStep } from '../../learner/index.ts';
import { checkpointAddress, finaleAddress, milestonesAddress } from '../frame/addresses.ts';
import { itemAddress } from './item-address.ts';

/** A milestone whose items are indexes into the list of links. */
type SerializedMilestone = Omit<Milestone, 'items' | 'summary'> & {
  readonly items: readonly number[];
};

/** `groups` has the items in the order of the page's links. */
export function serializeMilestones(
  outline: Outline,
  groups: readonly Pick<Milestone, 'items'>[] = outline.components,
): string {
  const all = groups.flatMap(({ items }) => items);
  return JSON.stringify(
    outline.milestones.map(
      ({ summary: _, ...each }): SerializedMilestone => ({
        ...each,
        items: each.items.map((item) => all.indexOf(item)),
      }),
    ),
  );
}

/** Rebuilds the outline from the page. `links` are in the order of its items. */
export function readPageOutline(): { outline: Outline; links: HTMLAnchorElement[] } {
  const list = document.querySelector<HTMLElement>('[data-milestones]')!;
  const links = [...list.querySelectorAll<HTMLAnchorElement>('a[data-kind]')];
  const items = links.map(readItem);
  const serialized: SerializedMilestone[] = JSON.parse(list.dataset.milestones!);
  const milestones = serialized.map((each) => ({
    ...each,
    items: each.items.map((index) => items[index]!),
  }));
  return { outline: { components: [{ id: '', title: '', items }], milestones }, links };
}

/** Rebuilds an item from its link, with only the fields needed to order and name it. */
export function readItem(link: HTMLElement): OutlineItem {
  const { kind, id, heart } = link.dataset;
  const title = link.querySelector('.item-title')!.firstChild!.textContent;
  const steps: object = JSON.parse(link.parentElement?.dataset.steps ?? '{}');
  const details = kind === 'lesson' ? { lesson: { title } } : { exercise: { title, ...steps } };
  return { kind, id, heart: heart !== undefined, ...details } as OutlineItem;
}

export function stepAddress(step: PathStep): string {
  if (step.kind === 'checkpoint') return checkpointAddress(step.id);
  if (step.kind === 'finale') return finaleAddress;
  return step.kind === 'milestone' || step.kind === 'goal' ? milestonesAddress : itemAddress(step);
}
