import { describe, expect, it } from 'vitest';
import { syncEndpoints, VirtualServer } from '#exercise/proxy/ipvs-balancer';
import { attachCalls } from '#suite';
import { FakeKernel, type RealServerOptions } from '../fake-kernel.ts';

const compared = 'Compared: your calls to ipvs, in order';

/**
 * Runs the learner's `syncEndpoints` on a kernel with these real servers and returns its writes.
 */
function writesFor(servers: readonly RealServerOptions[], ...endpoints: string[]): string[] {
  const kernel = new FakeKernel(servers);
  const serverLines = kernel.realServers.map(
    ({ address, weight, activeConn, inactiveConn }) =>
      `  the list had ${address}: weight ${weight}, activeConn ${activeConn}, inactiveConn ${inactiveConn}`,
  );
  syncEndpoints(kernel, endpoints);
  const call = `syncEndpoints(ipvs, [${endpoints.map((each) => `'${each}'`).join(', ')}])`;
  attachCalls(() => [
    [call, ...(serverLines.length > 0 ? serverLines : ['  the list was empty'])].join('\n'),
  ]);
  return kernel.writes;
}

/** Names the rule that these writes break, when server a should be draining. */
const citeDraining = (writes: readonly string[]): string =>
  writes.includes("deleteRealServer('a')") ? 'Rule 11' : 'Rule 12';

/**
 * Tests `syncEndpoints`, which makes the kernel's IPVS real servers (backends) match a Service's
 * endpoints. A former endpoint that still has connections is drained: it gets weight 0, and is
 * deleted once they're gone.
 */
export function testKubeProxy(): void {
  describe('kube-proxy', () => {
    it('adds new endpoints with weight 1', () => {
      const received = writesFor([{ address: 'a', activeConn: 1 }], 'a', 'b');
      expect(
        received,
        `${received.some((write) => write.includes("'a'")) ? 'Rules 10 and 11' : 'Rule 9'}: Server a is still an endpoint and has weight 1, so it needs no call. Only b is new. ${compared}`,
      ).toEqual(["addRealServer('b', 1)"]);
    });

    it('adds new endpoints in toSorted() order', () => {
      const received = writesFor([], '10.0.0.9:80', '10.0.0.1:80', '10.0.0.10:80');
      expect(
        received,
        `Rule 9: All three endpoints are new, and toSorted() compares them as strings. ${compared}`,
      ).toEqual([
        "addRealServer('10.0.0.10:80', 1)",
        "addRealServer('10.0.0.1:80', 1)",
        "addRealServer('10.0.0.9:80', 1)",
      ]);
    });

    it("leaves an endpoint alone if its weight isn't 0", () => {
      const received = writesFor([{ address: 'a', weight: 3 }, { address: 'b' }], 'a', 'b');
      expect(
        received,
        `Rule 10: Both endpoints are in the list, with weights 3 and 1. ${compared}`,
      ).toEqual([]);
    });

    it('deletes and re-adds an endpoint that was draining', () => {
      const draining = { address: 'b', weight: 0, activeConn: 1 };
      expect(
        writesFor([draining], 'c', 'b', 'a'),
        `Rule 10: Endpoint b is in the list with weight 0, and a and c are new. ${compared}`,
      ).toEqual([
        "addRealServer('a', 1)",
        "deleteRealServer('b')",
        "addRealServer('b', 1)",
        "addRealServer('c', 1)",
      ]);
    });

    it('deletes a former endpoint only after adding the new ones', () => {
      const received = writesFor([{ address: 'a' }], 'b');
      expect(
        received,
        `Rule 11: Endpoint b is new. Server a isn't an endpoint and has no connections. ${compared}`,
      ).toEqual(["addRealServer('b', 1)", "deleteRealServer('a')"]);
    });

    it("deletes a server even if its address is a prefix of an endpoint's", () => {
      const received = writesFor([{ address: '10.0.0.1:80' }], '10.0.0.1:8080');
      expect(
        received,
        `Rules 11 and 9: The server and the endpoint have different ports, so they are different addresses. ${compared}`,
      ).toEqual(["addRealServer('10.0.0.1:8080', 1)", "deleteRealServer('10.0.0.1:80')"]);
      const reverse = writesFor([{ address: '10.0.0.1:8080' }], '10.0.0.1:80');
      expect(
        reverse,
        `Rules 9 and 11: The server and the endpoint have different ports, so they are different addresses. ${compared}`,
      ).toEqual(["addRealServer('10.0.0.1:80', 1)", "deleteRealServer('10.0.0.1:8080')"]);
    });

    it('sets weight 0 on a server with connections, even if they have all ended', () => {
      for (const [counts, connections] of [
        [{ activeConn: 1 }, 'an active connection'],
        [{ inactiveConn: 1 }, 'a connection that has ended (inactiveConn is 1)'],
        [{ activeConn: 1, inactiveConn: 1 }, 'one active and one ended connection'],
      ] as const) {
        const received = writesFor([{ address: 'a', ...counts }]);
        expect(
          received,
          `${citeDraining(received)}: Server a isn't an endpoint, but has ${connections}. ${compared}`,
        ).toEqual(["updateRealServer('a', 0)"]);
      }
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
      const received = writesFor(servers).sort();
      const deletes = received.filter((write) => write.startsWith('delete'));
      expect(
        received,
        `Rule ${deletes.length === 2 ? 12 : 11}: There are no endpoints. Servers a, b and c have connections, while d and e have none. Compared: your calls to ipvs, sorted`,
      ).toEqual(expected);
    });

    it("doesn't set the weight again if it's already 0", () => {
      const received = writesFor([{ address: 'a', weight: 0, activeConn: 1 }]);
      expect(
        received,
        `${citeDraining(received)}: Server a isn't an endpoint, still has a connection, and already has weight 0. ${compared}`,
      ).toEqual([]);
    });

    it('deletes a server once its last connection is gone', () => {
      const received = writesFor([{ address: 'a', weight: 0 }]);
      expect(
        received,
        `Rule 11: Server a isn't an endpoint and has no connections left. ${compared}`,
      ).toEqual(["deleteRealServer('a')"]);
    });

    it('breaks no connections during a rollout, and sends no new ones to a draining Pod', () => {
      const web = new VirtualServer('rr');
      const open = (client: string) => web.receive({ client, flag: 'SYN' });
      syncEndpoints(web, ['old-1', 'old-2']);
      const before = [open('10.1.0.1:1'), open('10.1.0.1:2')];
      expect(
        before,
        'Rules 9 and 1: After the sync, the list should be old-2, old-1. Compared: the servers that two new clients get',
      ).toEqual(['old-2', 'old-1']);
      syncEndpoints(web, ['new-1', 'old-1']);
      const during = [open('10.1.0.1:3'), open('10.1.0.1:4')];
      expect(
        during,
        'Rules 12 and 1: After the second sync, old-2 should have weight 0. Compared: the servers that two more clients get',
      ).toEqual(['new-1', 'old-1']);
      const old = web.receive({ client: '10.1.0.1:1' });
      expect(
        old,
        'Rules 12 and 3: old-2 is no longer an endpoint, but this client is still connected to it.',
      ).toBe('old-2');
      web.expire('10.1.0.1:1');
      syncEndpoints(web, ['new-1', 'old-1']);
      const after = web.realServers.map(({ address }) => address);
      expect(
        after,
        'Rule 11: The last connection to old-2 expired before the third sync. Compared: the addresses in realServers',
      ).toEqual(['new-1', 'old-1']);
    });
  });
}
