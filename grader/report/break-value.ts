/** A row of a text that was broken: the characters `from` to `to`, moved right by `indent` columns. */
export interface BrokenRow {
  readonly from: number;
  readonly to: number;
  readonly indent: number;
}

/** A place at which a row can begin. The lower its depth, the better a place it is. */
interface Joint {
  readonly at: number;
  readonly depth: number;
  /** Is it right behind an opening bracket? */
  readonly opens: boolean;
}

/**
 * Breaks one line with a value or a call between its fields, the outer ones first, and indents what is inside. A field without
 * parts stays in one row, even if that is wider than `width`.
 */
export function breakValue(text: string, width: number): BrokenRow[] {
  const margin = text.length - text.trimStart().length;
  const starts = [{ from: margin, indent: margin }];
  const fits = (to: number, { from, indent } = starts.at(-1)!) =>
    indent + text.slice(from, to).trimEnd().length <= width;

  const place = (joints: readonly Joint[], to: number, least: number): void => {
    if (fits(to) || joints.length === 0) return;
    const indent = Math.min(Math.max(least, starts.at(-1)!.indent + 2), Math.floor(width / 3));
    const pieces = splitAtOutermost(joints, to);
    let rowsBefore = starts.length;
    for (const { joint, inside, end } of pieces) {
      const start = joint && { from: joint.at, indent };
      const follows = starts.length === rowsBefore && fits(end);
      const hugs = joint?.opens && inside[0] && fits(inside[0].at) && !fits(end, start);
      if (start && !follows && !hugs) starts.push(start);
      rowsBefore = starts.length;
      // The parts of a field stand further in than its neighbours.
      place(inside, end, joint && pieces.length > 2 ? indent + 2 : indent);
    }
  };

  place(findJoints(text), text.length, 0);
  return starts.map((start, i) => {
    const row = text.slice(start.from, starts[i + 1]?.from).trimEnd();
    return { ...start, to: start.from + row.length };
  });
}

/** The pieces between the outermost joints: the joint before each, those inside it, and where it ends. */
function splitAtOutermost(joints: readonly Joint[], to: number) {
  const least = Math.min(...joints.map(({ depth }) => depth));
  const cuts = joints.flatMap(({ depth }, i) => (depth === least ? [i] : []));
  return [-1, ...cuts].map((cut, i) => ({
    joint: joints[cut],
    inside: joints.slice(cut + 1, cuts[i]),
    end: joints[cuts[i] ?? -1]?.at ?? to,
  }));
}

const tokens = /"(?:[^"\\]|\\.)*"|\(\)|\[\]|\{\}|[([{] ?|[)\]}]|[,;] |(?<= )(?:->|→)/g;

function findJoints(text: string): Joint[] {
  const joints: Joint[] = [];
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(tokens)) {
    const behind = index + token.length;
    if (/^[([{] ?$/.test(token)) joints.push({ at: behind, depth: ++depth, opens: true });
    else if (/^[)\]}]/.test(token)) depth--;
    else if (/^[,;]/.test(token)) joints.push({ at: behind, depth, opens: false });
    else if (/^[-→]/.test(token)) joints.push({ at: index, depth: depth - 0.5, opens: false });
  }
  // A bracket behind a word and a blank holds a remark, which begins beside that word.
  return joints.filter(({ at, opens }) => !(opens && text.startsWith(' (', at - 2)));
}

/** The same for a text of several lines, as rows of text. */
export function breakLines(text: string, width: number): string[] {
  return text
    .split('\n')
    .flatMap((line) =>
      breakValue(line, width).map(
        ({ from, to, indent }) => ' '.repeat(indent) + line.slice(from, to),
      ),
    );
}
