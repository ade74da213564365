import {
  formatRecap,
  initialQuiz,
  isBackFromBreak,
  recapWords,
  submitFinalAnswer,
} from '../../presenter/index.ts';
import { Markup, markup } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { worksInBrowser } from '../frame/site-steps.ts';
import { Quiz } from '../reading/quiz.ts';
import { fetchRecap } from './fetch-recap.ts';
import { routeUrl } from './navigation.ts';
import { findContinueRoute } from './routes.ts';
import type { Workbench } from './workbench.ts';

/** Shows where the learner stopped, and today's questions. Its links skip them. */
export async function mountRecap(
  host: HTMLElement,
  { outline, progress, clock }: Workbench,
  signal: AbortSignal,
): Promise<void> {
  const before = progress.read();
  const isAfterBreak = isBackFromBreak(outline, before, clock.now());
  const lines = formatRecap(outline, before, worksInBrowser).slice(isAfterBreak ? 0 : -1);
  host.innerHTML = markup`${lines.map((text) => markup`<p>${text}</p>`)}`.text;
  // This counts as a visit, so the recap doesn't come back on the next one.
  progress.savePlace(before.place);

  const { questions, takeaways, due } = await fetchRecap(outline, before);
  if (signal.aborted) return;
  if (due.length > 0) progress.saveReviewShown(due);
  const asked = due.map(
    ({ html, lesson }) =>
      markup`${new Markup(html)}<p class="takeaway" hidden>${new Markup(takeaways[lesson]!)}</p>`,
  );
  const start = routeUrl(findContinueRoute(outline, before));
  const heading = due.length > 0 && markup`<h2>${recapWords.offer(due.length)}</h2>`;
  const section = markup`${heading}${asked}
<p class="actions"><a class="button" href="${start}">${t('Continue')}</a></p>`;
  host.insertAdjacentHTML('beforeend', section.text);

  let state = initialQuiz;
  const quiz = new Quiz((index, choice) => {
    const question = questions[Number(index)]!;
    progress.saveReview(question, choice);
    state = submitFinalAnswer({ ...state, choice }, { ...question, id: index });
    quiz.show(state);
    host.querySelectorAll<HTMLElement>('.takeaway')[due.indexOf(question)]!.hidden = false;
  }, host);
}
