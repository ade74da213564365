/** A write's position in the Raft log. Every log line includes it. */
export interface LogPosition {
  readonly index: number;
  readonly term: number;
}

/**
 * Picks the lines of a corrupt log that form one consistent history after `base`. If two processes
 * wrote the log at once, the one that started last wins, as a later term does in Raft. After an
 * unreadable line, only writes from a later start count, and only if that start didn't build on the
 * lost line.
 */
export function recoverHistory(lines: readonly string[], base: LogPosition): string[] {
  const chain: (LogPosition & { readonly line: string })[] = [];
  let isTorn = false;
  for (const line of lines) {
    const position = parsePosition(line);
    const last = chain.at(-1) ?? base;
    isTorn ||= !position;
    if (!position || position.index <= base.index || !isLater(position, last)) continue;
    if (isTorn && !isNextStart(position, last)) continue;
    while (chain.length > 0 && chain.at(-1)!.index >= position.index) chain.pop();
    chain.push({ ...position, line });
    isTorn = false;
  }
  return chain.map(({ line }) => line);
}

function isLater(position: LogPosition, last: LogPosition): boolean {
  return position.term > last.term || (position.term === last.term && position.index > last.index);
}

/**
 * Each election uses one index in the Raft log. A larger gap than that means a write is missing.
 */
function isNextStart(position: LogPosition, last: LogPosition): boolean {
  const elections = position.term - last.term;
  return elections > 0 && position.index <= last.index + elections + 1;
}

function parsePosition(line: string): LogPosition | undefined {
  try {
    const { index, term } = JSON.parse(line) as Partial<LogPosition>;
    return index === undefined || term === undefined ? undefined : { index, term };
  } catch {
    return undefined;
  }
}
