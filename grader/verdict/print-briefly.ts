import { isDeepStrictEqual } from 'node:util';
import { findOdd } from './find-odd.ts';
import { keyText, printKnown, printScalar } from './print-value.ts';
import { type Field, isFields, openApiObject } from './short-form/api-object.ts';
import { type Form, onOneLine, withLabel } from './short-form/form.ts';
import { tellAlike } from './short-form/tell-alike.ts';

/** What a reader looks for in a value: names of fields, and values as they are printed. It is kept where a value is shortened. */
export type Points = ReadonlySet<string>;

const noPoints: Points = new Set();
/** How deep a value is shown, from the most to the least; in the first try everything is. */
const tries = [Number.POSITIVE_INFINITY, 12, 5, 4, 3, 2, 1];
/** Longer texts are cut where not everything is shown. */
const longText = 60;
/** A long text in base64, and the characters that are told of it. */
const encoded = /^(?=.{0,40}[A-Z])[\w.+=-]{80,}$/;
const ofEncoded = 16;
/** A longer path of fields is not made longer, so that a line can break behind it. */
const longPath = 20;
/** So many times more is read than is shown: what is alike is told once. */
const readAhead = 4;

/** What is known of a value besides itself. */
interface Setting {
  readonly points: Points;
  /** The parameter that holds it. */
  readonly holder?: string;
  /** Fields of API objects that are left out, unless they are points. */
  readonly noise?: ReadonlySet<string>;
  /** API objects that the reader has seen, by their titles. One that comes again unchanged is only named. */
  readonly known?: ReadonlyMap<string, unknown>;
  /** Of a key or a token, which nobody can read, only the beginning is told. */
  readonly cutsEncoded?: boolean;
  /** Is told of each API object in the value. */
  readonly meet?: (title: string, object: object) => void;
}

/** A value on one line of at most so many characters. What is too much is left out, in lists what is like the rest. */
export function printBriefly(value: unknown, most = 120, points = noPoints): string {
  return onOneLine(sketch(value, most, { points }));
}

/** The same, still to be broken into lines. */
export function sketch(value: unknown, most: number, setting: Setting): Form {
  const texts: string[] = [];
  for (const depth of tries) {
    const attempt = new Sketch(depth, most * readAhead, setting);
    const form = attempt.print(value, 0, setting.holder);
    texts.push(onOneLine(form));
    if (texts.at(-1)!.length > most || attempt.isFull) continue;
    if (texts.length === 1 || /\w/.test(texts.at(-1)!)) return form;
    break;
  }
  // Brackets alone say nothing. Then the beginning is better.
  const said = /\w/.test(texts.at(-1)!) ? texts.at(-1)! : texts[0]!;
  return said.length <= most ? said : `${said.slice(0, most - 4)} ...`;
}

class Sketch {
  private readonly points: Points;
  /** How many API objects are open round what is printed. */
  private apiObjects = 0;

  constructor(
    private readonly depth: number,
    /** Looks at how much was printed: however large a value is, little of it is read. */
    private room: number,
    private readonly setting: Setting,
  ) {
    this.points = setting.points;
  }

  get isFull(): boolean {
    return this.room < 0;
  }

  print(value: unknown, depth: number, holder = ''): Form {
    if (this.isFull) return '...';
    if (typeof value === 'string') return this.text(value, depth);
    if (typeof value !== 'object' || value === null) return this.take(printScalar(value));
    const known = printKnown(value);
    if (known !== null) return this.take(known);
    this.room -= 2;
    if (Array.isArray(value)) return this.list(value, depth, holder, ['[', ']']);
    if (value instanceof Set) return this.list([...value], depth, holder, ['Set { ', ' }']);
    if (value instanceof Map) return this.map(value, depth);
    return this.object(value, depth, holder);
  }

  private take(text: string): string {
    this.room -= text.length + 2;
    return text;
  }

  private get showsAll(): boolean {
    return this.depth === Number.POSITIVE_INFINITY;
  }

