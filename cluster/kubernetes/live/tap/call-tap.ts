import * as kit from 'course/kit';
import type { Write } from '#small-cluster';
import type { ClusterParts } from '../../parts.ts';
import type { CallCount, TapFilter } from '../exchange.ts';
import { type Observer, watchCalls } from './watch-calls.ts';

/** A scene that has not asked for so long was killed. */
const silenceMs = 20_000;
/** So long after a change, parts still work on what follows from it. */
const echoMs = 1000;
/** So many characters of calls wait for a scene at most. */
const mostCharacters = 4_000_000;

/** What a tap is given. */
export interface TapSettings {
  readonly clock: kit.Clock;
  /** What the apiserver has written in this exchange so far. */
  readonly written: () => readonly Write[];
}

/** Counts the calls of the learner's files. While a scene listens, it also keeps what they were asked and what they answered. */
export class CallTap {
  readonly #given: TapSettings;
  /** By exercise. */
  readonly #counts = new Map<string, number>();
  #stirredAt = Number.NEGATIVE_INFINITY;
  #wish: TapFilter | undefined;
  #askedAt = 0;
  #kept: string[] = [];
  #characters = 0;

  constructor(given: TapSettings) {
    this.#given = given;
  }

  /** The same parts, with the tap on those of the exercises `own`. References never have one. */
  attach(parts: ClusterParts, own: readonly string[]): ClusterParts {
    const tapped = Object.entries(parts).map(([exercise, part]) => [
      exercise,
      own.includes(exercise) ? this.#tapPart(exercise, part) : part,
    ]);
    return Object.fromEntries(tapped);
  }

  /** Listens from now on for these calls, or for none. Gives those since the last time, each as the JSON of a Call. */
  listen(wish: TapFilter | null): string[] {
    this.#wish = wish ?? undefined;
    this.#askedAt = this.#given.clock.now();
    this.#characters = 0;
    return this.#kept.splice(0);
  }

  /** Which files were called since the last time. Their calls in an idle cluster are not told. */
  takeWork(isStirred: boolean): CallCount[] {
    const at = this.#given.clock.now();
    if (this.#wish && at - this.#askedAt > silenceMs) this.listen(null);
    if (isStirred) this.#stirredAt = at;
    const work = [...this.#counts].map(([exercise, calls]) => ({ at, exercise, calls }));
    this.#counts.clear();
    return at - this.#stirredAt <= echoMs ? work : [];
  }

  /** What a file only hands on from the kit is not the learner's code. */
  #tapPart(exercise: string, part: object): object {
    const { stoodIn } = part as { stoodIn?: Set<string> };
    const wanted = () => this.#wish?.calls[exercise];
    const observerOf =
      (name: string): Observer =>
      (args, run) => {
        this.#counts.set(exercise, (this.#counts.get(exercise) ?? 0) + 1);
        return wanted()?.includes(name)
          ? this.#keep({ exercise, name, args }, run, stoodIn)
          : run();
      };
    const followsResult = (name: string) =>
      wanted()?.some((each) => each.startsWith(`${name}.`)) ?? false;
    const written = Object.entries(part).filter(([name]) => !(name in kit));
    return { ...part, ...watchCalls(Object.fromEntries(written), { observerOf, followsResult }) };
  }

  /** The arguments are written down first, because the call can change them. A call that throws is not kept. In `stoodIn`, a scene's
   * stand-ins note their names. */
  #keep(call: object, run: () => unknown, stoodIn?: Set<string>): unknown {
    stoodIn?.clear();
    const asked = tryJson(call);
    const before = this.#given.written().length;
    const result = run();
    const writes = this.#given.written().slice(before);
    const wrote = writes.map(({ verb, resource, key }) => ({ verb, resource, key }));
    const answered = tryJson({ result, wrote, stoodIn: stoodIn && [...stoodIn] });
    if (!asked || !answered) return result;
    const text = `${asked.slice(0, -1)},${answered.slice(1)}`;
    if (text.includes(this.#wish!.about) && this.#characters + text.length <= mostCharacters) {
      this.#kept.push(text);
      this.#characters += text.length;
    }
    return result;
  }
}

/** Listening must not break a file whose values are no JSON. */
function tryJson(value: object): string | undefined {
  try {
    return JSON.stringify(value);
  } catch {
    return undefined;
  }
}
