import { formatStepTitle, isPassing } from '../../learner/index.ts';
import { isBackFromBreak } from '../../presenter/index.ts';
import { closestId, markup } from '../../text/index.ts';
import { msg, t } from '../../text/messages.ts';
import { element } from '../frame/element.ts';
import { acceptsNextClick, describePassedOver, hasModifier } from '../frame/site-steps.ts';
import { pageUrl } from '../frame/site-url.ts';
import { saveNow, wasWorkspaceReplaced } from '../storage/index.ts';
import { showMessage } from './dom.ts';
import { findNextRoute, findStartRoute, listRoutes, type Route } from './routes.ts';
import type { Workbench } from './workbench.ts';

const routeTitles = {
  scene: msg('Your code in action: {title}'),
  simulation: msg('Simulation: {title}'),
  story: msg('Simulation: The whole cluster'),
  finale: msg('A Pod’s journey through your components'),
  summary: msg('What you’ve built'),
  milestones: msg('Choose a milestone'),
  recap: msg('Welcome back'),
};

/** Longer hashes are cut off before they're compared or shown. */
const maxHashLength = 100;

/** Returns the route in the URL. For an unknown one, suggests the closest and resumes instead. */
export function readRoute({ outline, progress, clock }: Workbench): Route {
  const requested = decode(location.hash.slice(1)).slice(0, maxHashLength);
  const routes = new Map(listRoutes(outline).map((route) => [route.hash, route]));
  // A workspace that was just loaded opens where it left off, as its message says.
  const isStart = requested === '' && !wasWorkspaceReplaced();
  if (isStart && isBackFromBreak(outline, progress.read(), clock.now()))
    return routes.get('recap')!;
  if (requested !== '' && !routes.has(requested)) {
    const closest = routes.get(closestId(requested, [...routes.keys()])!)!;
    showMessage(
      markup`${t('There is nothing at #{address}. Closest match:', { address: requested })} <a href="${routeUrl(closest)}">${routeTitle(closest)} (#${closest.hash})</a>`,
    );
  }
  return routes.get(requested) ?? findStartRoute(outline, progress.read());
}

/** Makes the links that replace the workbench with another page wait until the work is stored. */
export function saveBeforeFollowingLinks(): void {
  addEventListener('click', (event) => {
    if (event.defaultPrevented || hasModifier(event)) return;
    const link = (event.target as Element).closest('a[href]:not([target], [download])');
    if (!(link instanceof HTMLAnchorElement) || link.pathname === location.pathname) return;
    event.preventDefault();
    void leave(link.href);
  });
}

/** Leaving during a write would make the browser ask whether to discard it. */
async function leave(url: string): Promise<void> {
  await saveNow();
  location.assign(url);
}

/** Points the Next link at the next step. It stands out once there's nothing left to do here. */
export function updateNextLink(from: Route, workbench: Workbench): void {
  const progress = workbench.progress.read();
  const { route: next, to, skips, skipped } = findNextRoute(from, workbench.outline, progress);
  element('passed-over').textContent = describePassedOver(workbench.outline, progress, to);
  const link = element<HTMLAnchorElement>('next');
  link.hidden = !next;
  if (!next) return;
  link.href = routeUrl(next);
  link.onclick = async (event) => {
    if (hasModifier(event)) return;
    event.preventDefault();
    if (!acceptsNextClick(event, skipped)) return;
    workbench.progress.saveSkips(skips);
    if (next.redirect) await leave(routeUrl(next));
    else location.assign(routeUrl(next));
  };
  const title = to && next.kind === to.kind ? formatStepTitle(to) : routeTitle(next);
  const label = skipped ? t('Skip to: {title}', { title }) : t('Next: {title}', { title });
  // WebKit drops a click if the link's text is replaced while the button is down.
  if (link.textContent !== label) link.textContent = label;
  const isExercise = from.kind === 'exercise' || from.kind === 'scene';
  link.classList.toggle('primary', !skipped && (!isExercise || isPassing(progress, from.id)));
}

/** Puts a route in the address bar and the tab's title, without opening it. */
export function showAddress(route: Route): void {
  const siteName = document.title.split(' · ').at(-1);
  history.replaceState(null, '', routeUrl(route));
  document.title = `${routeTitle(route)} · ${siteName}`;
}

export function routeTitle({ kind, title = '' }: Route): string {
  return kind === 'lesson' || kind === 'exercise' || kind === 'checkpoint' || kind === 'challenge'
    ? title
    : t(routeTitles[kind], { title });
}

export function routeUrl({ hash, redirect }: Route): string {
  return redirect ? pageUrl(redirect) : `#${hash}`;
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
