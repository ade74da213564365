/** A printed value that hasn't been broken into lines yet, like a Doc in Prettier. */
export type Doc = string | DocGroup;

/** Comma-separated parts between two brackets. */
export interface DocGroup {
  readonly open: string;
  readonly parts: readonly Doc[];
  readonly close: string;
  /** True if the parts are array items rather than object fields. */
  readonly isList?: boolean;
  /** Printed in place of a named object that has no fields to show. */
  readonly name?: string;
}

/** The columns available for a call on the failure screen of an 80-column terminal. */
export const callWidth = 60;

/** Items up to this length can share a line. */
const maxInlineItemChars = 24;

/** Prefixes a doc with a label, such as its field name. */
export function withLabel(label: string, doc: Doc): Doc {
  if (typeof doc === 'string') return label + doc;
  return { ...doc, open: label + doc.open, ...(doc.name && { name: label + doc.name }) };
}

export function printInline(doc: Doc): string {
  if (typeof doc === 'string') return doc;
  const { open, parts, close, name } = doc;
  if (parts.length === 0) return name ?? open.trimEnd() + close.trimStart();
  return open + parts.map(printInline).join(', ') + close;
}

/**
 * Lays out a doc in as few lines as possible, indented by `indent`. It breaks between parts, and
 * puts each long array item on its own line.
 */
export function breakIntoLines(doc: Doc, indent: number): string[] {
  const writer = new LineWriter(indent);
  writer.write(doc, indent, 0);
  return writer.lines.map((line) => line.trimEnd());
}

class LineWriter {
  readonly lines: string[];

  constructor(indent: number) {
    this.lines = [' '.repeat(indent)];
  }

  /** `trailing` is the number of brackets and commas that must follow on the same line. */
  write(doc: Doc, indent: number, trailing: number): void {
    const text = printInline(doc);
    if (typeof doc === 'string' || doc.parts.length === 0 || this.fits(text.length + trailing))
      this.add(text);
    else this.writeParts(doc, indent, trailing);
  }

  private writeParts(
    { open, parts, close, isList }: DocGroup,
    indent: number,
    trailing: number,
  ): void {
    const isOnePerLine =
      isList &&
      parts.length > 1 &&
      parts.some((part) => printInline(part).length > maxInlineItemChars);
    this.add(open);
    let wasBroken = false;
    for (const [i, part] of parts.entries()) {
      const tail = i === parts.length - 1 ? close.length + trailing : 1;
      const length = printInline(part).length + tail;
      // A first part that needs several lines anyway starts on the current one.
      const startsInline = i === 0 && indent + 2 + length > callWidth && this.fitsOpening(part);
      const staysOnLine = !isOnePerLine && !wasBroken && (startsInline || this.fits(length));
      if (!staysOnLine) this.lines.push(' '.repeat(indent + 2));
      const before = this.lines.length;
      this.write(part, staysOnLine && parts.length === 1 ? indent : indent + 2, tail);
      wasBroken = this.lines.length > before;
      this.add(i === parts.length - 1 ? close : ', ');
    }
  }

  private fitsOpening(doc: Doc): boolean {
    return typeof doc !== 'string' && this.fits(doc.open.length);
  }

  private fits(length: number): boolean {
    return this.lines.at(-1)!.length + length <= callWidth;
  }

  private add(text: string): void {
    this.lines[this.lines.length - 1] += text;
  }
}
