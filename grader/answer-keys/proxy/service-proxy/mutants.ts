// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the search strings are source code from the reference solution
import type { Mutant } from '../../../author/mutant.ts';

const usableGroup = 'Usable endpoints > ';
const dnatGroup = 'DNAT to an endpoint > ';
const balancingGroup = 'Load balancing > ';
const clusterIPGroup = 'The cluster IP > ';
const externalGroup = 'External traffic > ';
const clientIPGroup = 'Preserving the client IP > ';
const wholeNodeGroup = 'Preserving the client IP > ';

export const mutants: Mutant[] = [
  {
    name: 'uses-who-leaves-beside-who-is-ready',
    find: 'endpoints.filter((each) => each.ready)',
    replace: 'endpoints.filter((each) => each.ready || each.serving)',
    fails: [`${usableGroup}uses only ready endpoints if there are any`],
  },
  {
    name: 'leaves-out-who-is-published-while-it-terminates',
    find: 'endpoints.filter((each) => each.ready)',
    replace: 'endpoints.filter((each) => each.ready && !each.terminating)',
    fails: [`${usableGroup}uses only ready endpoints if there are any`],
  },
  {
    name: 'wants-who-is-ready-to-serve-too',
    find: 'endpoints.filter((each) => each.ready)',
    replace: 'endpoints.filter((each) => each.ready && each.serving)',
    fails: [`${usableGroup}uses only ready endpoints if there are any`],
  },
  {
    name: 'drops-everybody-when-the-last-ones-leave',
    find: 'if (ready.length > 0) return ready;',
    replace: 'if (ready.length >= 0) return ready;',
    fails: [
      `${usableGroup}falls back to terminating endpoints that are still serving if none is ready (rule 1)`,
      `${wholeNodeGroup}uses a terminating Pod during a rollout only if no other Pod is ready`,
    ],
  },
  {
    name: 'uses-who-terminates-and-serves-no-more',
    find: 'serving && terminating',
    replace: 'terminating',
    fails: [
      `${usableGroup}falls back to terminating endpoints that are still serving if none is ready (rule 1)`,
    ],
  },
  {
    name: 'does-not-masquerade-a-hairpin',
    find: '-s ${ip} -j KUBE-MARK-MASQ',
    replace: '-s ${address} -j KUBE-MARK-MASQ',
    fails: [`${dnatGroup}masquerades a packet that comes from the endpoint itself`],
  },
  {
    name: 'takes-neighbors-for-the-endpoint-itself',
    find: '-s ${ip} -j KUBE-MARK-MASQ',
    replace: '-s ${ip}/24 -j KUBE-MARK-MASQ',
    fails: [`${dnatGroup}rewrites the destination to the endpoint's address and port`],
  },
  {
    name: 'does-not-masquerade-a-hairpin-with-affinity',
    find: '    `-A ${chain} -s ${ip} -j KUBE-MARK-MASQ`,\n',
    replace: '    ...(remember ? [] : [`-A ${chain} -s ${ip} -j KUBE-MARK-MASQ`]),\n',
    fails: [`${dnatGroup}masquerades a packet that comes from the endpoint itself`],
  },
  {
    name: 'always-speaks-tcp',
    find: '-p ${port.protocol} -j DNAT',
    replace: '-p tcp -j DNAT',
    fails: [`${dnatGroup}works for any protocol`],
  },
  {
    name: 'remembers-everybody',
    find: 'const remember = port.affinitySeconds ? ',
    replace: 'const remember = port.name ? ',
    fails: [`${dnatGroup}remembers the client under the chain's name when affinity is on`],
  },
  {
    name: 'remembers-nobody-with-the-policy-local',
    find: 'const remember = port.affinitySeconds ? ',
    replace: "const remember = port.affinitySeconds && port.externalPolicy === 'Cluster' ? ",
    fails: [`${dnatGroup}remembers the client under the chain's name when affinity is on`],
  },
  {
    name: 'gives-every-endpoint-the-same-dice',
    find: 'const left = targets.length - i;',
    replace: 'const left = i < targets.length - 1 ? targets.length : 1;',
    fails: [`${balancingGroup}gives each endpoint an equal share`],
  },
  {
    name: 'throws-dice-for-the-last-one-too',
    find: "left > 1 ? share : ''",
    replace: 'share.replace("1.0", "0.9")',
    fails: [`${balancingGroup}sends everything to a single endpoint`],
  },
  {
    name: 'writes-the-probability-too-short',
    find: 'toFixed(10)',
    replace: 'toFixed(2)',
    fails: [`${balancingGroup}gives each endpoint an equal share`],
  },
  {
    name: 'throws-dice-before-it-looks-who-was-here',
    find: '[...again, ...jumps]',
    replace: '[...jumps, ...again]',
    fails: [`${balancingGroup}sends a returning client to the same endpoint when affinity is on`],
  },
  {
    name: 'asks-who-was-here-only-for-the-whole-cluster',
    find: 'return port.affinitySeconds ? ',
    replace: "return port.affinitySeconds && chain.includes('-SVC-') ? ",
    fails: [`${balancingGroup}sends a returning client to the same endpoint when affinity is on`],
  },
  {
    name: 'never-forgets-a-client',
    find: ' --seconds ${port.affinitySeconds} --reap',
    replace: '',
    fails: [`${balancingGroup}sends a client to any endpoint once its affinity expires`],
  },
  {
    name: 'obeys-the-policy-for-outside-at-the-cluster-ip',
    find: "port.internalPolicy === 'Local'",
    replace: "port.externalPolicy === 'Local'",
    fails: [
      `${clusterIPGroup}sends packets to an endpoint on this node when the policy is Local`,
      `${clusterIPGroup}ignores the external traffic policy`,
    ],
  },
  {
    name: 'has-no-dns-since-that-speaks-udp',
    find: '-d ${port.clusterIP} -p ${port.protocol}',
    replace: '-d ${port.clusterIP} -p tcp',
    fails: [`${clusterIPGroup}works for UDP, which DNS needs`],
  },
  {
    name: 'looks-for-those-here-only-among-the-ready-ones',
    find: '(isLocal ? usable.local : usable.cluster)',
    replace: '(isLocal ? usable.cluster.filter((each) => each.local) : usable.cluster)',
    fails: [`${clusterIPGroup}sends packets to an endpoint on this node when the policy is Local`],
  },
  {
    name: 'knows-only-one-network-of-pods',
    find: '! -s ${clusterCIDR} -j KUBE-MARK-MASQ',
    replace: '! -s 10.0.0.0/8 -j KUBE-MARK-MASQ',
    fails: [
      `${clusterIPGroup}sends packets to any endpoint, and masquerades all but those from Pods`,
    ],
  },
  {
    name: 'refuses-the-other-ports-too',
    find: '[`-A KUBE-SERVICES ${to} -j ${rejectTarget(usable)}`]',
    replace: '[`-A KUBE-SERVICES -d ${port.clusterIP} -j ${rejectTarget(usable)}`]',
    fails: [`${clusterIPGroup}matches only the Service's own address, port and protocol`],
  },
  {
    name: 'masquerades-pods-instead-of-others',
    find: '! -s ${clusterCIDR} -j KUBE-MARK-MASQ',
    replace: '-s ${clusterCIDR} -j KUBE-MARK-MASQ',
    fails: [
      `${clusterIPGroup}sends packets to any endpoint, and masquerades all but those from Pods`,
    ],
  },
  {
    name: 'masquerades-outsiders-that-came-through-the-node-port',
    find: '`-A ${chain} ${to} ! -s ${clusterCIDR}',
    replace: '`-A ${chain} ! -s ${clusterCIDR}',
    fails: [
      `${wholeNodeGroup}still sends external clients to a terminating Pod when the policy is Local`,
    ],
  },
  {
    name: 'always-rejects',
    find: "cluster.length === 0 ? 'REJECT' : 'DROP'",
    replace: "cluster.length >= 0 ? 'REJECT' : 'DROP'",
    fails: [
      `${clusterIPGroup}drops packets when the policy is Local and all endpoints are on other nodes`,
      `${clientIPGroup}drops only external packets when all endpoints are on other nodes`,
    ],
  },
  {
    name: 'refuses-in-the-table-that-only-rewrites',
    find: 'return { nat: [], filter: [`-A KUBE-SERVICES ${to} -j ${rejectTarget(usable)}`] };',
    replace: 'return { nat: [`-A KUBE-SERVICES ${to} -j ${rejectTarget(usable)}`], filter: [] };',
    fails: [`${clusterIPGroup}rejects packets when there are no endpoints`],
  },
  {
    name: 'jumps-to-a-chain-that-nobody-fills',
    find: 'nat: usable.cluster.length > 0 ? ',
    replace: 'nat: usable.cluster.length >= 0 ? ',
    fails: [`${wholeNodeGroup}routes each Service separately`],
  },
  {
    name: 'keeps-the-sender-from-outside',
    find: '[`${rule} -j KUBE-MARK-MASQ`, `${rule} ${toAny}`]',
    replace: '[`${rule} ${toAny}`]',
    fails: [`${externalGroup}sends node port traffic to any endpoint, always masqueraded`],
  },
  {
    name: 'marks-after-the-jump-that-never-comes-back',
    find: '[`${rule} -j KUBE-MARK-MASQ`, `${rule} ${toAny}`]',
    replace: '[`${rule} ${toAny}`, `${rule} -j KUBE-MARK-MASQ`]',
    fails: [`${externalGroup}sends node port traffic to any endpoint, always masqueraded`],
  },
  {
    name: 'shows-pods-only-what-is-here',
    find: '    `${rule} -s ${clusterCIDR} ${toAny}`,\n',
    replace: '',
    fails: [
      `${clientIPGroup}sends an external packet to an endpoint on this node and keeps its source`,
    ],
  },
  {
    name: 'takes-one-network-for-that-of-all-pods',
    find: '`${rule} -s ${clusterCIDR} ${toAny}`',
    replace: '`${rule} -s 10.0.0.0/8 ${toAny}`',
    fails: [
      `${clientIPGroup}sends an external packet to an endpoint on this node and keeps its source`,
    ],
  },
  {
    name: 'loses-the-answers-to-the-node-itself',
    find: '    `${rule} -m addrtype --src-type LOCAL -j KUBE-MARK-MASQ`,\n',
    replace: '',
    fails: [
      `${clientIPGroup}sends an external packet to an endpoint on this node and keeps its source`,
    ],
  },
  {
    name: 'lets-outsiders-wait-for-a-node-without-endpoints',
    find: 'filter: used.length > 0 ? [] : rejects,',
    replace: 'filter: usable.cluster.length > 0 ? [] : rejects,',
    fails: [`${clientIPGroup}drops only external packets when all endpoints are on other nodes`],
  },
  {
    name: 'refuses-by-the-node-port-alone',
    find: '({ match }) => `-A KUBE-EXTERNAL-SERVICES ${match} -j',
    replace:
      "({ match }) => `-A KUBE-EXTERNAL-SERVICES ${match.replace(/-d \\S+/, '-d 192.168.0.2')} -j",
    fails: [`${externalGroup}rejects all packets when there are no endpoints`],
  },
  {
    name: 'sends-to-the-port-of-the-service',
    find: '--to-destination ${address}`',
    replace: '--to-destination ${ip}:${port.port}`',
    fails: [`${dnatGroup}works for any protocol`],
  },
  {
    name: 'remembers-under-the-name-of-the-service',
    find: '-m recent --name ${chain} --set ',
    replace: '-m recent --name ${chainName("SVC", port)} --set ',
    fails: [`${dnatGroup}remembers the client under the chain's name when affinity is on`],
  },
  {
    name: 'asks-only-the-first-endpoint-who-was-there',
    find: 'const again = targets.map(',
    replace: 'const again = targets.slice(0, 1).map(',
    fails: [`${balancingGroup}sends a returning client to the same endpoint when affinity is on`],
  },
  {
    name: 'always-drops',
    find: "cluster.length === 0 ? 'REJECT' : 'DROP'",
    replace: "cluster.length < 0 ? 'REJECT' : 'DROP'",
    fails: [`${clusterIPGroup}rejects packets when there are no endpoints`],
  },
  {
    name: 'knows-only-the-first-external-address',
    find: 'const destinations = externalDestinations(port);',
    replace: 'const destinations = externalDestinations(port).slice(0, 1);',
    fails: [`${externalGroup}handles each external address like the node port`],
  },
  {
    name: 'takes-three-characters-for-the-port',
    find: "const [ip] = address.split(':');",
    replace: 'const ip = address.slice(0, -3);',
    fails: [`${dnatGroup}masquerades a packet that comes from the endpoint itself`],
  },
  {
    name: 'gives-only-node-ports-a-way-from-outside',
    find: 'if (destinations.length === 0) return',
    replace: 'if (!port.nodePort) return',
    fails: [`${externalGroup}handles each external address like the node port`],
  },
  {
    name: 'takes-the-network-of-pods-for-a-16',
    find: '! -s ${clusterCIDR} -j KUBE-MARK-MASQ',
    replace: "! -s ${clusterCIDR.replace(/[/].*/, '/16')} -j KUBE-MARK-MASQ",
    fails: [
      `${clusterIPGroup}sends packets to any endpoint, and masquerades all but those from Pods`,
    ],
  },
  {
    name: 'sends-nothing-to-the-second-port-of-an-address',
    find: 'const targets = endpoints.map(',
    replace:
      "const targets = [...new Map(endpoints.map((each) => [each.address.split(':')[0], each])).values()].map(",
    fails: [`${balancingGroup}gives each endpoint an equal share`],
  },
  {
    name: 'uses-at-most-100-endpoints',
    find: 'return ready;',
    replace: 'return ready.slice(0, 100);',
    fails: [`${usableGroup}handles hundreds of endpoints, including several at one IP address`],
  },
  {
    name: 'uses-one-endpoint-of-each-ip-address',
    find: 'return ready;',
    replace:
      "return [...new Map(ready.map((each) => [each.address.split(':')[0], each])).values()];",
    fails: [`${usableGroup}handles hundreds of endpoints, including several at one IP address`],
  },
  {
    name: 'remembers-only-clients-of-tcp',
    find: 'const remember = port.affinitySeconds',
    replace: "const remember = port.protocol === 'tcp' && port.affinitySeconds",
    fails: [`${dnatGroup}remembers the client for UDP and for a terminating endpoint too`],
  },
  {
    name: 'an-endpoint-that-terminates-remembers-no-client',
    find: '{ address }: EndpointInfo): string[] {',
    replace:
      '{ address, ready }: EndpointInfo): string[] {\n  if (!ready) port = { ...port, affinitySeconds: 0 };',
    fails: [`${dnatGroup}remembers the client for UDP and for a terminating endpoint too`],
  },
  {
    name: 'affinity-lasts-at-most-three-hours',
    find: '--seconds ${port.affinitySeconds}',
    replace: '--seconds ${Math.min(port.affinitySeconds ?? 0, 10_800)}',
    fails: [`${balancingGroup}sends a returning client to the same endpoint when affinity is on`],
  },
  {
    name: 'affinity-only-to-ready-endpoints',
    find: 'const again = targets.map(',
    replace: 'const again = targets.filter((_, i) => endpoints[i]?.ready).map(',
    fails: [
      `${balancingGroup}applies affinity to UDP, to terminating endpoints, and to the last of many`,
    ],
  },
  {
    name: 'affinity-only-to-the-first-ten-endpoints',
    find: 'const again = targets.map(',
    replace: 'const again = targets.slice(0, 10).map(',
    fails: [
      `${balancingGroup}applies affinity to UDP, to terminating endpoints, and to the last of many`,
    ],
  },
];
