// Reads the recorded calls to the learner's `VolumeBinder.sync`.
import type { Call, CallSummary } from '#scene';
import { t } from '../../../text/messages.ts';

/** Returns the name of the first object that the call wrote in this way. */
export function findWritten({ wrote }: Call, verb: string, resource: string): string | undefined {
  const write = wrote.find((each) => each.verb === verb && each.resource === resource);
  return write?.key.split('/').at(-1);
}

/** Returns the name of the first claim that the call marked as bound. */
export function findBoundClaim(call: Call): string | undefined {
  return findWritten(call, 'updateStatus', 'persistentvolumeclaims');
}

/** Describes a call that bound a claim to this volume. */
export function describeBinding(call: Call, volume: string, meaning: string): CallSummary {
  const answered = t('binds {claim} to {volume}', { claim: findBoundClaim(call)!, volume });
  return { asked: 'sync()', answered, meaning };
}
