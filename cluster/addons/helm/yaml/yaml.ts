import { parseAllDocuments, stringify } from 'yaml';
import { goYamlOptions } from '../../../kubernetes/yaml/go-yaml-options.ts';
import { normalizeLineEndings } from '../../../kubernetes/yaml/line-endings.ts';
import { HelmError } from '../helm-error.ts';

/** A YAML syntax error. The message includes the file and line. */
export class YamlError extends HelmError {
  override readonly name = 'YamlError';
}

/**
 * Parses all documents in a file and drops the empty ones. Throws a YamlError that suggests `fix`.
 */
export function parseYamlDocuments(
  file: string,
  source: string,
  fix = 'Fix that line.',
): unknown[] {
  const text = normalizeLineEndings(source);
  return parseAllDocuments(text, goYamlOptions).flatMap((document) => {
    const [error] = document.errors;
    if (error) {
      const line = error.linePos?.[0].line ?? 1;
      const [problem] = error.message.split(/ at line |\n/);
      throw new YamlError(
        `${file}, line ${line}: invalid YAML. ${problem}.\n  ${text.split('\n')[line - 1]}`,
        fix,
      );
    }
    const value: unknown = document.toJS();
    return value === null || value === undefined ? [] : [value];
  });
}

/** Formats a value as Helm's `toYaml` does, with sorted keys and no trailing newline. */
export function formatYaml(value: unknown): string {
  const layout = {
    lineWidth: 0,
    indentSeq: false,
    sortMapEntries: true,
    aliasDuplicateObjects: false,
  };
  return stringify(value ?? null, { ...goYamlOptions, ...layout }).trimEnd();
}
