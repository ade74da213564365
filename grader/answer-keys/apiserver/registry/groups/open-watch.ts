import type { Registry } from '#exercise/apiserver/registry';
import { attachCalls } from '#suite';
import type { TestEtcd } from '../fixtures.ts';
import { rawEtcd } from './harness.ts';

type Watch = ReturnType<Registry['watch']>;

/**
 * Calls `registry.watch`. A failure shows the watch's arguments, the etcd watcher behind it and the
 * calls on this watch. The test's note has to say what was written in between.
 */
export function openWatch(registry: Registry, ...args: Parameters<Registry['watch']>): Watch {
  return openWatchOn(rawEtcd, registry, ...args);
}

/** Like `openWatch`, for a registry that has its own etcd. */
export function openWatchOn(
  store: TestEtcd,
  registry: Registry,
  ...args: Parameters<Registry['watch']>
): Watch {
  store.lastWatch = undefined;
  const watch = registry.watch(...args);
  const opening = [`watch = registry.watch(${formatArgs(args)})`, ...describeWatcher(store)].join(
    '\n  ',
  );
  const calls = [opening];
  const show = <T>(method: string, call: () => T): T => {
    calls.push(`watch.${method}()`);
    attachCalls(() => calls);
    return call();
  };
  return {
    drain: () => show('drain', () => watch.drain()),
    stop: () => show('stop', () => watch.stop()),
    ended: () => show('ended', () => watch.ended()),
  };
}

function describeWatcher({ lastWatch }: TestEtcd): string[] {
  return lastWatch ? [`your code called store.watch(${formatArgs(lastWatch)})`] : [];
}

function formatArgs(args: readonly unknown[]): string {
  return args
    .map((each) => String(JSON.stringify(each, null, 1)))
    .join(', ')
    .replace(/"(\w+)":/g, '$1:')
    .replace(/\s+/g, ' ');
}
