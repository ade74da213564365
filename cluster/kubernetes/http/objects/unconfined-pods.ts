// What kubectl says on a computer without bubblewrap, where Pods are plain processes.
import type { Container, PodSpec, Unstructured } from 'course/kit';
import { findPodSpec } from '../../objects/find-pod-spec.ts';
import type { WebRequest } from '../web-request.ts';
import { hasValue } from './ignored-fields.ts';

const meaning =
  'with your rights, files and network, because this computer has no working bubblewrap (see `npx course doctor`)';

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
const borrowing = /(^|\/)(kubectl|gb-redis-follower)([:@]|$)/;

/** What people should know who create an object that makes such Pods. */
export function warnOfUnconfinedPods(resource: string, object: Unstructured): string[] {
  const pods = findPodSpec(resource, object);
  if (!pods) return [];
  const ignored = needWalls.filter((path) => hasValue(pods.spec, path.split('.')));
  const fields = ignored.map((path) => `${pods.path}.${path}`).join(', ');
  return [
    ...warnOfCommands(pods.spec),
    ...warnOfVolumes(pods.spec),
    ...(fields ? [`without bubblewrap, this cluster does not act on ${fields}`] : []),
  ];
}

/** The same for a command that people run in a Pod. kubectl shows no warning of that call itself, but it reads the Pod first. */
export function warnOfUnconfinedExec({ method, headers }: WebRequest): string[] {
  const [command = ''] = headers['kubectl-command'] ?? [];
  return method === 'GET' && /^kubectl (exec|cp|debug)$/.test(command)
    ? [`this command is not confined: it runs ${meaning}. The container's files are in $POD_FILES`]
    : [];
}

function warnOfCommands(spec: PodSpec): string[] {
  const names = listContainers(spec)
    .filter(hasOwnCommand)
    .map(({ name }) => `"${name}"`);
  if (names.length === 0) return [];
  return [
    `the commands of container ${names.join(', ')} are not confined: they run ${meaning}`,
    'these commands find no token of a ServiceAccount in /var/run/secrets, only the supplied wget, curl, nc, nslookup and dig know the names of Services, and no Service reaches a port that they open',
  ];
}

function warnOfVolumes(spec: PodSpec): string[] {
  const paths = listContainers(spec)
    .flatMap(({ volumeMounts }) => listOf(volumeMounts))
    .map(({ mountPath }) => mountPath);
  if (paths.length === 0) return [];
  const moved = [...new Set(paths)].map((path) => `${path} at $POD_FILES${path}`).join(', ');
  return [
    `without bubblewrap, volumes are not at their paths: supplied servers find them, but a command finds ${moved}`,
  ];
}

function hasOwnCommand(container: Container): boolean {
  const probes = ['livenessProbe', 'readinessProbe', 'startupProbe'];
  const handlers = [...probes, 'lifecycle.postStart', 'lifecycle.preStop'];
  const paths = ['command', 'args', 'stdin', ...handlers.map((each) => `${each}.exec`)];
  return (
    paths.some((path) => hasValue(container, path.split('.'))) ||
    borrowing.test(container.image ?? '')
  );
}

function listContainers({ initContainers, containers }: PodSpec): Container[] {
  return [...listOf(initContainers), ...listOf(containers)];
}

/** The object has not been validated yet. */
function listOf<Item>(items: readonly Item[] | undefined): Item[] {
  return Array.isArray(items) ? items.filter(Boolean) : [];
}
