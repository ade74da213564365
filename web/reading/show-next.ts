/// <reference lib="dom" />
import { isRead, itemAfter, type Progress } from '../../learner/index.ts';
import { readItem } from './mark-completed-items.ts';

/**
 * Points a lesson's Next at the item that the terminal would offer. The page was built without
 * knowing the reader's progress, so the link is copied from the sidebar.
 */
export function showNext(lesson: string, progress: Progress): void {
  // Until the lesson is read, Next shouldn't look like the thing to do.
  document
    .querySelector('.next-bar .button')!
    .classList.toggle('primary', isRead(progress, lesson));
  const links = [...document.querySelectorAll<HTMLAnchorElement>('.side a[data-kind]')];
  const items = links.map(readItem);
  const outline = { components: [{ id: '', title: '', items }] };
  const item = itemAfter(outline, progress, { kind: 'lesson', id: lesson });
  if (!item) return;
  const source = links[items.indexOf(item)]!;
  const next = document.querySelector<HTMLAnchorElement>('.next-bar a')!;
  const later = document.querySelector<HTMLAnchorElement>('.neighbors .later');
  if (later) later.hidden = later.href === source.href;
  if (next.href === source.href) return;
  next.href = source.href;
  next.querySelector('small')!.textContent = source.parentElement!.dataset.caption!;
  next
    .querySelector('.item-title')!
    .replaceWith(source.querySelector('.item-title')!.cloneNode(true));
}
