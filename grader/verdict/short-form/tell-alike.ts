import { type Form, type Group, onOneLine } from './form.ts';

/** Characters that must be saved, or the plain list is easier to read. */
const worthSaving = 40;

/** The items of a list with nothing said twice: `5 times "a"`, and `{ to: 2 }, { to: 3 }, each with { term: 1 }`. */
export function tellAlike(items: readonly Form[]): readonly Form[] {
  return [countRepeats, takeOutShared].reduce((told, shorten) => {
    const shorter = shorten(told);
    return lengthOf(told) - lengthOf(shorter) >= worthSaving ? shorter : told;
  }, items);
}

function lengthOf(items: readonly Form[]): number {
  return items.map(onOneLine).join(', ').length;
}

function countRepeats(items: readonly Form[]): readonly Form[] {
  const texts = items.map(onOneLine);
  return items.flatMap((item, i) => {
    if (texts[i] === texts[i - 1]) return [];
    let count = 1;
    while (texts[i + count] === texts[i]) count += 1;
    return count === 1 ? item : { open: `${count} times `, parts: [item], close: '' };
  });
}

function takeOutShared(items: readonly Form[]): readonly Form[] {
  if (items.length < 2 || !items.every(hasFields)) return items;
  const fields = items.map(({ parts }) => new Set(parts.map(onOneLine)));
  const isShared = (part: Form) => part !== '...' && fields.every((of) => of.has(onOneLine(part)));
  const rest = items.map((item) => ({ ...item, parts: item.parts.filter((p) => !isShared(p)) }));
  return [...rest, { open: 'each with { ', parts: items[0]!.parts.filter(isShared), close: ' }' }];
}

function hasFields(form: Form): form is Group {
  return typeof form !== 'string' && (form.open === '{ ' || form.name !== undefined);
}
