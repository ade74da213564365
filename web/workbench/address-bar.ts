import type { ScreenContext, Session } from '../../bin/index.ts';
import { type Destination, findDestination, listDestinations } from '../../bin/index.ts';
import { closestId } from '../../text/index.ts';
import { element } from './frame.ts';
import { workbenchMessages } from './wording.ts';

const siteName = document.title.split(' · ').at(-1);

/**
 * Returns the screen that the URL hash points to. If there is none, shows a notice that suggests
 * the closest match.
 */
export function readAddress(course: Pick<ScreenContext, 'outline'>): Destination | undefined {
  const requested = decode(location.hash.slice(1));
  const destinations = listDestinations(course);
  const match = destinations.find(({ address }) => address === requested);
  element('lost').hidden = requested === '' || match !== undefined;
  if (element('lost').hidden) return match;
  const addresses = destinations.map(({ address }) => address);
  const closest = destinations[addresses.indexOf(closestId(requested.slice(0, 100), addresses)!)]!;
  element('lost-address').textContent = workbenchMessages.unknownAddress(requested);
  element('lost-closest').textContent = `${closest.title} (#${closest.address})`;
  element('lost-closest').setAttribute('href', `#${closest.address}`);
  return undefined;
}

/**
 * Keeps the URL hash and the document title in sync with the current screen, in both directions.
 */
export function syncAddressBar(session: Session, signal: AbortSignal): void {
  let isNavigating = true;
  const updateAddress = () => {
    const { screens, context } = session.current();
    const { address, title } = findDestination(screens, context);
    document.title = `${title} · ${siteName}`;
    if (location.hash === `#${address}`) return;
    // Replace a URL that redirected elsewhere, or the Back button could never get past it.
    history[isNavigating ? 'replaceState' : 'pushState'](null, '', `#${address}`);
    if (!isNavigating) element('lost').hidden = true;
  };
  const navigate = (destination?: Destination) => {
    isNavigating = true;
    if (destination) session.open(destination);
    updateAddress();
    isNavigating = false;
  };
  navigate();
  signal.addEventListener('abort', session.subscribe(updateAddress));
  // popstate fires before hashchange, and so before a UI update could write the old hash back.
  addEventListener('popstate', () => navigate(readAddress(session.current().context)), { signal });
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
