import { type DeleteOptions, type FieldError, invalid, type ResourceRegistry } from 'course/kit';
import { findKindType, validateEnum } from '#apimachinery';
import { invalidIf } from '../../apiserver/defaults-and-validation/fields/validators.ts';
import { decodeObject } from '../../objects/decoding/decode-object.ts';
import type { ApiCall } from '../api-call.ts';
import { parseQueryFlag } from '../query-flag.ts';
import type { WebRequest } from '../web-request.ts';
import { readNumber } from './read-number.ts';
import { readDryRun, validateDryRun } from './write-options.ts';

/**
 * These resources orphan their Pods by default, as they did before the garbage collector existed.
 * kubectl always sets the policy explicitly.
 */
const orphanByDefault: ReadonlySet<string> = new Set([
  'v1 replicationcontrollers',
  'batch/v1 jobs',
]);

const orphanedPodsWarning =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning';

/**
 * Reads DeleteOptions from the body, or from the query if there is no body. Throws ApiError 400 or
 * 422.
 * Upstream: apiserver pkg/endpoints/handlers/delete.go, and each resource's
 * DefaultGarbageCollectionPolicy.
 */
export function readDeleteOptions({ request, query, resource, warn }: ApiCall): DeleteOptions {
  const sent = request.body ? readBody(request) : readQuery(query);
  const options = normalizeDeleteOptions({ dryRun: readDryRun(query), ...sent });
  const orphansPods = orphanByDefault.has(`${resource.apiVersion} ${resource.resource}`);
  if (orphansPods && resource.resource === 'jobs' && !options.propagationPolicy)
    warn([orphanedPodsWarning]);
  return { ...(orphansPods && { propagationPolicy: 'Orphan' }), ...options };
}

/**
 * Validates the options and converts the deprecated `orphanDependents` to a `propagationPolicy`.
 * Throws ApiError 422.
 */
export function normalizeDeleteOptions(options: DeleteOptions): DeleteOptions {
  const errors = validateDeleteOptions(options);
  if (errors.length > 0) throw invalid({ group: 'meta.k8s.io', kind: 'DeleteOptions' }, '', errors);
  const { orphanDependents, ...others } = options;
  // Upstream treats a negative grace period as one second.
  if ((others.gracePeriodSeconds ?? 0) < 0) others.gracePeriodSeconds = 1;
  if (orphanDependents === undefined) return others;
  return { ...others, propagationPolicy: orphanDependents ? 'Orphan' : 'Background' };
}

/** Returns the registry to delete from, which is a dry-run registry if the options request one. */
export function getDeleteRegistry(call: ApiCall, { dryRun = [] }: DeleteOptions): ResourceRegistry {
  const { apiserver, user, resource } = call;
  return dryRun.length > 0
    ? apiserver.admit(user, resource, { ...call.writeOptions, dryRun: true })
    : call.registry;
}

/** Some clients send JSON without the matching content type. */
function readBody({ headers, body }: WebRequest): DeleteOptions {
  const [header = ''] = headers['content-type'] ?? [];
  const contentType = header.includes('protobuf') ? header : 'application/json';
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
    ...(orphans !== null && { orphanDependents: parseQueryFlag(orphans) }),
  };
}

/** Upstream: apimachinery pkg/apis/meta/v1/validation/validation.go, ValidateDeleteOptions. */
function validateDeleteOptions(options: DeleteOptions): FieldError[] {
  const { propagationPolicy: policy, orphanDependents, dryRun = [] } = options;
  const bothSetMessage = 'orphanDependents and deletionPropagation cannot be both set';
  return [
    ...invalidIf(
      policy && orphanDependents !== undefined,
      'propagationPolicy',
      policy,
      bothSetMessage,
    ),
    ...validateEnum('propagationPolicy', policy, ['Foreground', 'Background', 'Orphan']).map(
      (error) => ({ ...error, detail: `${error.detail}, "nil"` }),
    ),
    ...validateDryRun(dryRun),
  ];
}
