import { type DeleteOptions, type FieldError, invalid, type ResourceRegistry } from 'course/kit';
import { findKindType, invalidValue, validateEnum } from '#apimachinery';
import { decodeObject } from '../../objects/decoding/decode-object.ts';
import type { ApiCall } from '../api-call.ts';
import { isTrue } from '../query-flag.ts';
import type { WebRequest } from '../web-request.ts';
import { readNumber } from './read-number.ts';
import { checkDryRun, readDryRun } from './write-options.ts';

/** Their Pods stay unless the client wants something else: so it was before there was a garbage collector. kubectl always says it. */
const leavesPods: ReadonlySet<string> = new Set(['v1 replicationcontrollers', 'batch/v1 jobs']);

const podsStay =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning';

/**
 * What a client wants of a deletion. It is in the body, or else in the query. Throws ApiError 400 and 422.
 * Upstream: apiserver pkg/endpoints/handlers/delete.go, and DefaultGarbageCollectionPolicy of the resources.
 */
export function readDeleteOptions({ request, query, resource, warn }: ApiCall): DeleteOptions {
  const sent = request.body ? readBody(request) : readQuery(query);
  const options = checkDeleteOptions({ dryRun: readDryRun(query), ...sent });
  const isOld = leavesPods.has(`${resource.apiVersion} ${resource.resource}`);
  if (isOld && resource.resource === 'jobs' && !options.propagationPolicy) warn([podsStay]);
  return { ...(isOld && { propagationPolicy: 'Orphan' }), ...options };
}

/** The same options in today's words. Throws ApiError 422. */
export function checkDeleteOptions(options: DeleteOptions): DeleteOptions {
  const mistakes = findMistakes(options);
  if (mistakes.length > 0)
    throw invalid({ group: 'meta.k8s.io', kind: 'DeleteOptions' }, '', mistakes);
  const { orphanDependents, ...others } = options;
  // The real server reads a negative period as one second.
  if ((others.gracePeriodSeconds ?? 0) < 0) others.gracePeriodSeconds = 1;
  if (orphanDependents === undefined) return others;
  return { ...others, propagationPolicy: orphanDependents ? 'Orphan' : 'Background' };
}

/** The registry that carries a deletion out, or only acts as if. */
export function findDeleter(call: ApiCall, { dryRun = [] }: DeleteOptions): ResourceRegistry {
  const { door, user, resource } = call;
  return dryRun.length > 0
    ? door.admit(user, resource, { ...call.writeOptions, dryRun: true })
    : call.registry;
}

/** Some clients send JSON without saying so. */
function readBody({ headers, body }: WebRequest): DeleteOptions {
  const [sent = ''] = headers['content-type'] ?? [];
  const contentType = sent.includes('protobuf') ? sent : 'application/json';
  const type = findKindType('v1', 'DeleteOptions');
  return decodeObject({ contentType, body, validation: 'Ignore' }, type).object as DeleteOptions;
}

function readQuery(query: URLSearchParams): DeleteOptions {
  const gracePeriodSeconds = readNumber(query, 'gracePeriodSeconds');
  const propagationPolicy = query.get('propagationPolicy');
  const orphans = query.get('orphanDependents');
  return {
    ...(gracePeriodSeconds !== undefined && { gracePeriodSeconds }),
    ...(propagationPolicy && { propagationPolicy }),
    ...(orphans !== null && { orphanDependents: isTrue(orphans) }),
  };
}

/** Upstream: apimachinery pkg/apis/meta/v1/validation/validation.go, ValidateDeleteOptions. */
function findMistakes(options: DeleteOptions): FieldError[] {
  const { propagationPolicy: policy, orphanDependents, dryRun = [] } = options;
  const both = 'orphanDependents and deletionPropagation cannot be both set';
  return [
    ...(policy && orphanDependents !== undefined
      ? [invalidValue('propagationPolicy', policy, both)]
      : []),
    ...validateEnum('propagationPolicy', policy, ['Foreground', 'Background', 'Orphan']).map(
      (error) => ({ ...error, detail: `${error.detail}, "nil"` }),
    ),
    ...checkDryRun(dryRun),
  ];
}
