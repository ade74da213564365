import type { Finding } from '../findings.ts';
import { formatInput } from './format-input.ts';
import { type RecordedCall, Replay } from './replay.ts';
import { Copy, type Entry } from './snapshot.ts';

/** Limits on what a person can follow in a conversation. */
const maxEffort = 220;
const maxInputLength = 560;
const maxValuesLength = 90;
const maxValues = 3;
/** These counts limit the work, so that the findings don't depend on the machine's speed. */
const maxCallsPerPath = 2;
const maxSymptomsPerCall = 3;
const maxWatchesPerCall = 2;
const minCalls = 2;
const skipChance = 0.15;
const maxTriesPerTarget = 4;
/** A call with this much less input than all earlier ones gets another try. */
const smallerFactor = 0.8;

/** The mutations that no question is based on. */
export const bluntMutations = new Set<number>();

/** Experiments with the calls to one function, and reports those that could make a question. */
export class Examiner {
  private readonly counts = new Map<string, number>();
  private readonly smallestSizes = new Map<string, number>();
  /** The objects that its replays have built, plus their steps. */
  work = 0;

  constructor(
    private readonly ownMutations: readonly number[],
    private readonly random: () => number,
    private readonly report: (finding: Finding) => void,
  ) {}

  examine(call: RecordedCall): void {
    // Skipping some calls gives each seed other inputs.
    if (this.count('calls') > minCalls && this.random() < skipChance) return;
    const original = this.replay(call);
    if (!original.isValid || original.steps !== call.steps || original.operands.length > maxEffort)
      return;
    if (this.count(`path ${[...original.covered]} ${original.steps}`) > maxCallsPerPath) return;
    const mutants = this.mutate(call, original);
    // The rarest symptoms are what this input is about. Any other input will show the rest.
    const symptoms = mutants.filter(({ mutant }) => original.findSymptom(mutant));
    this.count('examined');
    for (const { mutation } of symptoms) this.count(`exposed ${mutation}`);
    const subtle = symptoms.filter(({ mutation }) => !bluntMutations.has(mutation));
    let tries = 0;
    // A mistake in another function is harder to find, so those come first.
    const ranked = this.sortByRarity(subtle, (each) => `exposed ${each.mutation}`).sort(
      (a, b) => +this.ownMutations.includes(a.mutation) - +this.ownMutations.includes(b.mutation),
    );
    for (const { mutation } of ranked) {
      if (!this.mayTry(`symptom ${mutation}`, original)) continue;
      this.reportSymptom(call, original, mutation);
      if (++tries === maxSymptomsPerCall) break;
    }
    const watches = [...original.watches.keys()].filter(
      (watch) =>
        isWorthAsking(original.listValues(watch)) &&
        mutants.some(({ mutant }) => changesValue(original, mutant, watch)),
    );
    for (const watch of this.sortByRarity(watches, (each) => `value ${each}`).slice(
      0,
      maxWatchesPerCall,
    ))
      if (this.mayTry(`value ${watch}`, original)) this.reportValue(call, original, watch);
  }

  private reportSymptom(call: RecordedCall, original: Replay, mutation: number): void {
    const faulty = this.replay(call, { mutation });
    const symptom = original.findSymptom(faulty);
    if (!symptom || symptom.right.length + symptom.wrong.length > maxValuesLength) return;
    const showsSymptom = (right: Replay, wrong: Replay) =>
      JSON.stringify(right.findSymptom(wrong)) === JSON.stringify(symptom);
    const omitted = this.shrink(call, original, (right, omitted) => {
      const wrong = this.replay(call, { omitted, mutation });
      return faulty.hasSameOperands(wrong) && showsSymptom(right, wrong);
    });
    const found = this.explain(call, omitted, showsSymptom);
    found?.causes.sort((a, b) => +(b.mutation === mutation) - +(a.mutation === mutation));
    const frequency = this.counts.get(`exposed ${mutation}`)! / (this.counts.get('examined')! + 1);
    if (found) this.report({ kind: 'symptom', symptom, frequency, ...found });
  }

