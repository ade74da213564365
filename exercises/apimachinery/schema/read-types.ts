import { type ApiField, type ApiType, type MergeRule, scalars } from './api-type.ts';

/** Reads the notation of the table: texts by group and version. `type-table.ts` describes it. */
export function readTypes(texts: Readonly<Record<string, string>>): Map<string, ApiType> {
  const entries = Object.entries(texts).flatMap(([version, text]) =>
    splitEntries(text).map((entry) => readEntry(version, entry)),
  );
  const names = new Set(entries.map(({ name }) => name));
  const atomic = new Set(entries.filter(({ mark }) => mark === 'atomic').map(({ name }) => name));
  return new Map(
    entries.map(({ version, mark, name, words }) => {
      const places = [version, 'v1', 'meta/v1'];
      const readField = makeFieldReader((type) => findType(type, places, names), atomic);
      const fields = [...(mark === 'kind' ? typeMeta : []), ...words.map(readField)];
      const traits = {
        ...(mark === 'atomic' && { atomic: true }),
        ...(mark === 'json' && { onlyJson: true }),
      };
      return [name, { name, fields, ...traits }];
    }),
  );
}

/** An entry begins at the left edge; its further lines are indented. */
function splitEntries(text: string): string[] {
  return text.split(/\n(?! )/).filter((entry) => entry.trim() !== '');
}

function readEntry(version: string, entry: string) {
  const [head = '', ...words] = entry.split(/\s+/);
  const mark = head.endsWith(':') ? '' : head;
  const name = mark ? words.shift()! : head;
  return { version, mark, name: `${version}.${name.replace(':', '')}`, words };
}

function findType(type: string, places: readonly string[], names: ReadonlySet<string>): string {
  if (Object.hasOwn(scalars, type)) return type;
  const place = places.find((version) => names.has(`${version}.${type}`));
  if (!place) throw new Error(`the table of types does not know ${type}`);
  return `${place}.${type}`;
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

const notation =
  /^(?:(\d+)=)?(\.\.\.)?([\w$-]+)([*+^]*)(?::(\w+)|:~([\w.]+))?(?:(\{\})|\[(.*)\])?(?:!(\w+))?$/;

/** Reads the fields of one type after the other: most have the number after that of the field before. */
function makeFieldReader(typeOf: (type: string) => string, atomic: ReadonlySet<string>) {
  let last = 0;
  return (word: string): ApiField => {
    const [, number, inlined, name = '', signs = '', type = 'string', text, map, list, mark] =
      notation.exec(word) ?? [];
    if (!name) throw new Error(`the table of types cannot read ${word}`);
    last = number ? Number(number) : last + 1;
    const found = typeOf(inlined ? name : type);
    const whole = mark === 'atomic' || (mark !== 'granular' && !map && atomic.has(found));
    const [patch = '', apply = patch] = (list ?? '').split('/');
    return {
      name: inlined ? '' : name,
      number: last,
      type: found,
      shape: map ? 'map' : list === undefined ? 'one' : 'list',
      patch: list === undefined ? (mark === 'replace' ? replace : merge) : readListRule(patch),
      retainKeys: mark === 'retainKeys',
      apply: list === undefined ? (whole ? replace : merge) : readListRule(apply),
      ...(mark === 'orBool' && { orBool: true }),
      ...(signs.includes('*') && { isPointer: true }),
      ...(signs.includes('+') && { isAlwaysWritten: true }),
      ...(signs.includes('^') && { isRequired: true }),
      ...(text && { textType: text.includes('.') ? text : `v1.${text}` }),
    };
  };
}

function readListRule(text: string): MergeRule {
  if (text === '') return replace;
  return text === 'set' ? merge : { strategy: 'merge', keys: text.split(',') };
}
