import { type ApiField, type ApiType, type MergeRule, scalars } from './api-type.ts';

/**
 * Parses type definitions, keyed by group version, in the notation that `type-table.ts` describes.
 */
export function parseTypes(sources: Readonly<Record<string, string>>): Map<string, ApiType> {
  const entries = Object.entries(sources).flatMap(([version, text]) =>
    splitEntries(text).map((entry) => parseEntry(version, entry)),
  );
  const names = new Set(entries.map(({ name }) => name));
  const atomic = new Set(entries.filter(({ mark }) => mark === 'atomic').map(({ name }) => name));
  return new Map(
    entries.map(({ version, mark, name, words }) => {
      const searchPath = [version, 'v1', 'meta/v1'];
      const parseField = createFieldParser(
        (type) => resolveTypeName(type, searchPath, names),
        atomic,
      );
      const fields = [...(mark === 'kind' ? typeMeta : []), ...words.map(parseField)];
      const traits = {
        ...(mark === 'atomic' && { atomic: true }),
        ...(mark === 'json' && { onlyJson: true }),
      };
      return [name, { name, fields, ...traits }];
    }),
  );
}

/**
 * Splits the text into one entry per type. An entry starts in the first column, and its
 * continuation lines are indented.
 */
function splitEntries(text: string): string[] {
  return text.split(/\n(?! )/).filter((entry) => entry.trim() !== '');
}

function parseEntry(version: string, entry: string) {
  const [head = '', ...words] = entry.split(/\s+/);
  const mark = head.endsWith(':') ? '' : head;
  const name = mark ? words.shift()! : head;
  return { version, mark, name: `${version}.${name.replace(':', '')}`, words };
}

function resolveTypeName(
  type: string,
  searchPath: readonly string[],
  names: ReadonlySet<string>,
): string {
  if (Object.hasOwn(scalars, type)) return type;
  const groupVersion = searchPath.find((version) => names.has(`${version}.${type}`));
  if (!groupVersion) throw new Error(`the table of types does not know ${type}`);
  return `${groupVersion}.${type}`;
}

const merge: MergeRule = { strategy: 'merge', keys: [] };
const replace: MergeRule = { strategy: 'replace', keys: [] };

const typeMeta: readonly ApiField[] = ['apiVersion', 'kind'].map((name) => ({
  name,
  number: 0,
  type: 'string',
  shape: 'one',
  patch: merge,
  retainKeys: false,
  apply: merge,
}));

const fieldPattern =
  /^(?:(\d+)=)?(\.\.\.)?([\w$-]+)([*+^]*)(?::(\w+)|:~([\w.]+))?(?:(\{\})|\[(.*)\])?(?:!(\w+))?$/;

/**
 * Creates a parser for the fields of one type. It's stateful because a field's number defaults to
 * the previous one plus 1.
 */
function createFieldParser(resolveType: (type: string) => string, atomic: ReadonlySet<string>) {
  let fieldNumber = 0;
  return (word: string): ApiField => {
    const [, number, inlined, name = '', flags = '', type = 'string', stringType, map, list, mark] =
      fieldPattern.exec(word) ?? [];
    if (!name) throw new Error(`the table of types cannot read ${word}`);
    fieldNumber = number ? Number(number) : fieldNumber + 1;
    const typeName = resolveType(inlined ? name : type);
    const isAtomic = mark === 'atomic' || (mark !== 'granular' && !map && atomic.has(typeName));
    const [patch = '', apply = patch] = (list ?? '').split('/');
    return {
      name: inlined ? '' : name,
      number: fieldNumber,
      type: typeName,
      shape: map ? 'map' : list === undefined ? 'one' : 'list',
      patch: list === undefined ? (mark === 'replace' ? replace : merge) : parseListRule(patch),
      retainKeys: mark === 'retainKeys',
      apply: list === undefined ? (isAtomic ? replace : merge) : parseListRule(apply),
      ...(mark === 'orBool' && { orBool: true }),
      ...(flags.includes('*') && { isPointer: true }),
      ...(flags.includes('+') && { isAlwaysWritten: true }),
      ...(flags.includes('^') && { isRequired: true }),
      ...(stringType && {
        goStringType: stringType.includes('.') ? stringType : `v1.${stringType}`,
      }),
    };
  };
}

function parseListRule(text: string): MergeRule {
  if (text === '') return replace;
  return text === 'set' ? merge : { strategy: 'merge', keys: text.split(',') };
}
