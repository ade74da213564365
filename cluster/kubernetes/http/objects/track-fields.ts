import type { Unstructured } from 'course/kit';
import { findKindType } from '#apimachinery';
import { type TrackedWrite, trackFields } from '../../objects/apply/track-fields.ts';
import type { ApiCall } from '../api-call.ts';

/** The object that a call wants to store, with the books of who wrote which field. */
export function track(
  call: ApiCall,
  before: Unstructured | undefined,
  after: Unstructured,
): Unstructured {
  return trackFields({ ...describeWrite(call), before, after, operation: 'Update' });
}

/** Who writes, where and when. */
export function describeWrite(
  call: ApiCall,
): Required<Pick<TrackedWrite, 'manager' | 'now' | 'subresource'>> & Pick<TrackedWrite, 'type'> {
  const { query, request, info, door, resource } = call;
  const [program = ''] = (request.headers['user-agent']?.[0] ?? '').split('/');
  const manager = query.get('fieldManager') || program || 'unknown';
  return {
    manager,
    type: findKindType(resource.apiVersion, resource.kind),
    now: door.clock.now(),
    subresource: info.subresource,
  };
}
