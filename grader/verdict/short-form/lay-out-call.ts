import type { DecodedCall, LayoutOptions } from '../../boundary/format-logged-call.ts';
import { abbreviate } from '../print-briefly.ts';
import { findNoise } from './find-noise.ts';
import { breakIntoLines, callWidth, type Form, onOneLine, withLabel } from './form.ts';
import type { Glossary } from './glossary.ts';

/**
 * A call for the failure screen, with about `most` characters of each value. One that is too long for a line names its
 * arguments as the stub does, and tells them below, one a line. A long answer stands last, behind its arrow.
 */
export function layOutCall(
  call: DecodedCall,
  { maxChars, highlights, seenObjects }: LayoutOptions,
  glossary: Glossary,
): string {
  const { prefix, label, args, ending, answer, note } = call;
  const names = prefix === '' ? glossary.parametersOf(label) : undefined;
  const setting = {
    highlights,
    truncateEncoded: true,
    noise: findNoise([args, answer], glossary.unnamed),
  };
  const ofArguments = prefix === '' ? { onApiObject: learnInto(seenObjects) } : { seenObjects };
  const given = args?.map((value, i) =>
    abbreviate(value, maxChars, { ...setting, ...ofArguments, holder: names?.[i] ?? '' }),
  );
  const [head, below] = splitArguments(label, given, names);
  const indent = prefix.search(/\S|$/);
  const heading = breakIntoLines(withLabel(prefix.trimStart(), head), indent);
  const lines = below.flatMap((form) => breakIntoLines(form, indent + 2));
  const last = heading.pop()!;
  const result = answer && abbreviate(answer.value, maxChars, { ...setting, seenObjects });
  const end = result ? ` -> ${onOneLine(result)}` : ending;
  if (!result || (last + end).length <= callWidth)
    return [...heading, last + end + note, ...lines].join('\n');
  const answered = breakIntoLines(withLabel('-> ', result), indent + 2);
  // A bracket alone is not worth a line.
  return [...heading, last + note, ...lines, ...answered]
    .join('\n')
    .replace(lonelyBracket, '$1 -> [\n');
}

const lonelyBracket = /^(.{1,60}\))\n +-> \[\n/;

/** Starts afresh with the objects of a test's call. A title that has no name, or that two objects share, tells none of them. */
function learnInto(known: LayoutOptions['seenObjects']): (title: string, object: object) => void {
  known.clear();
  return (title, object) => {
    const isClear = title.includes(' ') && (!known.has(title) || known.get(title) === object);
    known.set(title, isClear ? object : null);
  };
}

/** Arguments up to this length stay in the call, where they need no line. */
const shortArgument = 16;

/** Of a function there is no more to tell than its parameter does. */
function isFunction(form: Form): boolean {
  return typeof form === 'string' && form.startsWith('function ');
}

/** The call itself, and the arguments that stand below it. */
function splitArguments(
  label: string,
  given: readonly Form[] | undefined,
  names: readonly string[] = [],
): [head: Form, below: Form[]] {
  if (!given) return [label, []];
  const [open, close] = label.endsWith(' =') ? [`${label} `, ''] : [`${label}(`, ')'];
  const whole = { open, parts: given, close };
  if (onOneLine(whole).length <= callWidth) return [whole, []];
  const isLong = (form: Form, i: number) => names[i] && onOneLine(form).length > shortArgument;
  const parts = given.map((form, i) =>
    (names[i] && isFunction(form)) || isLong(form, i) ? names[i]! : form,
  );
  // `object web` needs no `object:` before it.
  const labelOf = (form: Form, name?: string) =>
    onOneLine(form).startsWith(`${name} `) ? '' : `${name}: `;
  const below = given.flatMap((form, i) =>
    isLong(form, i) && !isFunction(form) ? withLabel(labelOf(form, names[i]), form) : [],
  );
  return [{ open, parts, close }, below];
}
