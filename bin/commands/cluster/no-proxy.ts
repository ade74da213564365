import type { RunningCluster } from '../../../cluster/index.ts';

type AddressMappings = Awaited<ReturnType<RunningCluster['listReachable']>>;

/**
 * The local machine, in every NO_PROXY syntax: most programs accept CIDR blocks, Node accepts
 * ranges, and some accept only single hosts. `.localhost` covers Ingresses.
 */
const localHosts = [
  'localhost',
  '.localhost',
  '127.0.0.1',
  '127.0.0.0/8',
  '127.0.0.1-127.255.255.255',
];

/**
 * How many Services can be added before a program that accepts only single addresses goes through
 * the proxy again.
 */
const maxNewServices = 20;

/**
 * Returns NO_PROXY variables that keep the cluster's addresses from going through a proxy,
 * preserving the user's own entries. Python's urllib, wget and curl before 7.86 accept only single
 * addresses, so if a proxy is set, Service addresses are listed individually.
 */
export function getNoProxyVariables(
  env: NodeJS.ProcessEnv,
  mappings: AddressMappings,
  serviceCidr: string,
): Record<string, string> {
  const userEntries = [env.no_proxy, env.NO_PROXY].flatMap((list) => list?.split(/[\s,]+/) ?? []);
  const hasProxy = Object.keys(env).some((name) => /^(http|https|all)_proxy$/i.test(name));
  const entries = userEntries.includes('*')
    ? ['*']
    : [...userEntries, ...localHosts, ...(hasProxy ? listAddresses(mappings, serviceCidr) : [])];
  const list = [...new Set(entries.filter((each) => each !== ''))].join(',');
  return { NO_PROXY: list, no_proxy: list };
}

/** Lists the existing addresses and those that the next Services will get. */
function listAddresses(mappings: AddressMappings, serviceCidr: string): string[] {
  const existing = mappings.map(({ target }) => target.address);
  const network = serviceCidr.replace(/0\.0\/16$/, '1.');
  const upcoming = Array.from({ length: maxNewServices }, (_, index) => `${network}${index + 1}`);
  return [...existing, ...upcoming];
}
