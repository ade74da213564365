// What the trials do to the cluster and to the controller. The caller of a `write…` function must
// have the proxy's turn.
import { t } from '../../../text/messages.ts';
import type { Judge } from './judge.ts';
import { shop, type TrackedKey } from './rules.ts';
import { getSecretPath, keysPath } from './shop.ts';

export function writeKey(judge: Judge, key: TrackedKey): Promise<void> {
  const { name, holder } = key;
  const text = t('The course creates the Key {name} for {holder}.', { name, holder });
  const type = { apiVersion: 'concierge.example/v1', kind: 'Key' };
  key.codes.clear();
  return judge.write(text, 'POST', keysPath, { ...type, metadata: { name }, spec: { holder } });
}

export function writeHolder(judge: Judge, key: TrackedKey, holder: string): Promise<void> {
  const text = t('The course moves {name} to {holder}.', { name: key.name, holder });
  key.holder = holder;
  return judge.write(text, 'PATCH', `${keysPath}/${key.name}`, { spec: { holder } });
}

export function writeDeletion(judge: Judge, { name }: TrackedKey): Promise<void> {
  const text = t('The course deletes the Key {name}.', { name });
  return judge.write(text, 'DELETE', `${keysPath}/${name}`);
}

/** Creates a Key for ada. With `key`, it reuses that one's name. */
export function createKey(judge: Judge, key?: TrackedKey): Promise<TrackedKey> {
  return judge.proxy.inTurn(async () => {
    const tracked = key ?? judge.shop.track('ada');
    await writeKey(judge, tracked);
    return tracked;
  });
}

export function moveKey(judge: Judge, key: TrackedKey, holder: string): Promise<void> {
  return judge.proxy.inTurn(() => writeHolder(judge, key, holder));
}

export function deleteKey(judge: Judge, key: TrackedKey): Promise<void> {
  return judge.proxy.inTurn(() => writeDeletion(judge, key));
}

export function annotateKey(judge: Judge, { name }: TrackedKey): Promise<void> {
  const text = t('The course adds an annotation to {name}.', { name });
  const patch = { metadata: { annotations: { note: 'hello' } } };
  return judge.proxy.inTurn(() => judge.write(text, 'PATCH', `${keysPath}/${name}`, patch));
}

/** Adds another program's finalizer, or removes it. The caller must have the proxy's turn. */
export async function setFinalizer(judge: Judge, key: TrackedKey, name?: string): Promise<void> {
  const others = (key.now.key?.metadata.finalizers ?? []).filter((each) => each !== key.finalizer);
  const text = name
    ? t('The course adds the finalizer {name}, between your read and your write.', { name })
    : t('The course removes its finalizer.');
  key.finalizer = name;
  const patch = { metadata: { finalizers: name ? [...others, name] : others } };
  await judge.write(text, 'PATCH', `${keysPath}/${key.name}`, patch);
}

/** Applies a merge patch to the Key's original or copy. Without one, it deletes that Secret. */
export function changeSecret(
  judge: Judge,
  { name, holder }: TrackedKey,
  which: 'original' | 'copy',
  text: string,
  patch?: object,
): Promise<void> {
  const path = getSecretPath(which === 'copy' ? holder : shop, name);
  return judge.proxy.inTurn(() => judge.write(text, patch ? 'PATCH' : 'DELETE', path, patch));
}

/** Every step waits for a Key's event, so those can't be as late. */
const eventDelaysMs = { secrets: 1500, keys: 300 };

export function delayEvents(judge: Judge, resource: keyof typeof eventDelaysMs): void {
  judge.proxy.watchDelaysMs = { [resource]: eventDelaysMs[resource] };
  judge.inject(t('The course delays the events of any watch on {resource}.', { resource }));
}

export function killController(judge: Judge): void {
  void judge.stop();
  judge.inject(t('The course kills your controller.'));
}

export function restartController(judge: Judge): void {
  judge.inject(t('The course starts your controller.'));
  judge.start();
}

/** Creates a Key, and waits until the controller has served it. */
export async function prepareKey(judge: Judge): Promise<TrackedKey> {
  const key = await createKey(judge);
  await judge.settle();
  return key;
}

/** Takes a Key from its creation, through these holders, to its deletion. */
export async function playLife(judge: Judge, holders: readonly string[] = ['bob']): Promise<void> {
  const key = await prepareKey(judge);
  for (const holder of holders) {
    await moveKey(judge, key, holder);
    await judge.settle();
  }
  await deleteKey(judge, key);
  await judge.settle();
}

/** Ends all faults, and has the controller clean up after the Keys that are left. */
export async function finishKeys(judge: Judge): Promise<void> {
  judge.faults = {};
  judge.proxy.watchDelaysMs = {};
  for (const key of judge.shop.keys.filter(({ now }) => now.key)) await deleteKey(judge, key);
  await judge.settle();
  await judge.proxy.inTurn(async () => {
    judge.proxy.oldestVersion = 0;
    judge.shop.forget();
    judge.timeline.clear();
    judge.hasInjected = false;
    judge.play = undefined;
  });
}
