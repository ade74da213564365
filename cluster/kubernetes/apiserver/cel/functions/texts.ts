import { type CelFunc, CelScalar, celFunc, celMethod, listType, mapType } from '@bufbuild/cel';
import { findNow } from '../run.ts';

const { BOOL, DYN, INT, STRING } = CelScalar;
const texts = listType(STRING);
/** How a URL is kept: no user's map has this key. */
const address = '@url';
const url = mapType(STRING, DYN);

/** Functions of texts that Kubernetes adds. Settled by apiserver pkg/cel/library/regex.go and urls.go. */
export const textFunctions: readonly CelFunc[] = [
  celMethod('find', STRING, [STRING], STRING, function (pattern) {
    return findNow(this, pattern, 1)[0] ?? '';
  }),
  celMethod('findAll', STRING, [STRING], texts, function (pattern) {
    return findNow(this, pattern, Infinity);
  }),
  celMethod('findAll', STRING, [STRING, INT], texts, function (pattern, most) {
    return findNow(this, pattern, most < 0n ? Infinity : Number(most));
  }),
  celFunc('isURL', [STRING], BOOL, (text) => URL.canParse(text)),
  celFunc('url', [STRING], url, (text) => {
    if (URL.canParse(text)) return new Map([[address, text]]);
    throw new Error(`URL parse error during conversion from string: ${JSON.stringify(text)}`);
  }),
  part('getScheme', ({ protocol }) => protocol.slice(0, -1)),
  part('getHost', ({ host }) => host),
  part('getHostname', ({ hostname }) => hostname),
  part('getPort', ({ port }) => port),
  part('getEscapedPath', ({ pathname }) => pathname),
  celMethod('getQuery', url, [], mapType(STRING, texts), function () {
    const { searchParams } = readAddress(this.get(address));
    return new Map([...searchParams.keys()].map((name) => [name, searchParams.getAll(name)]));
  }),
];

function part(name: string, read: (place: URL) => string): CelFunc {
  return celMethod(name, url, [], STRING, function () {
    return read(readAddress(this.get(address)));
  });
}

function readAddress(text: unknown): URL {
  if (typeof text === 'string') return new URL(text);
  throw new Error('no such overload');
}
