// biome-ignore-all lint/suspicious/noControlCharactersInRegex: the patterns match escape sequences
import type { AppSource } from '../app.tsx';
import type { BackgroundQuery } from './background-query.ts';
import { MouseDecoder } from './mouse-decoder.ts';

const esc = '\u001b';
const pasteBegin = `${esc}[200~`;
const pasteEnd = `${esc}[201~`;

/**
 * Prefixes of escape sequences, and how long to wait for the rest. A lone Esc is delayed by the
 * same 40 ms, which isn't noticeable.
 */
const partialSequences: readonly (readonly [pattern: RegExp, timeoutMs: number])[] = [
  [/^\u001b{1,2}[OP]?$/, 40],
  [/^\u001b{1,2}\]$/, 500],
  [/^\u001b{1,2}\[(?:[<>?]?[\d;-]*\$?|M[^\u001b]{0,2})$/, 2000],
  [/^\u001b{1,2}(?:\]\d|P[\d>!])[ -~]*\u001b?$/, 2000],
];

/** How long a lone Esc waits while it could be the start of a slow terminal's reply. */
const slowEscMs = 400;

/**
 * Matches input that isn't a key. In order: an SGR mouse report (`<code;column;row`, then `M` for
 * press or `m` for release), a legacy mouse report (`M` and three bytes, each offset by 32), a
 * focus report (`I` or `O`), fragments of mouse reports, and the end of a paste.
 */
const reportPattern =
  /^\u001b\[(?:<(\d+);(-?\d+);(-?\d+)([Mm])|M([^\u001b]{3})|([IO])|<[\d;-]*[Mm]?|M[^\u001b]*|201~)/;

/**
 * Matches a terminal's reply to a query, which can arrive after the editor that asked has exited.
 * In order: an OSC or DCS string, such as the background color, even if it's cut off; the device
 * attributes or a mode; and the cursor position, status or window size.
 */
const replyPattern =
  /^\u001b(?:(?:\]\d|P[\d>!])[ -~]*(?:\u0007|\u001b\\|\u001b$)?|\[[>?][\d;]*\$?[a-zR]?|\[[\d;]+[Rnt])/;

/**
 * Wraps stdin so that Ink reads whole keys. Over ssh and in tmux, an arrow key can arrive in
 * pieces, the first of which looks like Esc and would close the screen. Incomplete sequences are
 * therefore buffered until they complete or time out. Mouse reports and pastes, which Ink would
 * read as text, go to `source` instead, in order with the keys. The terminal's replies go to `query`.
 */
export function bufferEscapeSequences(
  stdin: NodeJS.ReadStream,
  source: Pick<AppSource, 'press' | 'gesture'>,
  query: Pick<BackgroundQuery, 'expectsReply' | 'handleReply'>,
): NodeJS.ReadStream {
  const mouse = new MouseDecoder();
  let buffer = '';
  /** The incomplete sequence that timed out, until more input arrives. */
  let timedOut = '';
  let timer: NodeJS.Timeout | undefined;

  function read(): string | null {
    clearTimeout(timer);
    for (let chunk = stdin.read(); chunk !== null; chunk = stdin.read()) append(String(chunk));
    while (buffer) {
      const timeoutMs = timedOut ? undefined : getTimeoutMs(buffer);
      if (timeoutMs !== undefined) {
        timer = setTimeout(handleTimeout, isHoldingEsc() ? slowEscMs : timeoutMs);
        timer.unref?.();
        break;
      }
      if (!takePaste() && !takeReport() && !takeReply() && !takeEsc())
        return take(keysLength(buffer));
    }
    return null;
  }

  function isHoldingEsc(): boolean {
    return buffer === esc && query.expectsReply();
  }

  function append(chunk: string): void {
    // The wait is long enough to type another key, which Ink would join to the Esc.
    if (isHoldingEsc() && !/^[[\]O]/.test(chunk)) pressEsc();
    buffer += !buffer && isContinuation(timedOut, chunk) ? timedOut + chunk : chunk;
    timedOut = '';
  }

  function pressEsc(): void {
    take(1);
    source.press('esc');
  }

  function take(length: number): string {
    const taken = buffer.slice(0, length);
    buffer = buffer.slice(length);
    return taken;
  }

  function takePaste(): boolean {
    if (!buffer.startsWith(pasteBegin)) return false;
    const [pasted] = buffer.split(pasteEnd, 1);
    source.gesture({ type: 'paste', text: take(pasted!.length).slice(pasteBegin.length) });
    return true;
  }

  function takeReport(): boolean {
    const [sequence, code, column, row, end, legacy, focus] = reportPattern.exec(buffer) ?? [];
    if (!sequence) return false;
    take(sequence.length);
    if (focus) mouse.setFocus(focus === 'I');
    if (code) handleMouseReport([code, column, row].map(Number), end === 'm');
    if (legacy) handleMouseReport(Array.from(legacy, (character) => character.charCodeAt(0) - 32));
    return true;
  }

  function takeReply(): boolean {
    const [reply] = replyPattern.exec(buffer) ?? [];
    if (reply) query.handleReply(take(reply.length));
    return reply !== undefined;
  }

  function handleMouseReport([code, column, row]: readonly number[], isRelease = false): void {
    const gesture = mouse.read(code!, { column: column! - 1, row: row! - 1 }, isRelease);
    if (gesture) source.gesture(gesture);
  }

  /**
   * Handles an Esc that directly precedes a report or reply as a key. Ink would wait and join it to the next
   * key.
   */
  function takeEsc(): boolean {
    const rest = buffer.startsWith(esc) ? buffer.slice(1) : '';
    if (!/^\u001b\[(?:[<MIO]|200~)/.test(rest) && !replyPattern.test(rest)) return false;
    pressEsc();
    return true;
  }

  function handleTimeout(): void {
    timedOut = buffer;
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

/** Recognizes the rest of a report, reply or paste whose start has timed out, so that it isn't read as keys. */
function isContinuation(start: string, rest: string): boolean {
  if (start === esc) return /^(?:\[(?:<|200~|[>?]\d)|\]\d+;)/.test(rest);
  return /^\u001b(?:\]\d[ -~]*(?:\u0007|\u001b\\)|\[\?[\d;]+c)/.test(start + rest);
}

/**
 * Returns how long to wait for the rest of an incomplete sequence. Even a paste times out, so that
 * it can't block the keyboard forever.
 */
function getTimeoutMs(text: string): number | undefined {
  if (text.startsWith(pasteBegin)) return text.includes(pasteEnd) ? undefined : 5000;
  return partialSequences.find(([pattern]) => pattern.test(text))?.[1];
}

/**
 * Returns the length of the input up to the next Esc. Two leading Escs are Alt with an arrow key.
 */
function keysLength(text: string): number {
  const next = text.indexOf(esc, text.startsWith(esc + esc) ? 2 : 1);
  return next < 0 ? text.length : next;
}
