import { badRequest, type Container, type Pod, parseTime, type Stored } from 'course/kit';
import type { ApiCall } from '../api-call.ts';
import { validateLogOptions } from '../options/log-options.ts';
import { readNumber } from '../options/read-number.ts';
import type { ContainerLocation, PodConnection } from '../pod-connection.ts';
import { parseQueryFlag } from '../query-flag.ts';
import type { WebResponse } from '../web-request.ts';
import { admitConnection } from './admit-connection.ts';

/** Handles `pods/<name>/log`. */
export function readLog(call: ApiCall): WebResponse {
  const { query } = call;
  validateLogOptions(query, call.info.name);
  const pod = getPod(call);
  const container = chooseContainer(pod, query);
  // An unscheduled Pod has no logs yet, which isn't an error.
  if (!pod.spec?.nodeName) return { status: 204, headers: {}, body: '' };
  const previous = choosePreviousRun(pod, container, parseQueryFlag(query.get('previous')));
  return connect({
    to: 'log',
    at: locateContainer(pod, container),
    previous,
    follow: parseQueryFlag(query.get('follow')),
    timestamps: parseQueryFlag(query.get('timestamps')),
    ...optionalField('tailLines', readNumber(query, 'tailLines')),
    ...optionalField('limitBytes', readNumber(query, 'limitBytes')),
    ...optionalField('since', readSince(call)),
  });
}

/** Handles `pods/<name>/exec` and `pods/<name>/attach`. */
export function openTerminal(call: ApiCall): WebResponse {
  const { query, info } = call;
  const pod = getPod(call);
  const container = chooseContainer(pod, query);
  requireNode(pod);
  const streams = ['stdin', 'stdout', 'stderr', 'tty'] as const;
  const [stdin, stdout, stderr, tty] = streams.map((name) => parseQueryFlag(query.get(name)));
  if (!stdin && !stdout && !stderr)
    throw badRequest('you must specify at least 1 of stdin, stdout, stderr');
  const command = info.subresource === 'exec' ? query.getAll('command') : [];
  if (info.subresource === 'exec' && command.length === 0)
    throw badRequest('you must specify at least one command for the container');
  admitConnection(call, { stdin, stdout, stderr, tty, container, command });
  return connect({
    to: info.subresource as 'exec' | 'attach',
    at: locateContainer(pod, container),
    command,
    stdin: stdin!,
    stdout: stdout!,
    stderr: stderr!,
    tty: tty!,
  });
}

/** Handles `pods/<name>/portforward`. */
export function openPortForward(call: ApiCall): WebResponse {
  const pod = getPod(call);
  requireNode(pod);
  admitConnection(call, { ports: call.query.getAll('ports').map(Number) });
  const { container: _, ...at } = locateContainer(pod, '');
  return connect({ to: 'ports', at });
}

function connect(connection: PodConnection): WebResponse {
  const headers = { 'content-type': 'text/plain' };
  return { status: 200, headers, body: '', connect: connection };
}

function getPod({ registry, info }: ApiCall): Stored<Pod> {
  return registry.get(info.namespace, info.name) as Stored<Pod>;
}

function locateContainer({ metadata, spec }: Stored<Pod>, container: string): ContainerLocation {
  const { namespace = '', name: pod, uid } = metadata;
  return { node: spec?.nodeName ?? '', namespace, pod, uid, container };
}

function requireNode({ metadata, spec }: Stored<Pod>): void {
  if (!spec?.nodeName) throw badRequest(`pod ${metadata.name} does not have a host assigned`);
}

/**
 * Returns the requested container's name, or that of the Pod's only container.
 * Upstream: kubernetes pkg/registry/core/pod/strategy.go, validateContainer.
 */
function chooseContainer({ metadata, spec }: Stored<Pod>, query: URLSearchParams): string {
  const { containers = [], initContainers = [], ephemeralContainers = [] } = spec ?? {};
  const requested = query.get('container') ?? '';
  const exists = [...containers, ...initContainers, ...ephemeralContainers].some(
    ({ name }) => name === requested,
  );
  if (exists) return requested;
  if (requested) throw badRequest(`container ${requested} is not valid for pod ${metadata.name}`);
  if (containers.length === 1) return containers[0]!.name;
  const formatNames = (group: readonly Container[]) =>
    `[${group.map(({ name }) => name).join(' ')}]`;
  const others =
    initContainers.length > 0
      ? ` or one of the init containers: ${formatNames(initContainers)}`
      : '';
  throw badRequest(
    `a container name must be specified for pod ${metadata.name}, choose one of: ${formatNames(containers)}${others}`,
  );
}

/**
 * Returns whether to read the run before the newest one. While a container waits to restart, its
 * newest run already counts as the previous one. Throws if there's no such run.
 * Upstream: kubernetes pkg/kubelet/kubelet_pods.go, validateContainerLogStatus.
 */
function choosePreviousRun(
  { metadata, status }: Stored<Pod>,
  container: string,
  previous: boolean,
): boolean {
  const { containerStatuses, initContainerStatuses, ephemeralContainerStatuses } = status ?? {};
  const statuses = [containerStatuses, initContainerStatuses, ephemeralContainerStatuses].flatMap(
    (each) => each ?? [],
  );
  const containerStatus = statuses.find(({ name }) => name === container);
  const subject = `container "${container}" in pod "${metadata.name}"`;
  if (previous && !containerStatus?.lastState?.terminated)
    throw badRequest(`previous terminated ${subject} not found`);
  const waiting = containerStatus?.state?.waiting;
  if (!previous && waiting && !containerStatus.lastState?.terminated)
    throw badRequest(`${subject} is waiting to start: ${waiting.reason || 'no reason given'}`);
  return previous && !waiting;
}

function readSince({ query, apiserver }: ApiCall): number | undefined {
  const seconds = readNumber(query, 'sinceSeconds');
  if (seconds !== undefined) return apiserver.clock.now() - seconds * 1000;
  const time = query.get('sinceTime');
  return time ? parseTime(time) : undefined;
}

function optionalField<K extends string, T>(name: K, value: T | undefined): { [key in K]?: T } {
  return value === undefined ? {} : ({ [name]: value } as { [key in K]?: T });
}
