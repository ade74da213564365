// Only one tab at a time may hold the workspace. The others wait, and can ask it to hand over.
import { t } from '../../text/messages.ts';
import { storageName } from './database.ts';

/** Shows a notice to the learner, or clears it if null. `takeOver` adds a button to it. */
export type ShowNotice = (text: string | null, takeOver?: () => void) => void;

/** The `history.state` of a tab that has reloaded to give up the workspace. */
const handedOver = 'handed-over';

/** A waiting tab forwards its URL hash, so that links still work, or asks for the workspace. */
type TabMessage = { readonly type: 'link'; readonly hash: string } | { readonly type: 'handover' };

let tabs: BroadcastChannel;

/** Resolves once this tab holds the workspace. */
export async function lockWorkspace(showNotice: ShowNotice): Promise<void> {
  tabs = new BroadcastChannel(storageName());
  if (!(await acquireLock({ ifAvailable: true }))) {
    const forwardHash = () => send({ type: 'link', hash: location.hash });
    if (history.state !== handedOver) forwardHash();
    addEventListener('hashchange', forwardHash);
    await waitForLock(showNotice);
    removeEventListener('hashchange', forwardHash);
  }
  listen((message) => {
    if (message.type === 'link' && message.hash) location.assign(message.hash);
  });
}

/**
 * Gives up the workspace when another tab asks for it, unless `saveAll` reports that some work
 * couldn't be saved. Reloading releases the lock, and leaves this tab waiting in turn.
 */
export function offerHandover(saveAll: () => Promise<boolean>): void {
  listen(async ({ type }) => {
    if (type !== 'handover' || !(await saveAll())) return;
    history.replaceState(handedOver, '');
    location.reload();
  });
}

async function waitForLock(showNotice: ShowNotice): Promise<void> {
  const takeOver = () => {
    send({ type: 'handover' });
    showNotice(
      t(
        'Waiting for the other tab to save your work. If nothing happens, switch to that tab or close it.',
      ),
      takeOver,
    );
  };
  showNotice(t('The course is open in another tab.'), takeOver);
  for (let isHeld = false; !isHeld;) {
    // When a third tab asks for the workspace, go to the back of the queue.
    const request = new AbortController();
    listen(({ type }) => type === 'handover' && request.abort(), request.signal);
    isHeld = await acquireLock({ signal: request.signal }).catch((error) => {
      if (request.signal.aborted) return false;
      throw error;
    });
  }
  showNotice(null);
}

function send(message: TabMessage): void {
  tabs.postMessage(message);
}

function listen(listener: (message: TabMessage) => void, signal?: AbortSignal): void {
  tabs.addEventListener('message', ({ data }) => listener(data), { signal });
}

/** Acquires the Web Lock and holds it until the page closes. */
function acquireLock(options: LockOptions): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const hold = (lock: Lock | null) => {
      resolve(lock !== null);
      return lock && new Promise(() => {});
    };
    navigator.locks.request(storageName(), options, hold).catch(reject);
  });
}
