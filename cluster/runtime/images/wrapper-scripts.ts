import type { MountedFile } from '#kubernetes-logic';
import { quoteShellArg } from '../../../platform/index.ts';
import { gatewayFile } from '../shim/gateway.ts';
import { tokenVariable } from '../shim/send-signal.ts';
import { locateProgram } from './has-program.ts';
import type { Image } from './image.ts';
import { scriptFile, wrapperFolder } from './image-files.ts';

/**
 * A Node.js program that prints a free port and relays its connections to a host, through the
 * Pod's gateway (`shim/gateway.ts`) if that host is in the cluster. It exits with its owner.
 */
const relay = `
const [host, port, owner] = process.argv.slice(1);
const lookUp = () => String(child_process.spawnSync("getent", ["hosts", host]).stdout).split(" ")[0];
const server = net.createServer((client) => {
  const address = net.isIP(host) ? host : lookUp();
  if (!address) console.error("Could not resolve host: " + host);
  const isExternal = address && !address.startsWith("127.");
  const target = isExternal ? net.connect(port, address) : net.connect("${gatewayFile}");
  const join = () => client.pipe(target).pipe(client);
  client.on("error", () => target.destroy());
  target.on("error", () => client.destroy());
  if (isExternal) return join();
  target.write(address + " " + port);
  target.once("readable", () => (target.read(1) ? join() : client.destroy()));
});
server.listen(0, "127.0.0.1", () => console.log(server.address().port));
process.on("uncaughtException", () => process.exit());
// This throws once the owner is gone.
setInterval(() => process.kill(owner, 0), 100);`;

/**
 * Creates the image's wrapper scripts, which shadow host programs in a container that isn't
 * isolated. A script can use:
 *
 * - `$real`, the wrapped program
 * - `lease_port 6379 ARGS...`, which prints a free port on 127.0.0.1 and maps a Pod port to it: the
 *   one that a server's arguments set, or else 6379
 * - `reach_port HOST PORT`, which prints a port on 127.0.0.1 that leads to that address. For the
 *   Pod's own address, that's the leased port or a closed one, and never the host's own database.
 * - `is_own_host HOST`, which tests for the Pod's own address or a socket directory
 */
export function createWrapperScripts(
  { shims = {} }: Image,
  folders: readonly string[],
  leasePort: readonly string[],
): MountedFile[] {
  const [node = 'node'] = leasePort;
  const kept = ['PATH', 'HOSTNAME', 'POD_FILES', tokenVariable].map((name) => `${name}="$${name}"`);
  const cleanEnv = `/usr/bin/env -i ${kept.join(' ')}`;
  const functions = `
lease_port() {
  port=$(printf ' %s' "$@" | tr '\\n' ' ' | sed -nE 's/.* (-p ?|(--)?port[ =])([0-9]+).*/\\3/p')
  ${cleanEnv} ${leasePort.map(quoteShellArg).join(' ')} "\${port:-$1}"
}
is_own_host() {
  case "$1" in ''|/*|localhost|127.0.0.1|0.0.0.0|::1|"$HOSTNAME") return;; esac
  grep -F "$HOSTNAME" "$POD_FILES/../../hosts" | grep -q "^$1[[:space:]]"
}
reach_port() {
  cd "$POD_FILES/../.."
  if is_own_host "$1"; then cat "$2.port" 2> /dev/null || lease_port unused; return; fi
  (${cleanEnv} ${quoteShellArg(node)} -e ${quoteShellArg(relay)} "$1" "$2" $$ &) | head -n 1
}`;
  return Object.entries(shims).flatMap(([name, script]) => {
    const real = locateProgram(name, folders);
    if (!real) return [];
    const lines = ['set -e', `real=${quoteShellArg(real)}`, functions, script];
    return scriptFile(`${wrapperFolder}/${name}`, lines.join('\n'));
  });
}
