import {
  type AdmissionPlugin,
  type AdmissionRequest,
  type Container,
  forbidden,
  formatQuantity,
  type LimitRange,
  type LimitRangeItem,
  type Lister,
  type PersistentVolumeClaim,
  type Pod,
  type Unstructured,
} from 'course/kit';
import { sumOfPod } from '../quotas/cost.ts';
import { findBrokenLimits } from './check-limits.ts';

/** Here a Pod says what was filled in. */
const annotation = 'kubernetes.io/limit-ranger';

/**
 * Gives containers the requests and limits that are usual in their namespace, and refuses what is too small or too large.
 * Upstream: kubernetes plugin/pkg/admission/limitranger/admission.go.
 */
export function limitRanger(ranges: Lister<LimitRange>): AdmissionPlugin {
  const find = ({ namespace }: AdmissionRequest): LimitRangeItem[] =>
    ranges.list(namespace).flatMap(({ spec }) => spec?.limits ?? []);
  return {
    name: 'LimitRanger',
    reinvocationPolicy: 'IfNeeded',
    handles: (request) => {
      const { operation, resource } = request;
      const isMeant =
        (resource.kind === 'Pod' && operation === 'CREATE') ||
        (resource.kind === 'PersistentVolumeClaim' && operation !== 'DELETE');
      return isMeant && resource.group === '' && find(request).length > 0;
    },
    change: (request) =>
      request.resource.kind === 'Pod' && request.object
        ? fillPod(request.object as Pod, find(request))
        : (request.object ?? {}),
    check(request) {
      const { resource, name, object } = request;
      const problems = [
        ...new Set(find(request).flatMap((item) => findProblems(item, object ?? {}))),
      ];
      const [first] = problems;
      if (first) throw forbidden(resource, name, problems[1] ? `[${problems.join(', ')}]` : first);
    },
  };
}

function fillPod(pod: Pod, items: readonly LimitRangeItem[]): Unstructured {
  const ofContainers = items.filter(({ type }) => type === 'Container');
  const usual = {
    limits: Object.assign({}, ...ofContainers.map((each) => each.default)),
    requests: Object.assign({}, ...ofContainers.map(({ defaultRequest }) => defaultRequest)),
  };
  const notes: string[] = [];
  const fill = (kind: string) => (container: Container) => {
    const { requests = {}, limits = {} } = container.resources ?? {};
    for (const [what, has] of [
      ['request', requests],
      ['limit', limits],
    ] as const) {
      const missing = Object.keys(usual[`${what}s`]).filter((name) => !(name in has));
      if (missing.length > 0)
        notes.push(`${missing.sort().join(', ')} ${what} for ${kind} ${container.name}`);
    }
    const resources = {
      ...container.resources,
      limits: { ...usual.limits, ...limits },
      requests: { ...usual.requests, ...requests },
    };
    return { ...container, resources };
  };
  const { spec = { containers: [] }, metadata } = pod;
  const containers = spec.containers.map(fill('container'));
  const initContainers = spec.initContainers?.map(fill('init container'));
  if (notes.length === 0) return pod as Unstructured;
  const annotations = {
    ...metadata?.annotations,
    [annotation]: `LimitRanger plugin set: ${notes.join('; ')}`,
  };
  return {
    ...pod,
    metadata: { ...metadata, annotations },
    spec: { ...spec, containers, ...(initContainers && { initContainers }) },
  };
}

function findProblems(item: LimitRangeItem, object: Unstructured): string[] {
  const isClaim = object.kind === 'PersistentVolumeClaim';
  if (isClaim !== (item.type === 'PersistentVolumeClaim')) return [];
  if (isClaim) {
    const { requests } = (object as PersistentVolumeClaim).spec?.resources ?? {};
    // A claim has no limits, so what it requests is both.
    return findBrokenLimits(item, { ...(requests && { requests, limits: requests }) });
  }
  const { spec = { containers: [] } } = object as Pod;
  const sum = (which: 'requests' | 'limits') =>
    Object.fromEntries(
      Object.entries(sumOfPod(spec, which)).map(([name, amount]) => [name, formatQuantity(amount)]),
    );
  if (item.type === 'Pod')
    return findBrokenLimits(item, { requests: sum('requests'), limits: sum('limits') });
  const all = [...spec.containers, ...(spec.initContainers ?? [])];
  return all.flatMap(({ resources = {} }) => findBrokenLimits(item, resources));
}
