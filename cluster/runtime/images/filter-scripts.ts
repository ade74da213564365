import type { MountedFile } from '#kubernetes-logic';
import { scriptFile, wrapperFolder } from './image-files.ts';

/**
 * Creates wrapper scripts for `netstat` and `ss` that hide the runtime's internals in an isolated
 * Pod: its sockets on the addresses of Services and other Pods.
 */
export function createFilterScripts(
  ip: string,
  hasProgram: (program: string) => boolean,
): MountedFile[] {
  const realCommand = (name: string) => `PATH=\${PATH#*${wrapperFolder}:} ${name}`;
  // The first address on each line is the local one.
  const filterSockets = String.raw`awk '{ at = match($0, /[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+:/) ? substr($0, RSTART, RLENGTH - 1) : "" }
at !~ /^127\./ || at == "127.0.0.1" || at == "${ip}"'`;
  const pipefail = '(set -o pipefail) 2>/dev/null && set -o pipefail';
  const scripts = {
    netstat: `${pipefail}\n${realCommand('netstat')} -n "$@" | ${filterSockets}`,
    ss: `${pipefail}\n${realCommand('ss')} "$@" | ${filterSockets}`,
  };
  return Object.entries(scripts)
    .filter(([name]) => hasProgram(name) && hasProgram('awk'))
    .map(([name, text]) => scriptFile(`${wrapperFolder}/${name}`, text));
}
