import { type Doc, type DocGroup, printInline } from './doc.ts';

/** A shortened array must save this many characters, or the plain one is easier to read. */
const minSavedChars = 40;

/**
 * Removes repetition from an array's items: `5 times "a"`, or `{ to: 2, term: 1 }, { ...same, to: 3 }`.
 * Both stay true if the screen cuts the array short.
 */
export function compactItems(items: readonly Doc[]): readonly Doc[] {
  return [collapseRepeats, factorOutSharedFields].reduce((current, shorten) => {
    const shorter = shorten(current);
    return lengthOf(current) - lengthOf(shorter) >= minSavedChars ? shorter : current;
  }, items);
}

function lengthOf(items: readonly Doc[]): number {
  return items.map(printInline).join(', ').length;
}

function collapseRepeats(items: readonly Doc[]): readonly Doc[] {
  const texts = items.map(printInline);
  return items.flatMap((item, i) => {
    if (texts[i] === texts[i - 1]) return [];
    let count = 1;
    while (texts[i + count] === texts[i]) count += 1;
    return count === 1 ? item : { open: `${count} times `, parts: [item], close: '' };
  });
}

function factorOutSharedFields(items: readonly Doc[]): readonly Doc[] {
  if (items.length < 2 || !items.every(hasFields)) return items;
  const fields = items.map(({ parts }) => new Set(parts.map(printInline)));
  const isShared = (part: Doc) =>
    part !== '...' && fields.every((itemFields) => itemFields.has(printInline(part)));
  return items.map((item, i) =>
    i === 0 ? item : { ...item, parts: ['...same', ...item.parts.filter((p) => !isShared(p))] },
  );
}

function hasFields(doc: Doc): doc is DocGroup {
  return typeof doc !== 'string' && (doc.open === '{ ' || doc.name !== undefined);
}
