import type { DecodedCall, LayoutOptions } from '../../boundary/format-logged-call.ts';
import { abbreviate } from '../print-briefly.ts';
import { breakIntoLines, callWidth, type Doc, printInline, withLabel } from './doc.ts';
import { findNoise } from './find-noise.ts';
import type { Glossary } from './glossary.ts';

/**
 * Formats a call for the failure screen, with about `maxChars` per value. If it doesn't fit on a
 * line, long arguments are replaced by the stub's parameter names and printed below, one per line.
 * A long result comes last, after its arrow.
 */
export function layOutCall(
  call: DecodedCall,
  { maxChars, highlights, seenObjects }: LayoutOptions,
  glossary: Glossary,
): string {
  const { prefix, label, args, ending, result: returned, note } = call;
  const names = prefix === '' ? glossary.getParameterNames(label) : undefined;
  const options = {
    highlights,
    truncateEncoded: true,
    noise: findNoise([args, returned], glossary.unmentionedFields),
  };
  const argumentOptions =
    prefix === '' ? { onApiObject: trackSeenObjects(seenObjects) } : { seenObjects };
  const argDocs = args?.map((value, i) =>
    abbreviate(value, maxChars, { ...options, ...argumentOptions, holder: names?.[i] ?? '' }),
  );
  const [head, below] = splitArguments(label, argDocs, names);
  const indent = prefix.search(/\S|$/);
  const heading = breakIntoLines(withLabel(prefix.trimStart(), head), indent);
  const lines = below.flatMap((doc) => breakIntoLines(doc, indent + 2));
  const last = heading.pop()!;
  const result = returned && abbreviate(returned.value, maxChars, { ...options, seenObjects });
  const end = result ? ` -> ${printInline(result)}` : ending;
  if (!result || (last + end).length <= callWidth)
    return [...heading, last + end + note, ...lines].join('\n');
  const resultLines = breakIntoLines(withLabel('-> ', result), indent + 2);
  // Don't spend a whole line on an opening bracket.
  return [...heading, last + note, ...lines, ...resultLines]
    .join('\n')
    .replace(loneBracketPattern, '$1 -> [\n');
}

const loneBracketPattern = /^(.{1,60}\))\n +-> \[\n/;

/**
 * Clears `seenObjects` and returns a callback that records the objects in a test's call. A title
 * without a name, or one that two objects share, identifies none of them.
 */
function trackSeenObjects(
  seenObjects: LayoutOptions['seenObjects'],
): (title: string, object: object) => void {
  seenObjects.clear();
  return (title, object) => {
    const isUnambiguous =
      title.includes(' ') && (!seenObjects.has(title) || seenObjects.get(title) === object);
    seenObjects.set(title, isUnambiguous ? object : null);
  };
}

/** Arguments up to this length stay inline. */
const maxInlineArgumentChars = 16;

/** A function argument needs nothing more than its parameter name. */
function isFunction(doc: Doc): boolean {
  return typeof doc === 'string' && doc.startsWith('function ');
}

/** Splits a call into its first line and the arguments printed below it. */
function splitArguments(
  label: string,
  argDocs: readonly Doc[] | undefined,
  names: readonly string[] = [],
): [head: Doc, below: Doc[]] {
  if (!argDocs) return [label, []];
  const [open, close] = label.endsWith(' =') ? [`${label} `, ''] : [`${label}(`, ')'];
  const inline = { open, parts: argDocs, close };
  if (printInline(inline).length <= callWidth) return [inline, []];
  const isLong = (doc: Doc, i: number) =>
    names[i] && printInline(doc).length > maxInlineArgumentChars;
  const parts = argDocs.map((doc, i) =>
    (names[i] && isFunction(doc)) || isLong(doc, i) ? names[i]! : doc,
  );
  // `object web` doesn't need an `object:` label.
  const labelOf = (doc: Doc, name?: string) =>
    printInline(doc).startsWith(`${name} `) ? '' : `${name}: `;
  const below = argDocs.flatMap((doc, i) =>
    isLong(doc, i) && !isFunction(doc) ? withLabel(labelOf(doc, names[i]), doc) : [],
  );
  return [{ open, parts, close }, below];
}
