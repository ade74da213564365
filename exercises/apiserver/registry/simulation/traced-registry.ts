import {
  type ApiError,
  type Clock,
  type KeyValueStore,
  type ResourceRegistry,
  seededRandom,
} from 'course/kit';
import { requireApiError } from './auth-stages.ts';
import { createDeploymentStrategy, createMatcher } from './deployment-strategy.ts';
import type { RegistryPart, SelectorsPart } from './parts.ts';
import type { ApiRequest } from './request.ts';
import { callRegistry, completeTrace, formatApiError } from './response.ts';
import type { StageResult } from './stages.ts';
import { TracedEtcd } from './traced-etcd.ts';

/** The result of a registry call: the stages it went through and the response as text. */
export interface Outcome {
  readonly stageResults: readonly StageResult[];
  readonly response: string;
  readonly isRejected: boolean;
}

/** A registry of Deployments that records its calls to the strategy's hooks and to etcd. */
export class TracedRegistry {
  readonly registry: ResourceRegistry;
  private readonly etcd: TracedEtcd;
  private trace: StageResult[] = [];

  constructor(
    { Registry }: RegistryPart,
    selectors: SelectorsPart,
    etcd: KeyValueStore,
    clock: Clock,
  ) {
    const recordStage = (result: StageResult) => void this.trace.push(result);
    let uids = 0;
    this.etcd = new TracedEtcd(etcd, recordStage);
    this.registry = new Registry(createDeploymentStrategy(recordStage), {
      store: this.etcd,
      clock,
      random: seededRandom(1),
      newUid: () => `uid-${++uids}`,
      matches: createMatcher(selectors),
    });
  }

  /** Runs a request through all of the registry's stages at once. */
  handle(request: ApiRequest): Outcome {
    this.trace = [];
    this.etcd.rival = request.rival;
    const { response, error } = this.tryCall(request);
    return {
      response,
      stageResults: completeTrace(this.trace, request, error),
      isRejected: error !== undefined,
    };
  }

  private tryCall(request: ApiRequest): { readonly response: string; readonly error?: ApiError } {
    try {
      return { response: callRegistry(this.registry, request) };
    } catch (thrown) {
      const error = requireApiError(thrown);
      return { response: formatApiError(error), error };
    }
  }
}
