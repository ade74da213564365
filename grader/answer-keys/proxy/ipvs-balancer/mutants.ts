import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in IPVS scheduling and connection tracking. */
export const mutants: Mutant[] = [
  {
    name: 'always-begins-at-the-front',
    find: '(this.#last + 1 + i) % length',
    replace: 'i % length',
    fails: ['Round robin > picks each server in turn, starting at the front of the list'],
  },
  {
    name: 'stops-at-the-end-of-the-list',
    find: '(this.#last + 1 + i) % length);',
    replace: 'this.#last + 1 + i).filter((i) => i < length);',
    fails: ['Round robin > picks each server in turn, starting at the front of the list'],
  },
  {
    name: 'begins-with-the-second-server',
    find: '  #last = -1;',
    replace: '  #last = 0;',
    fails: ['Round robin > picks each server in turn, starting at the front of the list'],
  },
  {
    name: 'round-robin-forgets-weight-0',
    find: 'turns.find((i) => this.#servers[i]!.weight > 0)',
    replace: 'turns.find(() => true)',
    fails: ['Round robin > skips servers with weight 0 and ignores other weights'],
  },
  {
    name: 'the-last-choice-is-never-chosen-again',
    find: 'this.#servers.map((_, i) => (this.#last',
    replace: 'this.#servers.slice(1).map((_, i) => (this.#last',
    fails: ['Round robin > sends every connection to the only available server'],
  },
  {
    name: 'loses-the-place-when-it-finds-nobody',
    find: `    if (place === undefined) return undefined;
    this.#last = place;`,
    replace: `    this.#last = place ?? -1;
    if (place === undefined) return undefined;`,
    fails: ['Round robin > remembers the last pick if no server can be picked'],
  },
  {
    name: 'a-server-that-leaves-moves-the-turn',
    find: `    const { length } = this.#servers;
    const turns = this.#servers.map((_, i) => (this.#last + 1 + i) % length);
    const place = turns.find((i) => this.#servers[i]!.weight > 0);
    if (place === undefined) return undefined;
    this.#last = place;
    return this.#servers[place]!.address;`,
    replace: `    const open = this.#servers.filter(({ weight }) => weight > 0);
    if (open.length > 0) this.#last = (this.#last + 1) % open.length;
    return open[this.#last]?.address;`,
    fails: ['Round robin > keeps its place in the rotation as servers come and go'],
  },
  {
    name: 'chooses-for-every-packet',
    find: `    if (!server || isReplaced) {
      this.#connections.delete(client);
      return flag === 'SYN' ? this.#open(client) : undefined;`,
    replace: `    if (server) {
      this.#connections.delete(client);
      return this.#open(client);`,
    fails: ['Connections > keeps a connection on its server'],
  },
  {
    name: 'a-repeated-syn-is-a-new-connection',
    find: "flag === 'SYN' && !(connection.active && server?.weight)",
    replace: "flag === 'SYN'",
    fails: ['Connections > ignores a repeated SYN for an active connection'],
  },
  {
    name: 'cuts-connections-at-weight-0',
    find: 'if (!server || isReplaced)',
    replace: 'if (!server?.weight || isReplaced)',
    fails: [
      'Connections > keeps existing connections on a server with weight 0, but sends it no new ones',
    ],
  },
  {
    name: 'forgets-at-the-fin',
    find: "if (flag === 'FIN') connection.active = false;",
    replace: "if (flag === 'FIN') this.#connections.delete(client);",
    fails: ['Connections > keeps sending packets to the same server after a FIN'],
  },
  {
    name: 'an-ack-after-the-fin-revives',
    find: "if (flag === 'FIN') connection.active = false;",
    replace: "connection.active = flag !== 'FIN';",
    fails: ['Connections > counts a connection as ended after a FIN'],
  },
  {
    name: 'a-second-fin-revives',
    find: "if (flag === 'FIN') connection.active = false;",
    replace: "if (flag === 'FIN') connection.active = !connection.active;",
    fails: ['Connections > counts a connection as ended after a FIN'],
  },
  {
    name: 'a-port-that-is-used-again-goes-to-the-old-server',
    find: '!(connection.active && server?.weight)',
    replace: '!server?.weight',
    fails: ['Connections > opens a new connection for a SYN after a FIN'],
  },
  {
    name: 'a-new-connection-to-a-server-that-drains',
    find: '!(connection.active && server?.weight)',
    replace: '!connection.active',
    fails: ['Connections > opens a new connection for a SYN whose server has weight 0'],
  },
  {
    name: 'keeps-the-old-connection-when-nobody-can-be-chosen',
    find: `      this.#connections.delete(client);
      return flag === 'SYN' ? this.#open(client) : undefined;`,
    replace: `      if (flag !== 'SYN') this.#connections.delete(client);
      return flag === 'SYN' ? this.#open(client) : undefined;`,
    fails: ['Connections > deletes the old connection even if no server can be picked'],
  },
  {
    name: 'sends-to-servers-that-are-gone',
    find: '    if (!server || isReplaced) {',
    replace: `    if (!server && !isReplaced) return connection.server;
    if (!server || isReplaced) {`,
    fails: ['Connections > deletes a connection on its first packet after the server is deleted'],
  },
  {
    name: 'opens-connections-without-a-syn',
    find: `      this.#connections.delete(client);
      return flag === 'SYN' ? this.#open(client) : undefined;`,
    replace: `      this.#connections.delete(client);
      return this.#open(client);`,
    fails: ['Connections > deletes a connection on its first packet after the server is deleted'],
  },
  {
    name: 'keeps-connections-to-servers-that-are-gone',
    find: `      this.#connections.delete(client);
      return flag === 'SYN' ? this.#open(client) : undefined;`,
    replace: `      if (flag !== 'SYN') return undefined;
      this.#connections.delete(client);
      return this.#open(client);`,
    fails: ['Connections > deletes a connection on its first packet after the server is deleted'],
  },
  {
    name: 'counts-open-connections-only',
    find: 'activeConn * 256 + inactiveConn;',
    replace: 'activeConn + 0 * inactiveConn;',
    fails: ['Least connection > counts an ended connection as more than none'],
  },
  {
    name: 'counts-ended-connections-like-open-ones',
    find: 'activeConn * 256 + inactiveConn;',
    replace: 'activeConn + inactiveConn;',
    fails: ['Least connection > counts an ended connection as less than an active one'],
  },
  {
    name: 'least-connection-looks-at-weights',
    find: 'cost(a) - cost(b)',
    replace: 'cost(a) / a.weight - cost(b) / b.weight',
    fails: ['Least connection > skips servers with weight 0 and ignores other weights'],
  },
  {
    name: 'the-last-of-equals',
    find: 'open.sort((a, b) => cost(a) - cost(b))[0]',
    replace: 'open.reverse().sort((a, b) => cost(a) - cost(b))[0]',
    fails: [
      'Least connection > picks the server with the fewest connections, or the first in the list in a tie',
    ],
  },
  {
    name: 'least-connection-sends-to-weight-0',
    find: 'filter(({ weight }) => weight > 0)',
    replace: 'filter(({ weight }) => weight >= 0)',
    fails: ['Least connection > skips servers with weight 0 and ignores other weights'],
  },
  {
    name: 'a-busy-server-is-never-the-cheapest',
    find: 'filter(({ weight }) => weight > 0)',
    replace: 'filter((server) => server.weight > 0 && cost(server) < 65_536)',
    fails: ['Least connection > handles hundreds of active connections'],
  },
  {
    name: 'sorts-costs-as-texts',
    find: 'open.sort((a, b) => cost(a) - cost(b))',
    replace: 'open.sort((a, b) => (String(cost(a)) < String(cost(b)) ? -1 : 1))',
    fails: ['Least connection > handles hundreds of active connections'],
  },
  {
    name: 'ended-connections-run-into-the-open-ones',
    find: 'activeConn * 256 + inactiveConn;',
    replace: '(activeConn << 8) | inactiveConn;',
    fails: ['Least connection > counts 256 ended connections as one active one'],
  },
  {
    name: 'adds-in-any-order',
    find: 'endpoints.toSorted()',
    replace: 'endpoints',
    fails: ['kube-proxy > adds new endpoints in toSorted() order'],
  },
  {
    name: 'adds-in-the-order-of-numbers',
    find: 'endpoints.toSorted()',
    replace: "endpoints.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))",
    fails: ['kube-proxy > adds new endpoints in toSorted() order'],
  },
  {
    name: 'gives-every-endpoint-weight-1',
    find: 'if (server && server.weight > 0) continue;',
    replace: 'if (server?.weight === 1) continue;',
    fails: ["kube-proxy > leaves an endpoint alone if its weight isn't 0"],
  },
  {
    name: 'leaves-a-returning-endpoint-at-weight-0',
    find: 'if (server && server.weight > 0) continue;',
    replace: 'if (server) continue;',
    fails: ['kube-proxy > deletes and re-adds an endpoint that was draining'],
  },
  {
    name: 'gives-a-returning-endpoint-weight-1-where-it-is',
    find: `    if (server) ipvs.deleteRealServer(address);
    ipvs.addRealServer(address, 1);`,
    replace: `    if (server) ipvs.updateRealServer(address, 1);
    else ipvs.addRealServer(address, 1);`,
    fails: ['kube-proxy > deletes and re-adds an endpoint that was draining'],
  },
  {
    name: 'looks-for-an-address-in-a-text',
    find: 'if (endpoints.includes(address)) continue;',
    replace: 'if (endpoints.join().includes(address)) continue;',
    fails: ["kube-proxy > deletes a server even if its address is a prefix of an endpoint's"],
  },
  {
    name: 'deletes-with-open-connections',
    find: 'if (activeConn + inactiveConn === 0)',
    replace: 'if (activeConn + inactiveConn >= 0)',
    fails: ['kube-proxy > sets weight 0 on a server with connections, even if they have all ended'],
  },
  {
    name: 'waits-for-open-connections-only',
    find: 'activeConn + inactiveConn === 0',
    replace: 'activeConn + 0 * inactiveConn === 0',
    fails: ['kube-proxy > sets weight 0 on a server with connections, even if they have all ended'],
  },
  {
    name: 'writes-weight-0-again-and-again',
    find: 'else if (weight > 0)',
    replace: 'else if (weight >= 0)',
    fails: ["kube-proxy > doesn't set the weight again if it's already 0"],
  },
  {
    name: 'takes-port-8080-for-port-80',
    find: '({ address }) => address === connection.server',
    replace: '({ address }) => address.startsWith(connection.server)',
    fails: ['Connections > tells apart servers whose addresses share a prefix'],
  },
  {
    name: 'tells-only-the-first-server-to-leave',
    find: 'else if (weight > 0) ipvs.updateRealServer(address, 0);',
    replace: 'else if (weight > 0) return ipvs.updateRealServer(address, 0);',
    fails: ['kube-proxy > drains or deletes each of several servers as needed'],
  },
  {
    name: 'a-fin-for-a-deleted-server-keeps-the-connection',
    find: '    if (!server || isReplaced) {',
    replace:
      "    if (!server && flag === 'FIN') return undefined;\n    if (!server || isReplaced) {",
    fails: ['Connections > deletes a connection on its first packet after the server is deleted'],
  },
  {
    name: 'only-servers-of-weight-1-leave',
    find: 'else if (weight > 0)',
    replace: 'else if (weight === 1)',
    fails: ['kube-proxy > drains or deletes each of several servers as needed'],
  },
];
