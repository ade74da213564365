import { type FieldError, invalid } from 'course/kit';
import { invalidValue, validateEnum } from '#apimachinery';
import {
  forbiddenIf,
  requiredIf,
  validateMaxLength,
} from '../../apiserver/defaults-and-validation/fields/validators.ts';

/** Upstream's name for the options type of each write verb. */
const optionKinds: Readonly<Record<string, string>> = {
  create: 'CreateOptions',
  update: 'UpdateOptions',
  patch: 'PatchOptions',
  apply: 'PatchOptions',
};

const maxFieldManagerLength = 128;

/**
 * Validates the query of a write request. Throws ApiError 422.
 * Upstream: apimachinery pkg/apis/meta/v1/validation/validation.go.
 */
export function validateWriteOptions(verb: string, query: URLSearchParams): void {
  const kind = optionKinds[verb];
  if (!kind) return;
  const manager = query.get('fieldManager') ?? '';
  const validation = query.get('fieldValidation') ?? '';
  const errors = [
    ...requiredIf(verb === 'apply' && !manager, 'fieldManager', 'is required for apply patch'),
    ...forbiddenIf(
      verb === 'patch' && query.has('force'),
      'force',
      'may not be specified for non-apply patch',
    ),
    ...validateFieldManager(manager),
    ...validateDryRun(readDryRun(query)),
    ...validateEnum('fieldValidation', validation, ['', 'Ignore', 'Strict', 'Warn']),
  ];
  if (errors.length > 0) throw invalid({ group: 'meta.k8s.io', kind }, '', errors);
}

/** Returns the query's non-empty `dryRun` values. */
export function readDryRun(query: URLSearchParams): string[] {
  return query.getAll('dryRun').filter(Boolean);
}

/** `All` is the only valid stage. */
export function validateDryRun(stages: readonly string[]): FieldError[] {
  const invalidStage = stages.find((stage) => stage !== 'All');
  return validateEnum('dryRun', invalidStage, ['All']).map((error) => ({
    ...error,
    badValue: stages,
  }));
}

function validateFieldManager(manager: string): FieldError[] {
  const field = 'fieldManager';
  const tooLong = validateMaxLength(field, manager.length, maxFieldManagerLength);
  if (tooLong.length > 0) return tooLong;
  return [...manager.matchAll(/\p{Cc}/gu)].map(({ 0: character, index }) => {
    const code = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
    return invalidValue(field, manager, `invalid character U+${code} (at position ${index})`);
  });
}
