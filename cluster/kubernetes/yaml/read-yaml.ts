import { isMap, isScalar, LineCounter, parseDocument, visit } from 'yaml';
import { dialect } from './dialect.ts';
import { unifyLineEnds } from './line-ends.ts';

/** A YAML text as JSON has it. */
export interface ReadYaml {
  readonly value: unknown;
  /** Fields that stand in an object more than once: `line 9: key "foo" already set in map`. */
  readonly repeated: readonly string[];
}

/** Reads the YAML that clients send. It is loaded when the first of them does. */
export interface YamlReader {
  /** Throws Error that names the line. */
  read(text: string): ReadYaml;
}

export const yaml: YamlReader = {
  read(text) {
    const lineCounter = new LineCounter();
    const options = { ...dialect, lineCounter, uniqueKeys: false, prettyErrors: false };
    const document = parseDocument(unifyLineEnds(text), options);
    const lineOf = (place: number) => `line ${lineCounter.linePos(place).line}`;
    const [error] = document.errors;
    if (error) throw new Error(`yaml: ${lineOf(error.pos[0])}: ${error.message}`);
    const repeated: string[] = [];
    visit(document, {
      Map(_, map) {
        const names = new Set<unknown>();
        if (isMap(map))
          for (const { key } of map.items) {
            if (!isScalar(key)) continue;
            if (names.has(key.value))
              repeated.push(
                `${lineOf(key.range?.[0] ?? 0)}: key ${JSON.stringify(key.value)} already set in map`,
              );
            names.add(key.value);
          }
      },
    });
    return { value: document.toJS(), repeated };
  },
};
