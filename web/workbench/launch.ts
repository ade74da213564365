import { type Markup, markup } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { element } from '../frame/element.ts';
import { wasWorkspaceReplaced } from '../storage/index.ts';
import { watchQueuedEvents } from '../storage/reading-events.ts';
import { watchDisk } from '../storage/workspace-files.ts';
import { mountCheckpoint } from './checkpoint-view.ts';
import { showMessage } from './dom.ts';
import { ExerciseView } from './exercise/exercise-view.ts';
import { fetchRecap } from './fetch-recap.ts';
import {
  readRoute,
  routeTitle,
  routeUrl,
  saveBeforeFollowingLinks,
  showAddress,
  updateNextLink,
} from './navigation.ts';
import { connectPanes } from './panes.ts';
import { mountRecap } from './recap-view.ts';
import type { Route } from './routes.ts';
import { mountScene } from './scene-view.ts';
import { mountSimulationPage } from './simulation-page.ts';
import { mountSummary } from './summary-view.ts';
import { translateTitle } from './translate-title.ts';
import { createWorkbench, type Workbench } from './workbench.ts';

/** Opens the workspace, shows what the URL points to, and follows the URL from then on. */
export async function launch(): Promise<void> {
  const workbench = createWorkbench();
  await redirectToQuestion(workbench);
  let route: Route;
  let view = new AbortController();
  const navigate = async () => {
    view.abort();
    view = new AbortController();
    route = readRoute(workbench);
    if (route.redirect) return location.replace(routeUrl(route));
    showAddress(route);
    updateNextLink(route, workbench);
    await openView(route, workbench, view.signal).catch((error: Error) => {
      console.error(error);
      element('exercise').hidden = true;
      showMessage(
        markup`${t('This page could not be opened. Check your connection and reload. Your work is safe. Cause: {reason}', { reason: error.message })}`,
      );
    });
    document.getElementById('loading')?.remove();
  };
  addEventListener('hashchange', () => {
    showMessage(null);
    element<HTMLDialogElement>('dialog').close();
    void navigate();
  });
  connectPanes(workbench.editor);
  saveBeforeFollowingLinks();
  watchDisk(() => updateNextLink(route, workbench));
  watchQueuedEvents(() => updateNextLink(route, workbench));
  const notices = [
    wasWorkspaceReplaced() && t('Your workspace has been loaded. This is where you left off.'),
    workbench.notice,
  ];
  showMessage(markup`${notices.filter(Boolean).join(' ')}`);
  await navigate();
}

/** A launch that asks for nothing in particular begins with the day's question, if one is due. */
async function redirectToQuestion({ outline, progress }: Workbench): Promise<void> {
  if (location.hash !== '' || wasWorkspaceReplaced()) return;
  const { due } = await fetchRecap(outline, progress.read());
  if (due.length > 0 && location.hash === '') history.replaceState(null, '', '#recap');
}

async function openView(route: Route, workbench: Workbench, signal: AbortSignal): Promise<void> {
  const { kind, id } = route;
  if (kind === 'exercise' || kind === 'scene') {
    await ExerciseView.open(route, workbench, signal);
    // The editor doesn't wait for the status of other exercises.
    return void workbench.grader.refreshStatus(() => {}).catch(console.error);
  }
  const page = element('page');
  page.innerHTML =
    markup`${kind === 'simulation' && backLink(route, workbench)}<h1 tabindex="-1">${routeTitle(route)}</h1><div></div>`.text;
  page.hidden = false;
  element('exercise').hidden = true;
  signal.addEventListener('abort', () => page.toggleAttribute('hidden', true));
  page.querySelector('h1')!.focus();
  const host = page.querySelector('div')!;
  await workbench.grader.refreshStatus((message) => host.replaceChildren(message));
  if (signal.aborted) return;
  host.replaceChildren();
  if (kind === 'summary') mountSummary(host, workbench, signal);
  else if (kind === 'checkpoint') await mountCheckpoint(host, id, workbench, signal);
  else if (kind === 'recap') await mountRecap(host, workbench, signal);
  else if (kind === 'finale') mountScene(host, id, workbench, signal).run({ autoplay: true });
  else mountSimulationPage(host, route, workbench, signal);
}

/** Links to a simulation's lesson or exercise. Of several exercises, prefers the last one open. */
function backLink(route: Route, { context, progress }: Workbench): Markup {
  const simulation = route.id;
  if (!context.course.catalog.some(({ id }) => id === simulation))
    return markup`<a href="#lesson/${simulation}">← ${route.title ?? simulation}</a>`;
  const last = context.course.catalog.find(({ id }) => id === progress.read().place.id);
  const { id, title } = translateTitle(
    last?.simulation === simulation ? last : context.exercise(simulation),
  );
  return markup`<a href="#${id}">← ${t('Exercise: {title}', { title })}</a>`;
}
