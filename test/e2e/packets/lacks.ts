import { spawnSync } from 'node:child_process';
import { env, ownNames, unshare } from './enclosure.ts';

const noRules = '*nat\nCOMMIT\n*filter\nCOMMIT\n';

/** What this machine lacks to send packets through these rules; undefined when it lacks nothing. */
export function lackFor(rules: string): string | undefined {
  const refusal = refusalOf(rules);
  if (refusal === undefined) return undefined;
  const modules = missingModules(refusal);
  if (modules.length > 0) return `the kernel's iptables modules ${modules.join(', ')}`;
  const other = refusalOf(noRules);
  // The machine is willing: the rules are wrong, and the test is to say so.
  if (other === undefined) return undefined;
  return `network namespaces, and in them iptables (apt-get install iptables iproute2): ${other}`;
}

/** The matches and targets that the kernel does not know, or iptables itself. */
export function missingModules(refusal: string): string[] {
  const told = refusal.matchAll(
    /Extension (\w+) revision \d+ not supported|Couldn't load (?:match|target) `(\w+)'/g,
  );
  return [...new Set([...told].map(([, kernels, own]) => kernels ?? own ?? ''))];
}

/** What is said to the wish for a namespace with these rules in it; undefined when it is granted. */
function refusalOf(rules: string): string | undefined {
  const script = `${ownNames} && ip netns add try && ip netns exec try iptables-restore`;
  const { status, stderr, error } = spawnSync('unshare', [...unshare, 'sh', '-ec', script], {
    env,
    input: rules,
    encoding: 'utf8',
  });
  if (status === 0) return undefined;
  return (error?.message ?? stderr).trim();
}
