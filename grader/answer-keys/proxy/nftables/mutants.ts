import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in writing and updating an nftables ruleset. */
export const mutants: Mutant[] = [
  {
    name: 'numbers-endpoints-from-one',
    find: 'endpoints.entries()',
    replace: 'endpoints.map((each, i) => [i + 1, each])',
    fails: ["Load balancing > sends connections to the port's endpoints (rule 1)"],
  },
  {
    name: 'never-draws-the-last-endpoint',
    find: 'mod: endpoints.length',
    replace: 'mod: endpoints.length - 1',
    fails: ["Load balancing > sends connections to the port's endpoints (rule 1)"],
  },
  {
    name: 'assumes-tcp',
    find: 'match: { protocol }',
    replace: "match: { protocol: 'tcp' }",
    fails: ['Load balancing > handles UDP and SCTP (rule 1)'],
  },
  {
    name: 'omits-the-protocol',
    find: 'match: { protocol }, ',
    replace: '',
    fails: ["Load balancing > sends connections to the port's endpoints (rule 1)"],
  },
  {
    name: 'matches-the-cluster-ip-again',
    find: 'match: { protocol }',
    replace: 'match: port.destinations[0]',
    fails: ['Load balancing > handles packets for any of the destinations (rule 1)'],
  },
  {
    name: 'tries-endpoints-one-by-one',
    find: "[{ match: { protocol }, action: { type: 'dnat', mod: endpoints.length, to } }]",
    replace:
      "endpoints.map((each, i) => ({ match: { protocol }, action: { type: 'dnat', mod: endpoints.length - i, to: [each] } }))",
    fails: ['Load balancing > keeps the path short with many endpoints (rule 2)'],
  },
  {
    name: 'reuses-the-first-port-number',
    find: 'endpoints.entries()',
    replace:
      "endpoints.map((each, i) => [i, each.split(':')[0] + ':' + endpoints[0].split(':')[1]])",
    fails: ['Load balancing > handles endpoints with different port numbers (rule 1)'],
  },
  {
    name: 'looks-up-only-tcp-and-udp',
    find: "{ op: 'add rule', chain, rule: { action: { type: 'vmap', map } } }",
    replace:
      "...['tcp', 'udp'].map((protocol) => ({ op: 'add rule', chain, rule: { match: { protocol }, action: { type: 'vmap', map } } }))",
    fails: [
      'The verdict map > serves SCTP ports (rule 3)',
      'No endpoints > rejects on every port and destination (rule 6)',
    ],
  },
  {
    name: 'joins-names-with-a-hyphen',
    find: "replace(':', '/')",
    replace: "replace(':', '-')",
    fails: ['The verdict map > keeps ports with similar names apart (rule 3)'],
  },
  {
    name: 'adds-a-rule-per-service',
    find: '...addElements(port, serviceMap, chain),',
    replace:
      "...port.destinations.map((match) => ({ op: 'add rule', chain: 'services', rule: { match, action: { type: 'goto', chain } } })),",
    fails: ['The verdict map > keeps the path short with many Services (rule 5)'],
  },
  {
    name: 'matches-only-the-ip',
    find: '...addElements(port, serviceMap, chain),',
    replace:
      "...port.destinations.map(({ ip }) => ({ op: 'add rule', chain: 'services', rule: { match: { ip }, action: { type: 'goto', chain } } })),",
    fails: [
      "The verdict map > sends a Service's traffic to its endpoints, and nothing else (rules 3 and 4)",
    ],
  },
  {
    name: 'adds-a-lookup-per-service',
    find: '...addElements(port, serviceMap, chain),',
    replace: "...addElements(port, serviceMap, chain), ...addLookup('services', serviceMap),",
    fails: ['The verdict map > keeps the path short with many Services (rule 5)'],
  },
  {
    name: 'never-consults-the-map',
    find: "...addLookup('services', serviceMap)",
    replace: "{ op: 'add map', map: serviceMap }",
    fails: [
      "The verdict map > sends a Service's traffic to its endpoints, and nothing else (rules 3 and 4)",
    ],
  },
  {
    name: 'forgets-to-add-the-map',
    find: "{ op: 'add map', map },",
    replace: '',
    fails: [
      "The verdict map > sends a Service's traffic to its endpoints, and nothing else (rules 3 and 4)",
    ],
  },
  {
    name: 'forgets-to-add-the-chain',
    find: "{ op: 'add chain', chain },",
    replace: '',
    fails: [
      "The verdict map > sends a Service's traffic to its endpoints, and nothing else (rules 3 and 4)",
    ],
  },
  {
    name: 'returns-nested-arrays',
    find: '...ports.flatMap(addPort)',
    replace: '...ports.map(addPort)',
    fails: [
      "The verdict map > sends a Service's traffic to its endpoints, and nothing else (rules 3 and 4)",
    ],
  },
  {
    name: 'uses-the-port-name-as-a-chain',
    find: 'const chain = chainName(port)',
    replace: 'const chain = port.name',
    fails: [
      "The verdict map > sends a Service's traffic to its endpoints, and nothing else (rules 3 and 4)",
    ],
  },
  {
    name: 'shares-a-chain-between-ports',
    find: "port.name.replace(':', '/')",
    replace: "port.name.split(':')[0]",
    fails: ["The verdict map > keeps a Service's ports and protocols apart (rule 3)"],
  },
  {
    name: 'uses-a-string-as-the-key',
    find: 'map, key, goto',
    replace: 'map, key: destinationId(key), goto',
    fails: [
      "The verdict map > sends a Service's traffic to its endpoints, and nothing else (rules 3 and 4)",
    ],
  },
  {
    name: 'serves-only-the-cluster-ip',
    find: ".map((key) => ({ op: 'add element'",
    replace: ".slice(0, 1).map((key) => ({ op: 'add element'",
    fails: ['The verdict map > serves external IPs (rule 3)'],
  },
  {
    name: 'balances-over-no-endpoints',
    find: 'if (port.endpoints.length === 0) return addElements(port, noEndpointsMap, rejectChain);',
    replace: '',
    fails: ['No endpoints > rejects connections to a port without endpoints (rules 6 and 7)'],
  },
  {
    name: 'skips-ports-without-endpoints',
    find: 'addElements(port, noEndpointsMap, rejectChain)',
    replace: '[]',
    fails: ['No endpoints > rejects connections to a port without endpoints (rules 6 and 7)'],
  },
  {
    name: 'drops-instead-of-rejecting',
    find: "type: 'reject'",
    replace: "type: 'drop'",
    fails: ['No endpoints > rejects connections to a port without endpoints (rules 6 and 7)'],
  },
  {
    name: 'rejects-from-the-nat-chain',
    find: 'noEndpointsMap, rejectChain',
    replace: 'serviceMap, rejectChain',
    fails: ['No endpoints > rejects connections to a port without endpoints (rules 6 and 7)'],
  },
  {
    name: 'uses-one-map-for-both-chains',
    find: "'no-endpoint-services'",
    replace: 'serviceMap',
    fails: ['No endpoints > rejects connections to a port without endpoints (rules 6 and 7)'],
  },
  {
    name: 'rejects-everything',
    find: 'chain: rejectChain, rule',
    replace: "chain: 'service-endpoints-check', rule",
    fails: [
      "The verdict map > sends a Service's traffic to its endpoints, and nothing else (rules 3 and 4)",
    ],
  },
  {
    name: 'adds-a-reject-rule-per-service',
    find: 'addElements(port, noEndpointsMap, rejectChain)',
    replace:
      "port.destinations.map((match) => ({ op: 'add rule', chain: 'service-endpoints-check', rule: { match, action: { type: 'reject' } } }))",
    fails: [
      'No endpoints > keeps the path short with many ports that have no endpoints (rules 5 and 6)',
    ],
  },
  {
    name: 'repeats-the-full-sync',
    find: '[...deletions, ...additions]',
    replace: 'fullSync(after)',
    fails: ['Correct updates > adds a Service (rule 8)'],
  },
  {
    name: 'never-deletes',
    find: '[...deletions, ...additions]',
    replace: 'additions',
    fails: ['Correct updates > deletes a Service (rules 8 to 10)'],
  },
  {
    name: 'deletes-the-chain-first',
    find: "[...deleteElements(port, serviceMap), { op: 'delete chain', chain: chainName(port) }]",
    replace:
      "[{ op: 'delete chain', chain: chainName(port) }, ...deleteElements(port, serviceMap)]",
    fails: ['Correct updates > deletes a Service (rules 8 to 10)'],
  },
  {
    name: 'leaks-empty-chains',
    find: "'delete chain'",
    replace: "'flush chain'",
    fails: ['Correct updates > deletes a Service (rules 8 to 10)'],
  },
  {
    name: 'appends-without-flushing',
    find: 'subtract(oldPorts, newPorts)',
    replace: 'oldPorts.filter((old) => !newPorts.some(({ name }) => name === old.name))',
    fails: ["Correct updates > follows a port's endpoints (rules 8 and 10)"],
  },
  {
    name: 'keeps-the-reject-element',
    find: 'deleteElements(port, noEndpointsMap)',
    replace: '[]',
    fails: [
      'Correct updates > handles a port that loses all its endpoints and gets them back (rules 8 to 10)',
    ],
  },
  {
    name: 'deletes-from-the-wrong-map',
    find: 'deleteElements(port, noEndpointsMap)',
    replace: 'deleteElements(port, serviceMap)',
    fails: [
      'Correct updates > handles a port that loses all its endpoints and gets them back (rules 8 to 10)',
    ],
  },
  {
    name: 'updates-one-port-at-a-time',
    find: '[...deletions, ...additions]',
    replace:
      '[...new Set([...oldPorts, ...newPorts].map(chainName))].flatMap((chain) => [...subtract(oldPorts, newPorts).filter((port) => chainName(port) === chain).flatMap(deletePort), ...subtract(newPorts, oldPorts).filter((port) => chainName(port) === chain).flatMap(addPort)])',
    fails: ['Correct updates > moves a destination between two Services (rule 9)'],
  },
  {
    name: 'compares-endpoint-counts',
    find: 'endpoints]',
    replace: 'endpoints.length]',
    fails: ["Correct updates > follows a port's endpoints (rules 8 and 10)"],
  },
  {
    name: 'compares-only-endpoints',
    find: 'destinations.map(destinationId), ',
    replace: '',
    fails: ["Correct updates > follows a port's destinations (rules 8 and 10)"],
  },
  {
    name: 'ignores-a-new-protocol',
    find: '.map(destinationId)',
    replace: '.map(({ ip, port }) => [ip, port])',
    fails: ["Correct updates > follows a Service's ports and protocols (rules 8 to 10)"],
  },
  {
    name: 'ignores-a-new-name',
    find: '[name, ',
    replace: '[',
    fails: ["Correct updates > lets a new Service reuse a deleted one's address (rules 9 and 10)"],
  },
  {
    name: 'compares-ports-by-identity',
    find: '!known.has(fingerprint(port))',
    replace: '!others.includes(port)',
    fails: ["Small updates > leaves other Services alone when one's endpoints change (rule 12)"],
  },
  {
    name: 'compares-ports-by-position',
    find: '(port) => !known.has(fingerprint(port))',
    replace: '(port, i) => JSON.stringify(port) !== JSON.stringify(others[i])',
    fails: ['Small updates > does nothing if only the order has changed (rule 11)'],
  },
  {
    name: 'refills-the-whole-map',
    find: '[...deletions, ...additions]',
    replace:
      "[...deletions, ...additions, { op: 'flush map', map: noEndpointsMap }, ...newPorts.filter((port) => port.endpoints.length === 0).flatMap(addPort)]",
    fails: ["Small updates > leaves other Services alone when one's endpoints change (rule 12)"],
  },
  {
    name: 'rewrites-every-chain',
    find: '[...deletions, ...additions]',
    replace:
      "[...deletions, ...additions, ...newPorts.filter((port) => port.endpoints.length > 0).flatMap((port) => [{ op: 'flush chain', chain: chainName(port) }, ...addPort(port)])]",
    fails: ["Small updates > leaves other Services alone when one's endpoints change (rule 12)"],
  },
];
