import { expect, it, vi } from 'vitest';
import { DroppedError } from './dropped-error.ts';
import { Firewall, hostClient, toPolicyDestination } from './firewall.ts';

const peer = { address: '127.96.1.1', port: 80 };
const to = toPolicyDestination(peer);

it("doesn't query the plugin while the cluster has no policy", async () => {
  const queryPlugin = vi.fn(async () => [[0]]);
  const firewall = new Firewall(queryPlugin);
  await firewall.admit(hostClient, to);
  await firewall.forecast([], [{ peer, to }]);
  expect(queryPlugin).not.toHaveBeenCalled();
});

it('denies clients, but not the cluster itself, when the plugin fails', async () => {
  const firewall = new Firewall(() => Promise.reject(new Error('a mistake')));
  firewall.isEnabled = true;
  await expect(firewall.admit(hostClient, to)).rejects.toThrow(DroppedError);
  await expect(firewall.admit(undefined, to)).resolves.toBeUndefined();
});
