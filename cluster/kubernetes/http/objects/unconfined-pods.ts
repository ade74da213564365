// Warnings for hosts without bubblewrap, where Pods run as ordinary, unsandboxed processes.
import type { Container, PodSpec, Unstructured } from 'course/kit';
import { findPodSpec } from '../../objects/find-pod-spec.ts';
import type { WebRequest } from '../web-request.ts';
import { hasNewValue, hasValue } from './ignored-fields.ts';

const unsandboxedExplanation =
  'with your permissions, files and network, because bubblewrap is missing or broken on this computer (see `npx course doctor`)';

/** Sent with every write of a NetworkPolicy. */
export const unenforcedPolicyWarning =
  'this NetworkPolicy blocks no traffic, because bubblewrap is missing or broken on this computer';

/** Follows any warnings with how to get isolated Pods on this computer. */
export function addAdvice(warnings: string[], advice?: string | null): string[] {
  return advice && warnings.length > 0 ? [...warnings, advice] : warnings;
}

/** Paths of the Pod spec fields that only work if the Pod has its own file system and users. */
const fieldsNeedingIsolation = [
  'hostAliases',
  'shareProcessNamespace',
  ...['runAsUser', 'runAsGroup', 'fsGroup'].map((field) => `securityContext.${field}`),
  ...['containers', 'initContainers'].flatMap((list) =>
    [
      'workingDir',
      'volumeMounts.readOnly',
      ...['runAsUser', 'runAsGroup', 'readOnlyRootFilesystem'].map(
        (field) => `securityContext.${field}`,
      ),
    ].map((path) => `${list}.${path}`),
  ),
];

/** Built-in images that use a host binary which can start other programs or run arbitrary input. */
const hostBinaryImages = /(^|\/)(curl|kubectl|gb-redis-follower)([:@]|$)/;

/**
 * Returns warnings for an object that creates unsandboxed Pods. For an update, covers only what's
 * new since `before`.
 */
export function getUnconfinedPodWarnings(
  resource: string,
  object: Unstructured,
  before?: Unstructured,
): string[] {
  const podSpec = findPodSpec(resource, object);
  if (!podSpec) return [];
  const oldSpec = before && findPodSpec(resource, before)?.spec;
  const listNew = (list: (spec: PodSpec) => string[]) => {
    const previous = oldSpec ? list(oldSpec) : [];
    return list(podSpec.spec).filter((each) => !previous.includes(each));
  };
  const ignored = fieldsNeedingIsolation.filter((path) => hasNewValue(podSpec.spec, oldSpec, path));
  const fields = ignored.map((path) => `${podSpec.path}.${path}`).join(', ');
  return [
    ...getCommandWarnings(listNew(listContainersWithCommands)),
    ...getVolumeWarnings(listNew(listMountPaths)),
    ...(fields ? [`without bubblewrap, this cluster ignores ${fields}`] : []),
  ];
}

/**
 * Returns a warning for a command that a user runs in a Pod. kubectl doesn't show warnings from the
 * exec request itself, so this one goes on the GET of the Pod that precedes it.
 */
export function getUnconfinedExecWarnings({ method, headers }: WebRequest): string[] {
  const [command = ''] = headers['kubectl-command'] ?? [];
  return method === 'GET' && /^kubectl (exec|cp|debug)$/.test(command)
    ? [
        `this command isn't sandboxed: it runs ${unsandboxedExplanation}. The container's files are in $POD_FILES`,
      ]
    : [];
}

/** Returns the quoted names of the containers that run custom commands. */
function listContainersWithCommands(spec: PodSpec): string[] {
  return listContainers(spec)
    .filter(hasCustomCommand)
    .map(({ name }) => `"${name}"`);
}

function getCommandWarnings(names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return [
    `commands in container ${names.join(', ')} aren't sandboxed on this computer, so they only start with your consent. If the Pod waits, run: npx course cluster up`,
    "these commands have no ServiceAccount token in /var/run/secrets, only the provided wget, curl, nc, nslookup, dig and database clients can resolve Service names, and Services can't reach servers that you start yourself",
  ];
}

function listMountPaths(spec: PodSpec): string[] {
  return listContainers(spec)
    .flatMap(({ volumeMounts }) => asArray(volumeMounts))
    .map(({ mountPath }) => mountPath);
}

function getVolumeWarnings(paths: readonly string[]): string[] {
  if (paths.length === 0) return [];
  const moved = [...new Set(paths)].map((path) => `${path} at $POD_FILES${path}`).join(', ');
  return [
    `without bubblewrap, volumes aren't at their mount paths: the provided servers still find them, but commands see ${moved}`,
  ];
}

/** Only a guess for an early warning. The runtime decides which containers have to wait. */
function hasCustomCommand(container: Container): boolean {
  const { image = '', args } = container;
  // Flags go to the image's built-in program, as do all arguments to agnhost.
  const isCommand = /^[^-]/.test(asArray(args)[0] ?? '') && !/agnhost/.test(image);
  const probes = ['livenessProbe', 'readinessProbe', 'startupProbe'];
  const handlers = [...probes, 'lifecycle.postStart', 'lifecycle.preStop'];
  const paths = ['command', 'stdin', ...handlers.map((each) => `${each}.exec`)];
  return (
    paths.some((path) => hasValue(container, path.split('.'))) ||
    hostBinaryImages.test(image) ||
    isCommand
  );
}

/** Returns the init and regular containers. Safe to call on an unvalidated spec. */
export function listContainers({ initContainers, containers }: PodSpec): Container[] {
  return [...asArray(initContainers), ...asArray(containers)];
}

/** Tolerates non-arrays and null items, because the object hasn't been validated yet. */
function asArray<Item>(items: readonly Item[] | undefined): Item[] {
  return Array.isArray(items) ? items.filter(Boolean) : [];
}
