import { sealedHost } from './sealed-host.ts';

type Pair = [name: string, value: string];

/** The realm's implementation of URLSearchParams. */
export class URLSearchParams {
  #pairs: Pair[];
  readonly #onChange: (query: string) => void;

  /** A URL passes `onChange` to keep its query string in sync. */
  constructor(source?: unknown, onChange: (query: string) => void = () => {}) {
    this.#pairs = readPairs(source);
    this.#onChange = onChange;
  }

  get size(): number {
    return this.#pairs.length;
  }

  get(name: unknown): string | null {
    return this.getAll(name)[0] ?? null;
  }

  getAll(name: unknown): string[] {
    return this.#pairs.filter(matchPair(name)).map(([, value]) => value);
  }

  has(name: unknown, value?: unknown): boolean {
    return this.#pairs.some(matchPair(name, value));
  }

  append(name: unknown, value: unknown): void {
    this.#update([...this.#pairs, [`${name}`, `${value}`]]);
  }

  delete(name: unknown, value?: unknown): void {
    const shouldRemove = matchPair(name, value);
    this.#update(this.#pairs.filter((pair) => !shouldRemove(pair)));
  }

  /** Sets the value of the first pair with this name, and removes the others. */
  set(name: unknown, value: unknown): void {
    const first = this.#pairs.find(matchPair(name));
    if (first) {
      first[1] = `${value}`;
      this.#update(this.#pairs.filter((pair) => pair === first || pair[0] !== first[0]));
    } else this.append(name, value);
  }

  sort(): void {
    this.#update(this.#pairs.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)));
  }

  forEach(visit: (value: string, name: string, params: URLSearchParams) => void): void {
    for (const [name, value] of this) visit(value, name, this);
  }

  keys(): IterableIterator<string> {
    return this.#pairs.map(([name]) => name).values();
  }

  values(): IterableIterator<string> {
    return this.#pairs.map(([, value]) => value).values();
  }

  entries(): IterableIterator<Pair> {
    return this.#pairs.map(([name, value]): Pair => [name, value]).values();
  }

  [Symbol.iterator](): IterableIterator<Pair> {
    return this.entries();
  }

  toString(): string {
    return sealedHost.formatQuery(JSON.stringify(this.#pairs));
  }

  #update(pairs: Pair[]): void {
    this.#pairs = pairs;
    this.#onChange(this.toString());
  }
}

/** Reads the pairs from a query string, an iterable of pairs or an object. */
function readPairs(source: unknown): Pair[] {
  if (typeof source !== 'object' || source === null)
    return JSON.parse(sealedHost.parseQuery(`${source ?? ''}`));
  const pairs = Symbol.iterator in source ? (source as Iterable<Pair>) : Object.entries(source);
  return Array.from(pairs, ([name, value]) => [`${name}`, `${value}`]);
}

/** Creates a predicate that matches pairs by name, and also by value if one is given. */
function matchPair(name: unknown, value?: unknown): (pair: Pair) => boolean {
  return (pair) => pair[0] === `${name}` && (value === undefined || pair[1] === `${value}`);
}
