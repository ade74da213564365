import {
  type Client,
  type ContainerImage,
  deepEqual,
  hex,
  type NodeSystemInfo,
  sha256,
} from 'course/kit';
import { kubernetesVersion } from '#apimachinery';
import { ignoreApiError } from '../../ignore-api-error.ts';

/** Details of a machine that don't change while it's running. */
export interface MachineDescription {
  /** Go's name for it, such as `linux` or `darwin`. */
  readonly operatingSystem: string;
  /** Go's name for it, such as `amd64` or `arm64`. */
  readonly architecture: string;
  readonly kernelVersion: string;
  /** A display name, such as `Debian GNU/Linux 12 (bookworm)`. */
  readonly osImage: string;
}

/** Returns the labels that a kubelet sets on its Node. */
export function getNodeLabels(node: string, machine?: MachineDescription): Record<string, string> {
  return {
    'kubernetes.io/hostname': node,
    ...(machine && {
      'kubernetes.io/os': machine.operatingSystem,
      'kubernetes.io/arch': machine.architecture,
    }),
  };
}

/**
 * Writes the machine details and images that `kubectl get nodes -o wide` and
 * `kubectl describe node` show to a Node's status. The heartbeat preserves them.
 */
export function updateNodeInfo(
  client: Client,
  name: string,
  machine: MachineDescription,
  nodeImages: readonly ContainerImage[],
): void {
  // If the write is rejected, the next heartbeat retries.
  ignoreApiError(() => {
    const node = client.get('nodes', '', name);
    const { nodeInfo, images = [] } = node.status ?? {};
    const desired = { nodeInfo: createNodeInfo(name, machine), images: [...nodeImages] };
    if (deepEqual({ nodeInfo, images }, desired)) return;
    client.updateStatus('nodes', { ...node, status: { ...node.status, ...desired } });
  });
}

function createNodeInfo(name: string, machine: MachineDescription): NodeSystemInfo {
  const { operatingSystem, architecture, kernelVersion, osImage } = machine;
  const id = hex(sha256(name));
  const formatUuid = (digits: string) =>
    digits.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*$/, '$1-$2-$3-$4-$5');
  return {
    operatingSystem,
    architecture,
    kernelVersion,
    osImage,
    machineID: id.slice(0, 32),
    systemUUID: formatUuid(id),
    bootID: formatUuid(id.slice(32)),
    containerRuntimeVersion: 'containerd://course',
    kubeletVersion: `${kubernetesVersion.gitVersion}-course`,
    // The type still requires `kubeProxyVersion`, which kubelets no longer report.
  } as NodeSystemInfo;
}
