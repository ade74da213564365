/** A work queue method and its argument. */
export type QueueCall =
  readonly [method: 'add' | 'done', key: string] | readonly [method: 'get' | 'length'];

/**
 * A simple model of a work queue. It tracks the waiting keys, the keys being processed, and those
 * that were re-added during processing.
 */
export class QueueModel {
  #waiting: string[] = [];
  #processing: string[] = [];
  #readded: string[] = [];

  run([method, key = '']: QueueCall): string | number | undefined {
    if (method === 'get') return this.#get();
    if (method === 'length') return this.#waiting.length;
    if (method === 'add') this.#add(key);
    else this.#done(key);
    return undefined;
  }

  #add(key: string): void {
    const target = this.#processing.includes(key) ? this.#readded : this.#waiting;
    if (!target.includes(key)) target.push(key);
  }

  #get(): string | undefined {
    const key = this.#waiting.shift();
    if (key !== undefined) this.#processing.push(key);
    return key;
  }

  #done(key: string): void {
    if (!this.#processing.includes(key)) return;
    this.#processing = this.#processing.filter((each) => each !== key);
    if (!this.#readded.includes(key)) return;
    this.#readded = this.#readded.filter((each) => each !== key);
    this.#add(key);
  }
}
