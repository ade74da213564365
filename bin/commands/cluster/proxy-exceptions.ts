import type { RunningCluster } from '../../../cluster/index.ts';

type Places = Awaited<ReturnType<RunningCluster['listReachable']>>;

/**
 * This computer, as programs read it: most know networks, Node ranges, and some only single names. The `.localhost` is for
 * Ingresses.
 */
const thisComputer = [
  'localhost',
  '.localhost',
  '127.0.0.1',
  '127.0.0.0/8',
  '127.0.0.1-127.255.255.255',
];

/** So many Services can be added before a program that knows only single addresses calls the proxy again. */
const mostNew = 20;

/**
 * The variables that keep programs from asking a proxy for the addresses of a cluster. What a person has in them stays. Python's
 * urllib, wget and a curl before 7.86 know only single addresses, so those of Services are listed where there is a proxy.
 */
export function proxyExceptions(
  env: NodeJS.ProcessEnv,
  places: Places,
  services: string,
): Record<string, string> {
  const own = [env.no_proxy, env.NO_PROXY].flatMap((list) => list?.split(/[\s,]+/) ?? []);
  const hasProxy = Object.keys(env).some((name) => /^(http|https|all)_proxy$/i.test(name));
  const all = own.includes('*')
    ? ['*']
    : [...own, ...thisComputer, ...(hasProxy ? listAddresses(places, services) : [])];
  const list = [...new Set(all.filter((each) => each !== ''))].join(',');
  return { NO_PROXY: list, no_proxy: list };
}

/** Those that there are, and those that the next Services will get. */
function listAddresses(places: Places, services: string): string[] {
  const known = places.map(({ target }) => target.address);
  const network = services.replace(/0\.0\/16$/, '1.');
  const next = Array.from({ length: mostNew }, (_, index) => `${network}${index + 1}`);
  return [...known, ...next];
}
