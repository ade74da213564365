import type { Tree } from '../changes.ts';
import type { Response } from '../server.ts';
import type { Outcome } from './sequence.ts';

/** The fields whose values a server chooses. */
const chosenFields = new Set([
  'uid',
  'resourceVersion',
  'time',
  'creationTimestamp',
  'deletionTimestamp',
]);

const uuid = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g;

/**
 * Makes one sequence's responses comparable across servers. A uid, time or resourceVersion becomes
 * the number of the write after which it first appeared, so a value that moves still shows.
 */
export class Normalizer {
  readonly #name: string;
  readonly #labels = new Map<string, string>();
  #writeCount = 0;

  constructor(name: string) {
    this.#name = name;
  }

  /** Returns the outcome of the next write, given its response and that of a GET after it. */
  toOutcome(response: Response, read: Response): Outcome {
    this.#writeCount++;
    const { code } = response;
    const stored = read.code === 200 && { stored: this.#parse(read.body) };
    if (code < 300) return { code, response: this.#parse(response.body), ...stored };
    const { reason = '', message } = this.#parse(response.body);
    const masked = `${message}`
      .replace(uuid, '<uid>')
      .replace(/(ResourceVersion in \w+ \(|ResourceVersion in [\w ]+: )\d+/g, '$1<version>');
    return { code, reason: `${reason}`, message: masked, ...stored };
  }

  #parse(body: string): Tree {
    const text = body.replaceAll(this.#name, 'sample').replace(/\b10\.96\.\d+\.\d+/g, '<ip>');
    return JSON.parse(text, (key, value) => {
      if (key === 'nodePort') return '<port>';
      const isChosen = chosenFields.has(key) && typeof value === 'string';
      if (!isChosen || value.startsWith('uid-')) return value;
      return this.#labels.getOrInsert(`${key} ${value}`, `<write ${this.#writeCount}>`);
    });
  }
}
