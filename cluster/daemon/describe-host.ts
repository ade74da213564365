import { existsSync, readFileSync } from 'node:fs';
import { arch, platform, release, type } from 'node:os';
import type { MachineDescription } from '../kubernetes/components/kubelet/node-description.ts';

/** Maps Node's architecture names to Go's, where they differ. */
const goArchitectures: Readonly<Record<string, string>> = { x64: 'amd64', ia32: '386' };

/** Describes this host the way a kubelet reports it in a node's status. */
export function describeHost(): MachineDescription {
  return {
    operatingSystem: platform(),
    architecture: goArchitectures[arch()] ?? arch(),
    kernelVersion: release(),
    osImage: readDistribution() ?? type(),
  };
}

/** Returns the name of the Linux distribution, if any. */
function readDistribution(): string | undefined {
  const path = '/etc/os-release';
  if (!existsSync(path)) return undefined;
  return /^PRETTY_NAME="?([^"\n]*)"?$/m.exec(readFileSync(path, 'utf8'))?.[1];
}
