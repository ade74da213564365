import { firstOutageId, storyId } from '../../exercises/index.ts';
import { listSimulationParts } from '../../grader/index.ts';
import { listSteps } from '../../learner/index.ts';
import { builtWords, listBuiltTakeaways, summarizeBuilt } from '../../presenter/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { installAddress, lessonAddress } from '../frame/addresses.ts';
import { worksInBrowser } from '../frame/site-steps.ts';
import { inlineCodeMarkup } from './code-markup.ts';
import { onAction } from './dom.ts';
import { takeawaysMarkup } from './takeaways-markup.ts';
import type { Workbench } from './workbench.ts';

/** Shows the components that the learner has written. The core path and the course end here. */
export function mountSummary(
  host: HTMLElement,
  { outline, progress, workspace }: Workbench,
  signal: AbortSignal,
): void {
  const [next] = listSteps(outline, progress.read(), worksInBrowser);
  if (next?.kind === 'finale') progress.saveEndingSeen(next.ending);
  const built = summarizeBuilt(outline, progress.read());
  const { ending, passed } = built;
  if (passed.length === 0) {
    host.textContent = t('You haven’t built any of your cluster’s components yet.');
    return;
  }
  const stats = workspace.measureBuilt();
  const files = passed.map(
    ({ id, file, does }) =>
      markup`<li><a href="#${id}">${file}</a><p>${inlineCodeMarkup(t(does ?? ''))}</p></li>`,
  );
  const tasks = built.tasks.map(
    ({ title, summary = '', command }) =>
      markup`<li><strong>${!command && '✓ '}${title}</strong><p>${summary} ${command !== undefined && markup`<a href="${installAddress}">${t('Install the course, then run:')}</a> <code>${command}</code>`}</p></li>`,
  );
  host.innerHTML = markup`${ending && markup`<h2 class="pass">✓ ${builtWords.endings[ending]}</h2>`}
<p>${builtWords.written('You', passed.length, Object.values(stats))}</p>
<p class="muted">${builtWords.provided(built, listSimulationParts(storyId))}</p>
${tasks.length > 0 && markup`<h3>${builtWords.tasks()}</h3><ul class="built">${tasks}</ul>`}
${ending && onCallMarkup()}
<p class="actions"><button type="button" data-action="saveSummary" data-download>${t('Download your work')}</button>
${ending && markup`<a class="button" href="#finale">${t('A Pod’s journey through your components')}</a>`}
${ending && markup`<a class="button" href="${lessonAddress('addons/cascading-failures')}">${t('Lesson: Cascading failures')}</a>`}
<a class="button" href="#simulation/${storyId}">${t('Simulation: The whole cluster')}</a></p>
<p class="muted">${t('The download includes this page as Markdown, ready for a README.')} <a href="${installAddress}">${t('Install the course to run your cluster with the real kubectl.')}</a></p>
<ul class="built">${files}</ul>
${ending && markup`<h3>${t('Takeaways')}</h3>${takeawaysMarkup(listBuiltTakeaways(outline, built))}`}`.text;
  // This runs before the click reaches the document, which starts the download.
  onAction(host, { saveSummary: () => workspace.saveBuilt() }, signal);
}

/** An outage runs real processes, so the site can only say how to get there. */
function onCallMarkup(): Markup {
  return markup`<section class="on-call"><h3>${t('Next, go on call')}</h3>
<p>${t('A bookshop is down, and you have to find out why. Outages need kubectl and the installed course, on Linux, macOS or WSL.')} <a href="${installAddress}">${t('Install the course, then run:')}</a></p>
<pre>npx course cluster goal ${firstOutageId}</pre>
<p>${t('Run our own checks, which are modeled on the Kubernetes conformance tests.')}</p>
<pre>npx course cluster check</pre></section>`;
}
