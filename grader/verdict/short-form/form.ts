/** A value as it is printed, before it is broken into lines. */
export type Form = string | Group;

/** Parts between two brackets. */
export interface Group {
  readonly open: string;
  readonly parts: readonly Form[];
  readonly close: string;
  /** Of a list the parts are items; of an object they are fields. */
  readonly isList?: boolean;
  /** What stands for an object that has a name, if none of its fields is told. */
  readonly name?: string;
}

/** The columns that the failure screen has for a call on a terminal of 80. */
export const callWidth = 60;

/** Items up to this length share a line. */
const shortItem = 24;

/** The form with a text before it, such as the name of its field. */
export function withLabel(label: string, form: Form): Form {
  if (typeof form === 'string') return label + form;
  return { ...form, open: label + form.open, ...(form.name && { name: label + form.name }) };
}

export function onOneLine(form: Form): string {
  if (typeof form === 'string') return form;
  const { open, parts, close, name } = form;
  if (parts.length === 0) return name ?? open.trimEnd() + close.trimStart();
  return open + parts.map(onOneLine).join(', ') + close;
}

/** Few lines that begin `indent` columns in: broken between parts, with each long item of a list on a line of its own. */
export function breakIntoLines(form: Form, indent: number): string[] {
  const page = new Page(indent);
  page.write(form, indent, 0);
  return page.lines.map((line) => line.trimEnd());
}

class Page {
  readonly lines: string[];

  constructor(indent: number) {
    this.lines = [' '.repeat(indent)];
  }

  /** `after` is the number of brackets and commas that must follow on the same line. */
  write(form: Form, indent: number, after: number): void {
    const text = onOneLine(form);
    if (typeof form === 'string' || form.parts.length === 0 || this.fits(text.length + after))
      this.add(text);
    else this.writeParts(form, indent, after);
  }

  private writeParts({ open, parts, close, isList }: Group, indent: number, after: number): void {
    const isOneALine =
      isList && parts.length > 1 && parts.some((part) => onOneLine(part).length > shortItem);
    this.add(open);
    let wasBroken = false;
    for (const [i, part] of parts.entries()) {
      const tail = i === parts.length - 1 ? close.length + after : 1;
      const length = onOneLine(part).length + tail;
      // A first part that needs several lines anyway begins at once.
      const isBegun = i === 0 && indent + 2 + length > callWidth && this.fitsBeginning(part);
      const stays = !isOneALine && !wasBroken && (isBegun || this.fits(length));
      if (!stays) this.lines.push(' '.repeat(indent + 2));
      const before = this.lines.length;
      this.write(part, stays && parts.length === 1 ? indent : indent + 2, tail);
      wasBroken = this.lines.length > before;
      this.add(i === parts.length - 1 ? close : ', ');
    }
  }

  private fitsBeginning(form: Form): boolean {
    return typeof form !== 'string' && this.fits(form.open.length);
  }

  private fits(length: number): boolean {
    return this.lines.at(-1)!.length + length <= callWidth;
  }

  private add(text: string): void {
    this.lines[this.lines.length - 1] += text;
  }
}
