/// <reference lib="dom" />
import { formatStepTitle, isRead, itemsOf, type Progress, stepAfter } from '../../learner/index.ts';
import { t } from '../../text/messages.ts';
import { pageUrl } from '../frame/site-url.ts';
import { readPageOutline, stepAddress } from './page-outline.ts';

/**
 * Points a lesson's Next at the item that the terminal would offer. The page was built without
 * knowing the reader's progress, so the link is copied from the sidebar.
 */
export function showNext(lesson: string, progress: Progress): void {
  // Until the lesson is read, Next shouldn't look like the thing to do.
  document
    .querySelector('.next-bar .button')!
    .classList.toggle('primary', isRead(progress, lesson));
  const { outline, links } = readPageOutline();
  const step = stepAfter(outline, progress, { kind: 'lesson', id: lesson });
  if (!step) return;
  const href = pageUrl(stepAddress(step));
  const next = document.querySelector<HTMLAnchorElement>('.next-bar a')!;
  const later = document.querySelector<HTMLAnchorElement>('.neighbors .later');
  if (later) later.hidden = later.href === href;
  if (next.href === href) return;
  next.href = href;
  const caption = next.querySelector('small')!;
  const title = next.querySelector('.item-title')!;
  if ('milestone' in step) {
    caption.textContent = t('End of the milestone');
    title.textContent = formatStepTitle(step);
    return;
  }
  const source = links[itemsOf(outline).indexOf(step)]!;
  caption.textContent = source.parentElement!.dataset.caption!;
  title.replaceWith(source.querySelector('.item-title')!.cloneNode(true));
}
