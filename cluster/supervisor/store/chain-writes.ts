/** A write's place in Raft's log. Every line of a log tells it. */
export interface WritePlace {
  readonly index: number;
  readonly term: number;
}

/**
 * The lines of a damaged log that make one history behind `base`. Two programs can have written the log at once: then the one
 * that started last counts, as in Raft, where a later term wins. Behind a line that cannot be read, only what a later start has
 * written counts, if that start did not know the line either.
 */
export function chainWrites(lines: readonly string[], base: WritePlace): string[] {
  const chain: (WritePlace & { readonly line: string })[] = [];
  let isTorn = false;
  for (const line of lines) {
    const place = readPlace(line);
    const last = chain.at(-1) ?? base;
    isTorn ||= !place;
    if (!place || place.index <= base.index || !isLater(place, last)) continue;
    if (isTorn && !isNextStart(place, last)) continue;
    while (chain.length > 0 && chain.at(-1)!.index >= place.index) chain.pop();
    chain.push({ ...place, line });
    isTorn = false;
  }
  return chain.map(({ line }) => line);
}

function isLater(place: WritePlace, last: WritePlace): boolean {
  return place.term > last.term || (place.term === last.term && place.index > last.index);
}

/** Each election takes a place in Raft's log. If there are more places between the two, a write is missing. */
function isNextStart(place: WritePlace, last: WritePlace): boolean {
  const elections = place.term - last.term;
  return elections > 0 && place.index <= last.index + elections + 1;
}

function readPlace(line: string): WritePlace | undefined {
  try {
    const { index, term } = JSON.parse(line) as Partial<WritePlace>;
    return index === undefined || term === undefined ? undefined : { index, term };
  } catch {
    return undefined;
  }
}
