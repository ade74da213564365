import type {
  EtcdCall,
  EtcdResponse,
  EtcdResults,
  EtcdWatchCall,
} from '../../kubernetes/live/etcd-call.ts';
import type { EtcdBackend } from './etcd-backend.ts';
import type { MessageInit } from './protobuf/message-types.ts';
import { requestTimeoutError, toRpcError } from './rpc-error.ts';

/** An etcd member and its client URL. */
export interface MemberAddress {
  readonly id: number;
  readonly address: string;
}

type Call = Exclude<EtcdCall, EtcdWatchCall>;

/**
 * The context of one gRPC request to a member. It forwards calls to the backend and tracks the
 * response header.
 */
export class RequestContext {
  readonly #etcd: EtcdBackend;
  /** The ID of the member that received the request. */
  readonly member: number;
  readonly members: readonly MemberAddress[];
  #header: MessageInit<'ResponseHeader'>;

  constructor(etcd: EtcdBackend, member: number, members: readonly MemberAddress[]) {
    this.#etcd = etcd;
    this.member = member;
    this.members = members;
    this.#header = { clusterId: 1, memberId: member };
  }

  /** Has the revision and Raft term of the backend's latest response. */
  get header(): MessageInit<'ResponseHeader'> {
    return this.#header;
  }

  /** Calls the backend. Throws RpcError. */
  async execute<Name extends Call['call']>(
    call: Call & { call: Name },
  ): Promise<EtcdResults[Name]> {
    return this.unwrap(await this.#etcd.call(call)) as EtcdResults[Name];
  }

  /** Opens a watch and returns its responses. Throws RpcError. */
  async watch(call: EtcdWatchCall, signal: AbortSignal) {
    const { response, responses } = await this.#etcd.watch(call, signal);
    this.unwrap(response);
    return responses;
  }

  unwrap(response: EtcdResponse): EtcdResults[keyof EtcdResults] {
    if ('refused' in response) throw toRpcError(response.refused);
    if ('unavailable' in response) throw requestTimeoutError();
    const { value, revision, term } = response;
    this.#header = { ...this.#header, revision, raftTerm: term };
    return value;
  }
}
