import { fields, listOf, signature, text } from '../arguments/shape.ts';

/** The rules for both tables. Each is a line such as `-A KUBE-SERVICES ... -j ...`. */
export interface ProxyRules {
  readonly nat: readonly string[];
  readonly filter: readonly string[];
}

/**
 * Builds the input for `iptables-restore` from the Service rules. Adds the lines that are the same in every cluster, and
 * declares every chain that has rules.
 * Upstream: kubernetes v1.32, pkg/proxy/iptables/proxier.go, iptablesJumpChains and syncProxyRules.
 */
export function restoreInput(rules: ProxyRules): string {
  checkRules(rules);
  const { nat, filter } = rules;
  return [
    ...formatTable(
      'filter',
      ['KUBE-SERVICES', 'KUBE-EXTERNAL-SERVICES', 'KUBE-FORWARD'],
      [
        '-A INPUT -m conntrack --ctstate NEW -j KUBE-EXTERNAL-SERVICES',
        '-A FORWARD -m conntrack --ctstate NEW -j KUBE-EXTERNAL-SERVICES',
        '-A FORWARD -m conntrack --ctstate NEW -j KUBE-SERVICES',
        '-A OUTPUT -m conntrack --ctstate NEW -j KUBE-SERVICES',
        '-A FORWARD -j KUBE-FORWARD',
        ...filter,
        '-A KUBE-FORWARD -m conntrack --ctstate INVALID -j DROP',
        '-A KUBE-FORWARD -m mark --mark 0x4000/0x4000 -j ACCEPT',
        '-A KUBE-FORWARD -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT',
      ],
    ),
    ...formatTable(
      'nat',
      ['KUBE-SERVICES', 'KUBE-NODEPORTS', 'KUBE-POSTROUTING', 'KUBE-MARK-MASQ'],
      [
        '-A PREROUTING -j KUBE-SERVICES',
        '-A OUTPUT -j KUBE-SERVICES',
        '-A POSTROUTING -j KUBE-POSTROUTING',
        '-A KUBE-MARK-MASQ -j MARK --or-mark 0x4000',
        '-A KUBE-POSTROUTING -m mark ! --mark 0x4000/0x4000 -j RETURN',
        '-A KUBE-POSTROUTING -j MARK --xor-mark 0x4000',
        '-A KUBE-POSTROUTING -j MASQUERADE --random-fully',
        ...nat,
        // This comes last, so that a packet sent to one of a Service's own addresses is never treated as node port traffic.
        '-A KUBE-SERVICES -m addrtype --dst-type LOCAL ! -d 127.0.0.0/8 -j KUBE-NODEPORTS',
      ],
    ),
    '',
  ].join('\n');
}

const checkRules = signature('restoreInput', {
  rules: fields("{ nat: ['-A KUBE-SERVICES ... -j ...'], filter: [] }", {
    nat: listOf(text),
    filter: listOf(text),
  }),
});

function formatTable(name: string, chains: readonly string[], rules: readonly string[]): string[] {
  const usedChains = rules.flatMap((rule) => /^-A (KUBE-\S+)/.exec(rule)?.[1] ?? []);
  const declared = [...new Set([...chains, ...usedChains])].map((chain) => `:${chain} - [0:0]`);
  return [`*${name}`, ...declared, ...rules, 'COMMIT'];
}
