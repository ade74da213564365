import { isPair, parseAllDocuments, stringify, visit } from 'yaml';
import { formatRounding, isRounded } from '../../../kubernetes/objects/decoding/rounded-integer.ts';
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

/**
 * Throws a YamlError if parsing would round an integer in a manifest, before the apiserver could
 * reject it. Like the apiserver, this accepts such integers in a CRD.
 */
export function requireExactIntegers(file: string, source: string): void {
  for (const document of parseAllDocuments(source, { ...goYamlOptions, intAsBigInt: true })) {
    if (document.get('kind') === 'CustomResourceDefinition') continue;
    visit(document, {
      Scalar(position, { value }, ancestors) {
        if (position === 'key' || typeof value !== 'bigint' || !isRounded(String(value))) return;
        const field = ancestors
          .filter(isPair)
          .map(({ key }) => String(key))
          .join('.');
        throw new YamlError(
          `${file}, ${formatRounding(field, String(value))}.`,
          'Use a smaller number, or a string if the field allows it.',
        );
      },
    });
  }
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
