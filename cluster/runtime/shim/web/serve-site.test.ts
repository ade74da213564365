import { get } from 'node:http';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { createTempDir } from '../../../../test/support/create-temp-dir.ts';
import { serve } from './serve-site.ts';
import type { Page } from './site.ts';

it('nginx logs only a 499 for a client that disconnects before the response', async () => {
  const sockets = createTempDir('web-');
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  let respond: (page: Page) => void;
  const site = () => {
    request.destroy();
    return new Promise<Page>((resolve) => {
      respond = resolve;
    });
  };
  await serve(site, { image: 'nginx:1.27', ports: [80], sockets });
  const request = get({ socketPath: join(sockets, '80'), path: '/healthz' }).on('error', () => {});
  await expect.poll(() => log.mock.calls).toHaveLength(1);
  respond!({ body: 'late' });
  await setImmediate();
  expect(log.mock.calls).toEqual([[expect.stringContaining('"GET /healthz HTTP/1.1" 499 0 ')]]);
});
