import { spawnSync } from 'node:child_process';
import { env, mountPrivateRun, unshareFlags } from './netns-sandbox.ts';

const emptyRules = '*nat\nCOMMIT\n*filter\nCOMMIT\n';

/**
 * Describes what this machine is missing to send packets through these rules, or returns undefined
 * if nothing is.
 */
export function findMissingSupport(rules: string): string | undefined {
  const errorMessage = tryLoadRules(rules);
  if (errorMessage === undefined) return undefined;
  const modules = parseMissingModules(errorMessage);
  if (modules.length > 0) return `the kernel's iptables modules ${modules.join(', ')}`;
  const baselineError = tryLoadRules(emptyRules);
  // An empty rule set loads, so these rules are invalid and the test should fail rather than skip.
  if (baselineError === undefined) return undefined;
  return `network namespaces, and in them iptables (apt-get install iptables iproute2): ${baselineError}`;
}

/**
 * Extracts the matches and targets that the kernel or iptables doesn't support from an error
 * message.
 */
export function parseMissingModules(errorMessage: string): string[] {
  const matches = errorMessage.matchAll(
    /Extension (\w+) revision \d+ not supported|Couldn't load (?:match|target) `(\w+)'/g,
  );
  return [
    ...new Set(
      [...matches].map(
        ([, kernelModule, iptablesExtension]) => kernelModule ?? iptablesExtension ?? '',
      ),
    ),
  ];
}

/**
 * Loads the rules in a new network namespace. Returns the error message, or undefined on success.
 */
function tryLoadRules(rules: string): string | undefined {
  const script = `${mountPrivateRun} && ip netns add try && ip netns exec try iptables-restore`;
  const { status, stderr, error } = spawnSync('unshare', [...unshareFlags, 'sh', '-ec', script], {
    env,
    input: rules,
    encoding: 'utf8',
  });
  if (status === 0) return undefined;
  return (error?.message ?? stderr).trim();
}
