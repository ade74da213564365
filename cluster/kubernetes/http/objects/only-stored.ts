import type { Unstructured } from 'course/kit';
import { ownProvisioner, provisioners } from '../../objects/provisioners.ts';
import type { ApiCall } from '../api-call.ts';
import { findIgnoredFields } from './ignored-fields.ts';
import { warnOfSecondGroup } from './second-group.ts';
import { unenforcedPolicy, warnOfUnconfinedPods } from './unconfined-pods.ts';

/** Objects on which a component of a real cluster acts, and none of this one. */
const onlyStored: readonly string[] = ['apiservices'];

/** What people should know who write such an object: nothing else would tell them why nothing happens. An edit of `before` is warned of what it brings in. */
export function warnOfOnlyStored(
  { resource, info, hasUnconfinedPods }: ApiCall,
  object: Unstructured,
  before?: Unstructured,
): string[] {
  if (resource.definition || info.subresource) return [];
  if (!before && resource.resource === 'storageclasses') return warnOfProvisioner(object);
  if (!before && onlyStored.includes(resource.resource))
    return [`this cluster stores ${resource.kind} objects, but no component acts on them`];
  if (hasUnconfinedPods && resource.resource === 'networkpolicies') return [unenforcedPolicy];
  const ignored = findIgnoredFields(resource.resource, object, before);
  return [
    ...(ignored.length > 0 ? [`this cluster ignores ${ignored.join(', ')}`] : []),
    ...(hasUnconfinedPods ? warnOfUnconfinedPods : warnOfSecondGroup)(
      resource.resource,
      object,
      before,
    ),
  ];
}

function warnOfProvisioner({ provisioner }: Unstructured): string[] {
  if (
    typeof provisioner !== 'string' ||
    [...provisioners, 'kubernetes.io/no-provisioner'].includes(provisioner)
  )
    return [];
  return [
    `this cluster doesn't support the provisioner ${provisioner}, so claims of this class stay Pending until you create volumes. Use the provisioner ${ownProvisioner} to have them created for you`,
  ];
}
