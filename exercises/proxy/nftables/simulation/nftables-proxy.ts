import type { NftOperation } from 'course/kit';
import {
  applyTransaction,
  emptyTable,
  type NftTable,
  traceDestination,
  validateTransaction,
} from '#nftables';
import type { Path, ServiceProxy } from './proxy.ts';
import { createWeb, type SampleService, servicePort, toProxyState } from './services.ts';

/** The exercise's module. */
export type NftablesPart = typeof import('#exercise/proxy/nftables');

/**
 * 10,000 Services don't fit in one call to the sandbox, and a correct solution may take quadratic
 * time. So they arrive in batches, and each sync sees only a few of the unchanged ones, which the
 * brief says it must leave alone anyway.
 */
const batchSize = 250;
const neighborCount = 9;

/** Applies the exercise's transactions to a model of the kernel that holds all the Services. */
export class NftablesProxy implements ServiceProxy {
  /** The Services that every sync sees. The last is web. */
  #visible: readonly SampleService[];
  #table: NftTable;

  constructor(
    private readonly part: NftablesPart,
    others: readonly SampleService[],
    pods: number,
  ) {
    this.#visible = [...others.slice(0, neighborCount), createWeb(pods)];
    const operations = validateTransaction(part.fullSync(toProxyState(this.#visible)));
    for (let i = neighborCount; i < others.length; i += batchSize)
      operations.push(...this.#partialSync([...this.#visible, ...others.slice(i, i + batchSize)]));
    this.#table = applyTransaction(emptyTable, operations);
  }

  scaleWeb(pods: number): number {
    const after = this.#visible.with(-1, createWeb(pods));
    const operations = this.#partialSync(after);
    this.#table = applyTransaction(this.#table, operations);
    this.#visible = after;
    return operations.length;
  }

  trace(ip: string): Path[] {
    return traceDestination(this.#table, { ip, protocol: 'tcp', port: servicePort }).map(
      ({ path, ...outcome }) => ({ ...outcome, chains: path.map(({ chain }) => chain) }),
    );
  }

  #partialSync(after: readonly SampleService[]): NftOperation[] {
    return validateTransaction(
      this.part.partialSync(toProxyState(this.#visible), toProxyState(after)),
    );
  }
}
