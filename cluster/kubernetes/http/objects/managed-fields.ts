import type { Unstructured } from 'course/kit';
import { findKindType } from '#apimachinery';
import { type TrackedWrite, trackFields } from '../../objects/apply/track-fields.ts';
import type { ApiCall } from '../api-call.ts';

/** Returns `after` with its `managedFields` updated to record this write. */
export function updateManagedFields(
  call: ApiCall,
  before: Unstructured | undefined,
  after: Unstructured,
): Unstructured {
  return trackFields({ ...getWriteInfo(call), before, after, operation: 'Update' });
}

/** Returns the field manager, type, time and subresource of a write. */
export function getWriteInfo(
  call: ApiCall,
): Required<Pick<TrackedWrite, 'manager' | 'now' | 'subresource'>> & Pick<TrackedWrite, 'type'> {
  const { query, request, info, apiserver, resource } = call;
  const [clientName = ''] = (request.headers['user-agent']?.[0] ?? '').split('/');
  const manager = query.get('fieldManager') || clientName || 'unknown';
  return {
    manager,
    type: findKindType(resource.apiVersion, resource.kind),
    now: apiserver.clock.now(),
    subresource: info.subresource,
  };
}
