// A result record's call log is in English, because it's stored, and because calls are chosen by
// their text. Its words are translated last, just before they're shown.
import { getMessages, msg, t } from '../../text/messages.ts';

const repeatedError = msg('threw the error noted above');

/** Shortens a call whose error is already in the failure's message. */
export function elideRepeatedError(call: string, message: string): string {
  return call.replace(/(?<=-> )threw \w+: .+/, (outcome) =>
    message.includes(outcome) ? repeatedError : outcome,
  );
}

/** The log's own words, with enough context to tell them from a suite's notes. */
const phrases: readonly (readonly [pattern: RegExp, message: string])[] = [
  [/(?<=^ +)your code called (?=[\w$.]+(?:\(| ->| =|$))/, msg('call::your code called ')],
  [/(?<=^ +)meanwhile (?=[\w$.]+\()/, msg('call::meanwhile ')],
  [/(?<=^ +)result of (?=[\w$.]+(?:\(| ->|$))/, msg('call::result of ')],
  [/threw the error noted above/, repeatedError],
  [/(?<=-> )threw /, msg('call::threw ')],
  [/^\.\.\. (?<count>\d+) more calls? \.\.\./, msg('... {count} more calls ...')],
  [/^During a series of (?<count>\d+) calls:/, msg('During a series of {count} calls:')],
  [/(?<=^[\w$., ]+: )(?<count>\d+) call(?:s in a row|$)/, msg('{count} calls in a row')],
  [/(?<= \()(?<count>\d+) times(?=\))/, msg('call::{count} times')],
  [/(?<= \()call (?<number>\d+) of (?<total>\d+)(?=[;)])/, msg('call {number} of {total}')],
  [/(?<= \()item \[(?<index>\d+)\](?=[;)])/, msg('item [{index}]')],
  [/(?<= \()the compared call(?=[;)])/, msg('the compared call')],
  [/(?<= \(|; )made (?<count>\d+) calls?(?=\))/, msg('made {count} calls')],
  [/^the result of (?<name>(?:new )?[\w$.]+)$/, msg('the result of {name}')],
  [/^the value of (?<name>[\w$.]+)$/, msg('the value of {name}')],
  [/an object from the test/, msg('an object from the test')],
  [/\.\.\. (?<count>\d+) more \.\.\./, msg('... {count} more ...')],
  [/(?<=[[(])(?<count>\d+) items?(?=[\])])/, msg('call::{count} items')],
  [/(?<=\[|, |^ +)(?<count>\d+) times (?=[^a-z])/, msg('call::{count} times ')],
];

const stringPattern = /"(?:[^"\\\n]|\\.)*"/;

/** Translates the words around a logged call. Its code, strings and error messages stay as they are. */
export function translateCall(call: string): string {
  if (!getMessages()) return call;
  return phrases.reduce(
    (text, [{ source }, message]) =>
      text.replace(new RegExp(`(?<quoted>${stringPattern.source})|${source}`, 'gm'), (...match) => {
        const groups: Record<string, string> = match.at(-1);
        return groups.quoted ?? t(message, groups);
      }),
    call,
  );
}
