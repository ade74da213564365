import { isObject, type Unstructured } from 'course/kit';
import { definitions } from '../../apiserver/catalog/built-in.ts';
import { ownProvisioner, provisioners } from '../../objects/provisioners.ts';
import type { ApiCall } from '../api-call.ts';
import { findIgnoredFields } from './ignored-fields.ts';
import { warnOfUnconfinedPods } from './unconfined-pods.ts';

/** Objects on which a component of a real cluster acts, and none of this one. */
const onlyStored: readonly string[] = [
  'apiservices',
  'flowschemas',
  'networkpolicies',
  'prioritylevelconfigurations',
];

/** What people should know who write such an object: nothing else would tell them why nothing happens. An edit of `before` is warned of what it brings in. */
export function warnOfOnlyStored(
  { resource, info, hasUnconfinedPods }: ApiCall,
  object: Unstructured,
  before?: Unstructured,
): string[] {
  if (resource === definitions) return warnOfDefinition(object);
  if (resource.definition || info.subresource) return [];
  if (!before && resource.resource === 'storageclasses') return warnOfProvisioner(object);
  if (!before && onlyStored.includes(resource.resource))
    return [`this cluster stores ${resource.kind} objects, but no part of it acts on them`];
  const ignored = findIgnoredFields(resource.resource, object, before);
  return [
    ...(ignored.length > 0 ? [`this cluster does not act on ${ignored.join(', ')}`] : []),
    ...(hasUnconfinedPods ? warnOfUnconfinedPods(resource.resource, object, before) : []),
  ];
}

function warnOfProvisioner({ provisioner }: Unstructured): string[] {
  if (
    typeof provisioner !== 'string' ||
    [...provisioners, 'kubernetes.io/no-provisioner'].includes(provisioner)
  )
    return [];
  return [
    `this cluster does not act on the provisioner ${provisioner}, so claims of this class stay Pending until you create volumes. The provisioner ${ownProvisioner} creates them for you`,
  ];
}

/** What a definition wants and this cluster cannot do. */
function warnOfDefinition(object: Unstructured): string[] {
  return hasField(object.spec, 'x-kubernetes-validations')
    ? ['this cluster does not check the rules of `x-kubernetes-validations`']
    : [];
}

function hasField(value: unknown, name: string): boolean {
  if (Array.isArray(value)) return value.some((each) => hasField(each, name));
  if (!isObject(value)) return false;
  return Object.hasOwn(value, name) || Object.values(value).some((each) => hasField(each, name));
}
