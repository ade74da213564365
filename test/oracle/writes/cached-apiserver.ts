import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { KubeApiserver } from '../kube-apiserver.ts';
import { oracleFolder } from '../subject.ts';
import { prepareServer } from './run-sequence.ts';
import type { Outcome, RunSequence, Sequence } from './sequence.ts';

/** The files that decide a sequence's outcomes. A change to one of them starts a new cache. */
const sources = [
  '../kube-apiserver',
  'build-request',
  'custom-kinds',
  'kubectl',
  'normalize',
  'patches',
  'protobuf',
  'run-sequence',
];

/** The real apiserver, which only starts once a sequence isn't in the cache in tmp/. */
export class CachedApiserver implements AsyncDisposable {
  readonly #directory: string;
  #apiserver: KubeApiserver | undefined;
  #started: Promise<RunSequence> | undefined;

  constructor() {
    const texts = sources.map((name) => readFileSync(`${oracleFolder}/writes/${name}.ts`, 'utf8'));
    this.#directory = `tmp/oracle-writes/${hash('sha256', texts.join()).slice(0, 12)}`;
    mkdirSync(this.#directory, { recursive: true });
  }

  async run(sequence: Sequence): Promise<Outcome[]> {
    const file = `${this.#directory}/${hash('sha256', JSON.stringify(sequence))}.json`;
    if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8'));
    const outcomes = await this.runUncached(sequence);
    writeFileSync(file, JSON.stringify(outcomes));
    return outcomes;
  }

  async runUncached(sequence: Sequence): Promise<Outcome[]> {
    this.#apiserver ??= new KubeApiserver();
    this.#started ??= this.#apiserver.start().then(prepareServer);
    return (await this.#started)(sequence);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#apiserver?.close();
  }
}
