import type { ApiError, ResourceRegistry } from 'course/kit';
import { type ApiRequest, namespace, toObject } from './request.ts';
import { passStage, type StageResult } from './stages.ts';

/**
 * Sends the request to the registry and returns the response as text. The registry's errors
 * propagate.
 */
export function callRegistry(registry: ResourceRegistry, request: ApiRequest): string {
  const { verb, name, version } = request;
  switch (verb) {
    case 'list':
      return describeList(registry);
    case 'delete': {
      const preconditions = version ? { preconditions: { resourceVersion: version } } : {};
      const remaining = registry.delete(namespace, name, preconditions);
      return `200 OK: ${name} ${remaining ? 'stays for now' : 'is gone'}`;
    }
    default: {
      const { resourceVersion, generation } = registry[verb](toObject(request)).metadata;
      const statusLine = verb === 'create' ? '201 Created' : '200 OK';
      return `${statusLine}: ${name} at version ${resourceVersion}, generation ${generation}`;
    }
  }
}

function describeList(registry: ResourceRegistry): string {
  const { items, metadata } = registry.list(namespace);
  const itemNames = items.map((each) => each.metadata.name).join(' and ') || 'nothing';
  return `200 OK: ${itemNames}, at version ${metadata.resourceVersion}`;
}

/** Formats an error as `409 Conflict: Operation cannot be ...`. */
export function formatApiError({ code, reason, message }: ApiError): string {
  return message === reason ? `${code} ${reason}` : `${code} ${reason}: ${message}`;
}

/** Turns a stage's result into a rejection with the given error. */
export function toRejection(
  { stage, note, sentence }: Omit<StageResult, 'outcome'>,
  error: ApiError,
): StageResult {
  const suffix = stage === 'authentication' ? " The sender isn't told why." : '';
  return {
    stage,
    outcome: 'rejected',
    note: `${error.code} ${error.reason}${note && `: ${note}`}`,
    sentence: `${sentence && `${sentence} `}Rejected at ${stage}: ${formatApiError(error)}.${suffix}`,
  };
}

/**
 * Adds the final outcome to the trace of what the registry did: a rejection, or an update that
 * changed nothing.
 */
export function completeTrace(
  trace: readonly StageResult[],
  { verb, name }: ApiRequest,
  error: ApiError | undefined,
): readonly StageResult[] {
  const last = trace.at(-1) ?? passStage('reading', '', '');
  if (error) return [...trace.slice(0, -1), toRejection(last, error)];
  if (verb !== 'update' || last.stage === 'writing') return trace;
  const note = `${name} wouldn't change, so nothing is written`;
  return [...trace, passStage('writing', note, `Writing: ${note}.`)];
}
