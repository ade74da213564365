import type { ScreenContext, Session } from '../../bin/index.ts';
import { type Destination, findDestination, listDestinations } from '../../bin/index.ts';
import { closestId } from '../../text/index.ts';
import { element } from './frame.ts';
import { words } from './wording.ts';

const siteName = document.title.split(' · ').at(-1);

/** What the address asks for. If there is no such screen, the page says so and offers the closest. */
export function readAddress(course: Pick<ScreenContext, 'outline'>): Destination | undefined {
  const asked = decode(location.hash.slice(1));
  const all = listDestinations(course);
  const found = all.find(({ address }) => address === asked);
  element('lost').hidden = asked === '' || found !== undefined;
  if (element('lost').hidden) return found;
  const addresses = all.map(({ address }) => address);
  const closest = all[addresses.indexOf(closestId(asked.slice(0, 100), addresses)!)]!;
  element('lost-address').textContent = words.unknownAddress(asked);
  element('lost-closest').textContent = `${closest.title} (#${closest.address})`;
  element('lost-closest').setAttribute('href', `#${closest.address}`);
  return undefined;
}

/** The address and the title follow the screen, and the screen follows the address. */
export function followAddress(session: Session, signal: AbortSignal): void {
  let isArriving = true;
  const show = () => {
    const { screens, context } = session.current();
    const { address, title } = findDestination(screens, context);
    document.title = `${title} · ${siteName}`;
    if (location.hash === `#${address}`) return;
    // An address that led elsewhere must not stay in the history, or Back could never pass it.
    history[isArriving ? 'replaceState' : 'pushState'](null, '', `#${address}`);
    if (!isArriving) element('lost').hidden = true;
  };
  const arrive = (destination?: Destination) => {
    isArriving = true;
    if (destination) session.open(destination);
    show();
    isArriving = false;
  };
  arrive();
  signal.addEventListener('abort', session.subscribe(show));
  // It comes before hashchange, and so before a tick of the screen could write the old address again.
  addEventListener('popstate', () => arrive(readAddress(session.current().context)), { signal });
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
