import { describe, expect, it } from 'vitest';
import { syncEndpoints, VirtualServer } from '#exercise/proxy/ipvs-balancer';
import { attachCalls } from '#suite';
import { FakeKernel, type RealServerOptions } from '../fake-kernel.ts';

/**
 * Runs the learner's `syncEndpoints` on a kernel with these real servers and returns its writes.
 */
function writesFor(servers: readonly RealServerOptions[], ...endpoints: string[]): string[] {
  const kernel = new FakeKernel(servers);
  const serverLines = kernel.realServers.map(
    ({ address, weight, activeConn, inactiveConn }) =>
      `  ${address}: weight ${weight}, activeConn ${activeConn}, inactiveConn ${inactiveConn}`,
  );
  syncEndpoints(kernel, endpoints);
  const call = `syncEndpoints(ipvs, [${endpoints.map((each) => `'${each}'`).join(', ')}])`;
  attachCalls(() => [
    [call, ...(serverLines.length > 0 ? serverLines : ['  the list is empty'])].join('\n'),
  ]);
  return kernel.writes;
}

/**
 * Tests `syncEndpoints`, which makes the kernel's IPVS real servers (backends) match a Service's
 * endpoints. A former endpoint that still has connections is drained: it gets weight 0, and is
 * deleted once they're gone.
 */
export function testKubeProxy(): void {
  describe('kube-proxy', () => {
    it('adds new endpoints with weight 1', () => {
      const received = writesFor([{ address: 'a', activeConn: 1 }], 'a', 'b');
      expect(received, 'Rule 9: a is in the list, but b is not').toEqual(["addRealServer('b', 1)"]);
    });

    it('adds new endpoints in toSorted() order', () => {
      const received = writesFor([], '10.0.0.9:80', '10.0.0.1:80', '10.0.0.10:80');
      expect(received, 'Rule 9: addresses are sorted as strings').toEqual([
        "addRealServer('10.0.0.10:80', 1)",
        "addRealServer('10.0.0.1:80', 1)",
        "addRealServer('10.0.0.9:80', 1)",
      ]);
    });

    it("leaves an endpoint alone if its weight isn't 0", () => {
      const received = writesFor([{ address: 'a', weight: 3 }, { address: 'b' }], 'a', 'b');
      expect(received, 'Rule 10: a has weight 3, and b has weight 1').toEqual([]);
    });

    it('deletes and re-adds an endpoint that was draining', () => {
      const draining = { address: 'b', weight: 0, activeConn: 1 };
      expect(writesFor([draining], 'c', 'b', 'a'), 'Rule 10: b has weight 0').toEqual([
        "addRealServer('a', 1)",
        "deleteRealServer('b')",
        "addRealServer('b', 1)",
        "addRealServer('c', 1)",
      ]);
    });

    it('deletes a former endpoint only after adding the new ones', () => {
      const received = writesFor([{ address: 'a' }], 'b');
      expect(received, 'Rule 11: a has no connections').toEqual([
        "addRealServer('b', 1)",
        "deleteRealServer('a')",
      ]);
    });

    it("deletes a server even if its address is a prefix of an endpoint's", () => {
      const received = writesFor([{ address: '10.0.0.1:80' }], '10.0.0.1:8080');
      expect(received, 'Rules 9 and 11: only the port is different').toEqual([
        "addRealServer('10.0.0.1:8080', 1)",
        "deleteRealServer('10.0.0.1:80')",
      ]);
      const reverse = writesFor([{ address: '10.0.0.1:8080' }], '10.0.0.1:80');
      expect(reverse, 'Rules 9 and 11: the other way around').toEqual([
        "addRealServer('10.0.0.1:80', 1)",
        "deleteRealServer('10.0.0.1:8080')",
      ]);
    });

    it('sets weight 0 on a server with connections, even if they have all ended', () => {
      const message = 'Rule 12: a has a connection';
      expect(writesFor([{ address: 'a', activeConn: 1 }]), message).toEqual([
        "updateRealServer('a', 0)",
      ]);
      expect(writesFor([{ address: 'a', inactiveConn: 1 }]), `${message} that has ended`).toEqual([
        "updateRealServer('a', 0)",
      ]);
      const both = writesFor([{ address: 'a', activeConn: 1, inactiveConn: 1 }]);
      expect(both, 'Rule 12: a has one active and one ended connection').toEqual([
        "updateRealServer('a', 0)",
      ]);
    });

    it('drains or deletes each of several servers as needed', () => {
      const servers = [
        ...['a', 'b', 'c'].map((address, i) => ({ address, weight: i + 1, activeConn: 1 })),
        ...['d', 'e'].map((address) => ({ address })),
      ];
      const expected = [
        "deleteRealServer('d')",
        "deleteRealServer('e')",
        "updateRealServer('a', 0)",
        "updateRealServer('b', 0)",
        "updateRealServer('c', 0)",
      ];
      const message = 'Rules 11 and 12: a, b and c have connections, while d and e have none';
      expect(writesFor(servers).sort(), message).toEqual(expected);
    });

    it("doesn't set the weight again if it's already 0", () => {
      const received = writesFor([{ address: 'a', weight: 0, activeConn: 1 }]);
      expect(received, 'Rule 12: a already has weight 0').toEqual([]);
    });

    it('deletes a server once its last connection is gone', () => {
      const received = writesFor([{ address: 'a', weight: 0 }]);
      expect(received, 'Rule 11: a has no connections left').toEqual(["deleteRealServer('a')"]);
    });

    it('breaks no connections during a rollout, and sends no new ones to a draining Pod', () => {
      const web = new VirtualServer('rr');
      const open = (client: string) => web.receive({ client, flag: 'SYN' });
      syncEndpoints(web, ['old-1', 'old-2']);
      const before = [open('10.1.0.1:1'), open('10.1.0.1:2')];
      expect(before, 'Rules 1 and 9: the list is old-2, old-1').toEqual(['old-2', 'old-1']);
      syncEndpoints(web, ['new-1', 'old-1']);
      const during = [open('10.1.0.1:3'), open('10.1.0.1:4')];
      expect(during, 'Rules 1 and 12: old-2 has weight 0').toEqual(['new-1', 'old-1']);
      const old = web.receive({ client: '10.1.0.1:1' });
      expect(old, 'Rule 3: the old connection continues').toBe('old-2');
      web.expire('10.1.0.1:1');
      syncEndpoints(web, ['new-1', 'old-1']);
      const after = web.realServers.map(({ address }) => address);
      expect(after, 'Rule 11: old-2 has no connections left').toEqual(['new-1', 'old-1']);
    });
  });
}
