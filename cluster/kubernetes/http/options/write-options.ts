import { type FieldError, invalid } from 'course/kit';
import { forbiddenValue, invalidValue, requiredValue, validateEnum } from '#apimachinery';

/** What the real server calls the options of each verb that writes. */
const kinds: Readonly<Record<string, string>> = {
  create: 'CreateOptions',
  update: 'UpdateOptions',
  patch: 'PatchOptions',
  apply: 'PatchOptions',
};

const longestManager = 128;

/** Throws ApiError 422 for a wrong query of a verb that writes. Upstream: apimachinery pkg/apis/meta/v1/validation/validation.go. */
export function checkWriteOptions(verb: string, query: URLSearchParams): void {
  const kind = kinds[verb];
  if (!kind) return;
  const manager = query.get('fieldManager') ?? '';
  const validation = query.get('fieldValidation') ?? '';
  const mistakes = [
    ...(verb === 'apply' && !manager
      ? [requiredValue('fieldManager', 'is required for apply patch')]
      : []),
    ...(verb === 'patch' && query.has('force')
      ? [forbiddenValue('force', 'may not be specified for non-apply patch')]
      : []),
    ...checkManager(manager),
    ...checkDryRun(readDryRun(query)),
    ...validateEnum('fieldValidation', validation, ['', 'Ignore', 'Strict', 'Warn']),
  ];
  if (mistakes.length > 0) throw invalid({ group: 'meta.k8s.io', kind }, '', mistakes);
}

/** The stages that a query wants to leave without a trace. */
export function readDryRun(query: URLSearchParams): string[] {
  return query.getAll('dryRun').filter(Boolean);
}

/** `All` is the only stage that there is. */
export function checkDryRun(stages: readonly string[]): FieldError[] {
  const wrong = stages.find((stage) => stage !== 'All');
  return validateEnum('dryRun', wrong, ['All']).map((error) => ({ ...error, badValue: stages }));
}

function checkManager(manager: string): FieldError[] {
  const field = 'fieldManager';
  const detail = `may not be more than ${longestManager} bytes`;
  if (manager.length > longestManager) return [{ type: 'FieldValueTooLong', field, detail }];
  return [...manager.matchAll(/\p{Cc}/gu)].map(({ 0: character, index }) => {
    const code = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
    return invalidValue(field, manager, `invalid character U+${code} (at position ${index})`);
  });
}
