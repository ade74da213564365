import { expect, it, vi } from 'vitest';
import { coreEtcd } from './core-etcd.ts';

it.each(['while it opens', 'later'])(
  'a watch that is given up %s ends in the core',
  async (when) => {
    const pieces = { return: vi.fn() };
    const core = { sendStreaming: async () => ({ response: { etcd: {} }, pieces }) };
    const watcher = new AbortController();
    const opened = coreEtcd(core as never).watch({} as never, watcher.signal);
    if (when === 'later') await opened;
    watcher.abort();
    await opened;
    expect(pieces.return).toHaveBeenCalledOnce();
  },
);
