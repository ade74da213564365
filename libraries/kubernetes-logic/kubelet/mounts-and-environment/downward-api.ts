import {
  type Container,
  compareBytes,
  type ObjectFieldSelector,
  type Pod,
  parseQuantity,
  type ResourceFieldSelector,
} from 'course/kit';
import { MissingSource } from './sources.ts';

/**
 * Returns a Pod field as a string, for paths such as `metadata.name`, `status.podIP` or
 * `metadata.labels['app']`. A whole label or annotation map becomes lines of `key="value"`.
 * Upstream: kubernetes pkg/fieldpath/fieldpath.go and pkg/kubelet/kubelet_pods.go,
 * podFieldSelectorRuntimeValue.
 */
export function readField(pod: Pod, { fieldPath }: ObjectFieldSelector): string {
  const { metadata = {}, spec, status } = pod;
  const [, map, key] = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(fieldPath) ?? [];
  if (map !== undefined) return metadata[map as 'labels' | 'annotations']?.[key ?? ''] ?? '';
  const fields: Record<string, string | undefined> = {
    'metadata.name': metadata.name,
    'metadata.namespace': metadata.namespace,
    'metadata.uid': metadata.uid,
    'metadata.labels': formatMap(metadata.labels),
    'metadata.annotations': formatMap(metadata.annotations),
    'spec.nodeName': spec?.nodeName,
    'spec.serviceAccountName': spec?.serviceAccountName ?? 'default',
    'status.hostIP': status?.hostIP,
    'status.hostIPs': status?.hostIP,
    'status.podIP': status?.podIP,
    'status.podIPs': status?.podIPs?.map(({ ip }) => ip).join(','),
  };
  if (!(fieldPath in fields)) throw new MissingSource(`unsupported fieldPath: ${fieldPath}`);
  return fields[fieldPath] ?? '';
}

function formatMap(map: Readonly<Record<string, string>> = {}): string {
  const entries = Object.entries(map).sort(([a], [b]) => compareBytes(a, b));
  return entries.map(([key, value]) => `${key}=${JSON.stringify(value)}`).join('\n');
}

/**
 * Returns a container's request or limit in units of `divisor`, rounded up. A missing limit
 * defaults to the Pod's, and then to the node's allocatable amount.
 * Upstream: kubernetes pkg/api/v1/resource/helpers.go, ExtractContainerResourceValue.
 */
export function readResource(
  { spec }: Pod,
  { resources }: Container,
  { resource, divisor = '1' }: ResourceFieldSelector,
  allocatable: Readonly<Record<string, string>>,
): string {
  const [section, ...rest] = resource.split('.');
  const name = rest.join('.');
  const limit = resources?.limits?.[name];
  const defaultLimit = spec?.resources?.limits?.[name] ?? allocatable[name];
  const amount =
    section === 'limits' ? (limit ?? defaultLimit) : (resources?.requests?.[name] ?? limit);
  const unit = parseQuantity(divisor === '0' ? '1' : divisor).nano;
  return String((parseQuantity(amount ?? '0').nano + unit - 1n) / unit);
}
