import { parseAllDocuments, stringify } from 'yaml';
import { goYamlOptions } from '../../../kubernetes/yaml/go-yaml-options.ts';
import { normalizeLineEndings } from '../../../kubernetes/yaml/line-endings.ts';
import { HelmError } from '../helm-error.ts';

/** A YAML text that makes no sense. The message names file and line. */
export class YamlError extends HelmError {
  override readonly name = 'YamlError';
}

/** All documents of a file, without empty ones. Throws YamlError, with this `fix`. */
export function readYaml(file: string, written: string, fix = 'Fix that line.'): unknown[] {
  const text = normalizeLineEndings(written);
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

/** A value as `toYaml` writes it: fields in the order of the alphabet, no line end behind it. */
export function writeYaml(value: unknown): string {
  const layout = {
    lineWidth: 0,
    indentSeq: false,
    sortMapEntries: true,
    aliasDuplicateObjects: false,
  };
  return stringify(value ?? null, { ...goYamlOptions, ...layout }).trimEnd();
}
