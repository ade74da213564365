/// <reference lib="dom" />

import {
  formatStepTitle,
  isItem,
  isRead,
  itemsOf,
  moveOn,
  type Progress,
} from '../../learner/index.ts';
import { t } from '../../text/messages.ts';
import { summaryAddress } from '../frame/addresses.ts';
import { describePassedOver, worksInBrowser } from '../frame/site-steps.ts';
import { pageUrl } from '../frame/site-url.ts';
import { readPageOutline, stepAddress } from './page-outline.ts';

/**
 * Points a lesson's Next at the next step. The page was built without knowing the reader's progress,
 * so the link is copied from the sidebar.
 */
export function showNext(lesson: string, progress: Progress): void {
  const { outline, links } = readPageOutline();
  const { to: step, skips } = moveOn(
    outline,
    progress,
    { kind: 'lesson', id: lesson },
    worksInBrowser,
  );
  const button = document.querySelector('.next-bar .button')!;
  // Until the lesson is read, Next shouldn't look like the thing to do.
  button.classList.toggle('primary', isRead(progress, lesson));
  setText(button, skips.length > 0 ? t('Skip') : t('Next'));
  const href = pageUrl(step ? stepAddress(step) : summaryAddress);
  const next = document.querySelector<HTMLAnchorElement>('.next-bar a')!;
  const later = document.querySelector<HTMLAnchorElement>('.neighbors .later');
  if (later) later.hidden = later.href === href;
  const source = step && isItem(step) ? links[itemsOf(outline).indexOf(step)] : undefined;
  const caption =
    describePassedOver(outline, progress, step) ||
    (source?.parentElement?.dataset.caption ?? (step ? t('Your next step') : t('all done')));
  setText(next.querySelector('small')!, caption);
  if (next.href === href) return;
  next.href = href;
  const title = next.querySelector('.item-title')!;
  if (source) title.replaceWith(source.querySelector('.item-title')!.cloneNode(true));
  else title.textContent = step ? formatStepTitle(step) : t('What you’ve built');
}

/** WebKit drops a click if a link's text is replaced while the button is down. */
function setText(host: Element, text: string): void {
  if (host.textContent !== text) host.textContent = text;
}
