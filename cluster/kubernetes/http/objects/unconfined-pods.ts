// What kubectl says on a computer without bubblewrap, where Pods are plain processes.
import type { Container, PodSpec, Unstructured } from 'course/kit';
import { findPodSpec } from '../../objects/find-pod-spec.ts';
import type { WebRequest } from '../web-request.ts';
import { hasNewValue, hasValue } from './ignored-fields.ts';

const meaning =
  'with your permissions, files and network, because bubblewrap is missing or broken on this computer (see `npx course doctor`)';

/** For each write of a NetworkPolicy. */
export const unenforcedPolicy =
  'this NetworkPolicy blocks no traffic, because bubblewrap is missing or broken on this computer (see `npx course doctor`)';

/** What only a Pod with its own files and users can have, by its place in the spec. */
const needWalls = [
  'hostAliases',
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

/** Supplied images whose program is one of this computer, and calls others or runs what it is given. */
const borrowing = /(^|\/)(curl|kubectl|gb-redis-follower)([:@]|$)/;

/** What people should know who create an object that makes such Pods, or bring more of it into the object `before`. */
export function warnOfUnconfinedPods(
  resource: string,
  object: Unstructured,
  before?: Unstructured,
): string[] {
  const pods = findPodSpec(resource, object);
  if (!pods) return [];
  const old = before && findPodSpec(resource, before)?.spec;
  const listNew = (list: (spec: PodSpec) => string[]) => {
    const known = old ? list(old) : [];
    return list(pods.spec).filter((each) => !known.includes(each));
  };
  const ignored = needWalls.filter((path) => hasNewValue(pods.spec, old, path));
  const fields = ignored.map((path) => `${pods.path}.${path}`).join(', ');
  return [
    ...warnOfCommands(listNew(listCommanding)),
    ...warnOfVolumes(listNew(listMountPaths)),
    ...(fields ? [`without bubblewrap, this cluster ignores ${fields}`] : []),
  ];
}

/** The same for a command that people run in a Pod. kubectl shows no warning of that call itself, but it reads the Pod first. */
export function warnOfUnconfinedExec({ method, headers }: WebRequest): string[] {
  const [command = ''] = headers['kubectl-command'] ?? [];
  return method === 'GET' && /^kubectl (exec|cp|debug)$/.test(command)
    ? [`this command isn't sandboxed: it runs ${meaning}. The container's files are in $POD_FILES`]
    : [];
}

/** The names of the containers that run commands of their own, in quotes. */
function listCommanding(spec: PodSpec): string[] {
  return listContainers(spec)
    .filter(hasOwnCommand)
    .map(({ name }) => `"${name}"`);
}

function warnOfCommands(names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return [
    `commands in container ${names.join(', ')} aren't sandboxed: they run ${meaning}`,
    "these commands have no ServiceAccount token in /var/run/secrets, only the provided wget, curl, nc, nslookup and dig can resolve Service names, and Services can't reach servers that you start yourself",
  ];
}

function listMountPaths(spec: PodSpec): string[] {
  return listContainers(spec)
    .flatMap(({ volumeMounts }) => listOf(volumeMounts))
    .map(({ mountPath }) => mountPath);
}

function warnOfVolumes(paths: readonly string[]): string[] {
  if (paths.length === 0) return [];
  const moved = [...new Set(paths)].map((path) => `${path} at $POD_FILES${path}`).join(', ');
  return [
    `without bubblewrap, volumes aren't at their mount paths: the provided servers still find them, but commands see ${moved}`,
  ];
}

function hasOwnCommand(container: Container): boolean {
  const { image = '', args } = container;
  // Flags go to the supplied program, and so do all arguments of agnhost.
  const isCommand = /^[^-]/.test(listOf(args)[0] ?? '') && !/agnhost/.test(image);
  const probes = ['livenessProbe', 'readinessProbe', 'startupProbe'];
  const handlers = [...probes, 'lifecycle.postStart', 'lifecycle.preStop'];
  const paths = ['command', 'stdin', ...handlers.map((each) => `${each}.exec`)];
  return (
    paths.some((path) => hasValue(container, path.split('.'))) || borrowing.test(image) || isCommand
  );
}

/** Also of a spec that has not been validated yet. */
export function listContainers({ initContainers, containers }: PodSpec): Container[] {
  return [...listOf(initContainers), ...listOf(containers)];
}

/** The object has not been validated yet. */
function listOf<Item>(items: readonly Item[] | undefined): Item[] {
  return Array.isArray(items) ? items.filter(Boolean) : [];
}
