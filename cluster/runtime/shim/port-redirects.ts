import { spawnSync } from 'node:child_process';

/** Above Linux's ephemeral ports, and above those of well-known servers. */
const firstSparePort = 62_001;
const lastPort = 65_535;
/** Nothing listens here, so a connection that's sent to it is refused. */
export const closedPort = 62_000;

/**
 * Keeps the shim's listeners off the ports that a Pod's own programs use. The addresses of Services
 * and other Pods are all local in the Pod's network, so a server that binds every address would
 * otherwise answer its own calls to them. The shim listens on a spare port instead, and the kernel
 * redirects the Pod's traffic there.
 */
export class PortRedirects {
  readonly #podAddress: string;
  readonly #sparePorts = new Map<number, number>();
  #appliedRules = '';

  /** `podAddress` is '' for a Pod on the host network. */
  constructor(podAddress: string) {
    this.#podAddress = podAddress;
  }

  /** Redirects these ports too. Throws if the kernel rejects the rules. */
  add(ports: readonly number[]): void {
    for (const port of ports) {
      const spare = firstSparePort + this.#sparePorts.size;
      if (!this.#sparePorts.has(port) && spare <= lastPort) this.#sparePorts.set(port, spare);
    }
    const rules = formatRedirectRules(this.#podAddress, this.#sparePorts);
    if (rules === this.#appliedRules) return;
    const { status, stderr, error } = spawnSync('nft', [rules], { encoding: 'utf8' });
    if (status !== 0) {
      const reason = error?.message ?? stderr.split('\n')[0];
      throw new Error(`failed to set up the Pod's network: ${reason}. See: npx course doctor`);
    }
    this.#appliedRules = rules;
  }

  /** Returns where the traffic for a peer's port arrives. */
  getSparePort(port: number): number | undefined {
    return this.#sparePorts.get(port);
  }
}

/** Returns the nft commands that redirect all traffic that isn't meant for the Pod itself. */
export function formatRedirectRules(
  podAddress: string,
  sparePorts: ReadonlyMap<number, number>,
): string {
  const ownAddresses = ['127.0.0.0/16', podAddress].filter(Boolean);
  const pairs = Array.from(sparePorts, ([port, spare]) => `${port} : ${spare}`);
  const redirect = (to: string) =>
    `add rule ip pod output meta l4proto { tcp, udp } dnat to :${to}`;
  return [
    'flush ruleset',
    'add table ip pod',
    'add chain ip pod output { type nat hook output priority -100; }',
    `add rule ip pod output ip daddr { ${ownAddresses.join(', ')} } accept`,
    ...(pairs.length > 0 ? [redirect(`th dport map { ${pairs.join(', ')} }`)] : []),
    redirect(String(closedPort)),
  ].join('\n');
}
