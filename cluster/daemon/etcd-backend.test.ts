import { expect, it, vi } from 'vitest';
import { createEtcdBackend } from './etcd-backend.ts';

it.each(['while it opens', 'later'])(
  "stops the watch in the core when it's aborted %s",
  async (when) => {
    const pieces = { return: vi.fn() };
    const core = { sendStreaming: async () => ({ response: { etcd: {} }, pieces }) };
    const controller = new AbortController();
    const opened = createEtcdBackend(core as never).watch({} as never, controller.signal);
    if (when === 'later') await opened;
    controller.abort();
    await opened;
    expect(pieces.return).toHaveBeenCalledOnce();
  },
);
