import { isMap, isScalar, LineCounter, parseDocument, visit } from 'yaml';
import { isRounded } from '../objects/decoding/rounded-integer.ts';
import { goYamlOptions } from './go-yaml-options.ts';
import { normalizeLineEndings } from './line-endings.ts';

/** A YAML document converted to JSON values. */
export interface ParsedYaml {
  /** An integer that a number would round is raw JSON, so it's serialized with its own digits. */
  readonly value: unknown;
  /** One message per duplicate key, such as `line 9: key "foo" already set in map`. */
  readonly duplicateKeys: readonly string[];
}

/** Parses YAML request bodies. It's loaded lazily, when the first one arrives. */
export interface YamlReader {
  /** Throws an error that includes the line number. */
  read(text: string): ParsedYaml;
}

export const yaml: YamlReader = {
  read(text) {
    const lineCounter = new LineCounter();
    const options = {
      ...goYamlOptions,
      lineCounter,
      uniqueKeys: false,
      prettyErrors: false,
      intAsBigInt: true,
    };
    const document = parseDocument(normalizeLineEndings(text), options);
    const lineOf = (offset: number) => `line ${lineCounter.linePos(offset).line}`;
    const [error] = document.errors;
    if (error) throw new Error(`yaml: ${lineOf(error.pos[0])}: ${error.message}`);
    const duplicateKeys: string[] = [];
    visit(document, {
      Scalar(position, scalar) {
        if (typeof scalar.value !== 'bigint') return;
        const digits = String(scalar.value);
        if (position === 'key') scalar.value = digits;
        else scalar.value = isRounded(digits) ? JSON.rawJSON(digits) : Number(digits);
      },
      Map(_, map) {
        const names = new Set<unknown>();
        if (isMap(map)) {
          for (const { key } of map.items) {
            if (!isScalar(key)) continue;
            if (names.has(key.value))
              duplicateKeys.push(
                `${lineOf(key.range?.[0] ?? 0)}: key ${JSON.stringify(key.value)} already set in map`,
              );
            names.add(key.value);
          }
        }
      },
    });
    return { value: document.toJS(), duplicateKeys };
  },
};