  /** A long text that holds an object is told as one: that is shorter, and can be shortened. */
  private text(text: string, depth: number): Form {
    const object = text.length > longText && readJson(text);
    if (object) return { open: 'JSON.stringify(', parts: [this.print(object, depth)], close: ')' };
    if (this.setting.cutsEncoded && encoded.test(text))
      return this.take(`${JSON.stringify(text.slice(0, ofEncoded))} ...`);
    if (text.length > longText && !this.showsAll)
      return this.take(`${JSON.stringify(text.slice(0, longText))} ...`);
    const shown = text.slice(0, Math.max(this.room, 20));
    if (shown.length < text.length) this.room = -1;
    return this.take(JSON.stringify(shown));
  }

  private list(
    items: readonly unknown[],
    depth: number,
    holder: string,
    [open, close]: readonly [string, string],
  ): Form {
    if (items.length > 0 && depth >= this.depth)
      return `${open}${countItems(items.length)}${close}`;
    const odd = this.showsAll || items.length < 4 ? null : findOdd(items);
    const shown: Form[] = [];
    let left = 0;
    const tellLeft = () => {
      if (left > 0) shown.push(`... ${left} more ...`);
      left = 0;
    };
    for (const [i, item] of items.entries()) {
      if (this.isFull) break;
      if (odd && !odd.has(i) && !this.holdsPoint(item)) left += 1;
      else {
        tellLeft();
        shown.push(this.print(item, depth + 1, holder));
      }
    }
    tellLeft();
    return { open, parts: tellAlike(shown), close, isList: true };
  }

  private map(value: ReadonlyMap<unknown, unknown>, depth: number): Form {
    const parts: Form[] = [];
    for (const [key, item] of value) {
      if (this.isFull) break;
      const label = `${onOneLine(this.print(key, depth + 1))} => `;
      parts.push(withLabel(label, this.print(item, depth + 1)));
    }
    return { open: 'Map { ', parts, close: ' }', isList: true };
  }

  private object(value: object, depth: number, holder: string): Form {
    const opened = openApiObject(value, holder);
    if (!opened)
      return { open: '{ ', parts: this.fields(Object.entries(value), depth), close: ' }' };
    const name = this.take(opened.title);
    if (isDeepStrictEqual(this.setting.known?.get(name), value)) return name;
    this.setting.meet?.(name, value);
    const isTold = ([key]: Field) => !this.setting.noise?.has(key) || this.points.has(key);
    this.apiObjects += 1;
    const parts = this.fields(opened.fields.filter(isTold), depth);
    this.apiObjects -= 1;
    return { open: `${name} (`, parts, close: ')', name };
  }

  private fields(fields: readonly Field[], depth: number): Form[] {
    const isDeep = depth >= this.depth;
    const shown: Form[] = [];
    for (const [key, item] of fields) {
      if (this.isFull) break;
      if (isDeep && !this.points.has(key) && !this.holdsPoint(item)) continue;
      shown.push(this.field(keyText(key), [key, item], depth));
    }
    return shown.length < fields.length ? [...shown, '...'] : shown;
  }

  /** In an API object, what only leads to one field is told as code reads it: `resources.requests.cpu: "1"`. */
  private field(path: string, [key, item]: Field, depth: number): Form {
    const [only, other] = this.apiObjects > 0 && isFields(item) ? Object.entries(item) : [];
    const leadsOn = only && !other && keyText(only[0]) === only[0] && path.length < longPath;
    if (leadsOn && !path.startsWith('"')) return this.field(`${path}.${only[0]}`, only, depth);
    const form = this.print(item, depth + 1, key);
    // A part of the suite that has the name of its field reads as in code: `{ pods, nodes }`.
    if (typeof item === 'object' && item !== null && form === path) return form;
    return withLabel(`${this.take(path)}: `, form);
  }

  /** Is there something in it that the reader looks for? Of a very large value only the beginning is searched. */
  private holdsPoint(value: unknown, parts = { left: 2000 }): boolean {
    if (this.points.size === 0 || --parts.left < 0) return false;
    if (typeof value !== 'object' || value === null)
      return typeof value !== 'boolean' && this.points.has(JSON.stringify(value) ?? '');
    return Object.entries(value).some(
      ([key, item]) => this.points.has(key) || this.holdsPoint(item, parts),
    );
  }
}

function countItems(count: number): string {
  return count === 1 ? '1 item' : `${count} items`;
}

function readJson(text: string): object | null {
  if (!/^[[{]/.test(text)) return null;
  try {
    return JSON.parse(text) as object;
  } catch {
    return null;
  }
}
