// biome-ignore-all lint/suspicious/noControlCharactersInRegex: Esc is what is looked for
import type { AppSource } from '../app.tsx';
import { Mouse } from './mouse.ts';

const esc = '\u001b';
const pasteBegin = `${esc}[200~`;
const pasteEnd = `${esc}[201~`;

/** The beginning of a key or a report, and how long its rest can take. Esc alone waits as long, which nobody notices. */
const beginnings: readonly (readonly [pattern: RegExp, patienceMs: number])[] = [
  [/^\u001b{1,2}O?$/, 40],
  [/^\u001b{1,2}\[(?:<?[\d;-]*|M[^\u001b]{0,2})$/, 2000],
];

/** What a terminal sends that is no key: the mouse in its new and its old form, the focus, and pieces of these. */
const report =
  /^\u001b\[(?:<(\d+);(-?\d+);(-?\d+)([Mm])|M([^\u001b]{3})|([IO])|<[\d;-]*[Mm]?|M[^\u001b]*|201~)/;

/**
 * The keyboard, read key by key. Over ssh and in tmux an arrow can come in pieces, and its first one is Esc, which would leave the
 * screen. So the beginning of a key is held back until its rest is there, or does not come.
 * What is no key never reaches Ink, which would read it as letters: it goes to `source`, in its turn between the keys.
 */
export function joinKeys(
  stdin: NodeJS.ReadStream,
  source: Pick<AppSource, 'press' | 'gesture'>,
): NodeJS.ReadStream {
  const mouse = new Mouse();
  let held = '';
  let isOverdue = false;
  let wasEscLast = false;
  let timer: NodeJS.Timeout | undefined;

  function read(): string | null {
    clearTimeout(timer);
    for (let piece = stdin.read(); piece !== null; piece = stdin.read()) hold(String(piece));
    while (held) {
      const patienceMs = isOverdue ? undefined : findPatience(held);
      if (patienceMs !== undefined) {
        timer = setTimeout(giveUp, patienceMs);
        timer.unref?.();
        break;
      }
      if (!takePaste() && !takeReport() && !takeEsc()) return take(keysLength(held));
    }
    return null;
  }

  /** The Esc of a very late report has counted as a key, but its rest must not. */
  function hold(piece: string): void {
    held += wasEscLast && /^\[(<|200~)/.test(piece) ? esc + piece : piece;
    wasEscLast = false;
    isOverdue = false;
  }

  function take(length: number): string {
    const taken = held.slice(0, length);
    held = held.slice(length);
    wasEscLast = taken === esc && held === '';
    return taken;
  }

  function takePaste(): boolean {
    if (!held.startsWith(pasteBegin)) return false;
    const [pasted] = held.split(pasteEnd, 1);
    source.gesture({ type: 'paste', text: take(pasted!.length).slice(pasteBegin.length) });
    return true;
  }

  function takeReport(): boolean {
    const [whole, code, column, row, end, old, focus] = report.exec(held) ?? [];
    if (!whole) return false;
    take(whole.length);
    if (focus) mouse.noteFocus(focus === 'I');
    if (code) point([code, column, row].map(Number), end === 'm');
    if (old) point(Array.from(old, (sign) => sign.charCodeAt(0) - 32));
    return true;
  }

  function point([code, column, row]: readonly number[], isRelease = false): void {
    const gesture = mouse.read(code!, { column: column! - 1, row: row! - 1 }, isRelease);
    if (gesture) source.gesture(gesture);
  }

  /** An Esc right before a report is a key. Ink would wait, and join it to the next key. */
  function takeEsc(): boolean {
    if (!/^\u001b\u001b\[(?:[<MIO]|200~)/.test(held)) return false;
    take(1);
    source.press('esc');
    return true;
  }

  function giveUp(): void {
    isOverdue = true;
    stdin.emit('readable');
  }

  return new Proxy(stdin, {
    get: (target, key) => {
      if (key === 'read') return read;
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}

/** A paste whose end never comes must not keep the keyboard for ever. */
function findPatience(text: string): number | undefined {
  if (text.startsWith(pasteBegin)) return text.includes(pasteEnd) ? undefined : 5000;
  return beginnings.find(([pattern]) => pattern.test(text))?.[1];
}

/** Keys reach up to the next Esc; two at the beginning are Alt with an arrow. */
function keysLength(text: string): number {
  const next = text.indexOf(esc, text.startsWith(esc + esc) ? 2 : 1);
  return next < 0 ? text.length : next;
}
