import type { ApiError, ResourceRegistry } from 'course/kit';
import { joinSentences, joinWithAnd, t } from '#simulation';
import { type ApiRequest, namespace, toObject } from './request.ts';
import { passStage, type StageResult, stageNames } from './stages.ts';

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
      return remaining
        ? t('200 OK: {name} stays for now', { name })
        : t('200 OK: {name} is gone', { name });
    }
    default: {
      const { resourceVersion, generation } = registry[verb](toObject(request)).metadata;
      const statusLine = verb === 'create' ? '201 Created' : '200 OK';
      return t('{statusLine}: {name} at version {version}, generation {generation}', {
        statusLine,
        name,
        version: resourceVersion,
        generation: String(generation),
      });
    }
  }
}

function describeList(registry: ResourceRegistry): string {
  const { items, metadata } = registry.list(namespace);
  const itemNames = joinWithAnd(items.map((each) => each.metadata.name)) || t('list::nothing');
  return t('200 OK: {names}, at version {version}', {
    names: itemNames,
    version: String(metadata.resourceVersion),
  });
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
  const suffix = stage === 'authentication' ? t("The sender isn't told why.") : '';
  return {
    stage,
    outcome: 'rejected',
    note: `${error.code} ${error.reason}${note && `: ${note}`}`,
    sentence: joinSentences([
      sentence,
      t('Rejected at {stage}: {error}.', {
        stage: t(stageNames[stage]),
        error: formatApiError(error),
      }),
      suffix,
    ]),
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
  const note = t("{name} wouldn't change, so nothing is written", { name });
  return [...trace, passStage('writing', note, t('Writing: {note}.', { note }))];
}
