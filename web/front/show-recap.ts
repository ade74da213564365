/// <reference lib="dom" />

import { formatRecap, isBackFromBreak, recapWords, systemClock } from '../../presenter/index.ts';
import { markup } from '../../text/index.ts';
import { recapAddress } from '../frame/addresses.ts';
import { element } from '../frame/element.ts';
import { worksInBrowser } from '../frame/site-steps.ts';
import { pageUrl } from '../frame/site-url.ts';
import { readPageOutline } from '../reading/page-outline.ts';
import { watchProgress } from '../storage/page-progress.ts';
import { fetchRecap } from '../workbench/fetch-recap.ts';

/** Shows a recap on the front page after a long break, and a link to any questions that are due. */
export function showRecap(): void {
  const { outline } = readPageOutline();
  const host = element('recap');
  watchProgress(async (progress) => {
    const isAfterBreak = isBackFromBreak(outline, progress, systemClock.now());
    const { due } = await fetchRecap(outline, progress);
    host.hidden = !isAfterBreak && due.length === 0;
    if (host.hidden) return;
    const lines =
      isAfterBreak &&
      formatRecap(outline, progress, worksInBrowser).map((text) => markup`<p>${text}</p>`);
    const offer =
      due.length > 0 &&
      markup`<p><a href="${pageUrl(recapAddress)}">${recapWords.offer(due.length)}</a></p>`;
    const { text } = markup`<h2>${recapWords.title()}</h2>${lines}${offer}`;
    // The click that focuses the window would be lost if its link were replaced.
    if (host.dataset.shown !== text) host.innerHTML = text;
    host.dataset.shown = text;
  }, outline);
}