  private reportValue(call: RecordedCall, original: Replay, watch: number): void {
    const values = original.listValues(watch);
    const omitted = this.shrink(
      call,
      original,
      (replay) => `${replay.listValues(watch)}` === `${values}`,
    );
    const found = this.explain(call, omitted, (right, wrong) => changesValue(right, wrong, watch));
    const result = original.result.shortText;
    const isResult = values.every(
      (value) => value === result || (value.length > 2 && result.includes(value)),
    );
    if (found) this.report({ kind: 'value', watch, values, isResult, ...found });
  }

  /** Finds the parts of the input that can be left out without changing how the call runs. */
  private shrink(
    call: RecordedCall,
    original: Replay,
    holds: (replay: Replay, omitted: Set<Entry>) => boolean,
  ): Set<Entry> {
    const omitted = new Set<Entry>();
    const copies = new Set([call.input]);
    for (const { kind, entries } of copies)
      for (const entry of entries) {
        // A collection keeps its items, since a reader would take it to be complete.
        const isPlainArgument = entries === call.input.entries && typeof entry.value === 'string';
        if ((kind === 'object' && !isPlainArgument) || kind === 'function') {
          omitted.add(entry);
          const replay = this.replay(call, { omitted });
          if (original.hasSameOperands(replay) && holds(replay, omitted)) continue;
          omitted.delete(entry);
        }
        if (entry.value instanceof Copy) copies.add(entry.value);
      }
    return omitted;
  }

  /** Tries every mutation on the very input that the sheet will show. */
  private explain(
    call: RecordedCall,
    omitted: Set<Entry>,
    isCause: (right: Replay, wrong: Replay) => boolean,
  ) {
    const input = formatInput(call.input, omitted);
    if (input.join('').length > maxInputLength) return undefined;
    const right = this.replay(call, { omitted, explains: true });
    const causes = this.mutate(call, right, omitted)
      .filter(({ mutant }) => isCause(right, mutant))
      .map(({ mutation }) => {
        const values = right.subjects.get(mutation) ?? [];
        return { mutation, values: isReadable(values) ? values : [] };
      });
    return {
      callee: call.callee,
      input,
      effort: right.operands.length,
      functions: [...right.functions],
      covered: [...right.covered],
      causes,
    };
  }

  private mutate(call: RecordedCall, { covered }: Replay, omitted = new Set<Entry>()) {
    return [...covered].map((mutation) => ({
      mutation,
      mutant: this.replay(call, { omitted, mutation }),
    }));
  }

  private replay(...args: ConstructorParameters<typeof Replay>): Replay {
    const replay = new Replay(...args);
    this.work += replay.size + replay.steps;
    return replay;
  }

  private mayTry(target: string, { size }: Replay): boolean {
    const smallest = this.smallestSizes.get(target) ?? size;
    this.smallestSizes.set(target, Math.min(smallest, size));
    return this.count(target) <= maxTriesPerTarget || size < smallest * smallerFactor;
  }

  private sortByRarity<T>(items: readonly T[], getKey: (item: T) => string): T[] {
    return items
      .map((item) => ({ item, rank: (this.counts.get(getKey(item)) ?? 0) + this.random() }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ item }) => item);
  }

  /** Counts a use of the key, and returns the total. */
  private count(key: string): number {
    this.counts.set(key, (this.counts.get(key) ?? 0) + 1);
    return this.counts.get(key)!;
  }
}

/** A mutant that never gets to the variable says nothing about how its value comes about. */
function changesValue(original: Replay, mutant: Replay, watch: number): boolean {
  const [right, wrong] = [original.listValues(watch), mutant.listValues(watch)];
  return (
    original.coversQueries(mutant) && right.length === wrong.length && `${right}` !== `${wrong}`
  );
}

function isReadable(values: readonly string[]): boolean {
  return (
    values.length <= maxValues &&
    values.join().length <= maxValuesLength &&
    !values.join().includes('[object')
  );
}

/** Rules out values that are easy to guess. */
function isWorthAsking(values: readonly string[]): boolean {
  return (
    isReadable(values) &&
    !values.every((value) => /^(true|false|null|undefined|0|""|\[\]|(\w+ )?\{\})$/.test(value))
  );
}
