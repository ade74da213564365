import type {
  EtcdCall,
  EtcdResponse,
  EtcdResults,
  EtcdWatchCall,
} from '../../kubernetes/live/etcd-call.ts';
import type { EtcdCalls } from './etcd-calls.ts';
import type { Draft } from './protobuf/message-types.ts';
import { refuse, timeOut } from './refusal.ts';

/** A member of etcd and where clients reach it. */
export interface MemberAddress {
  readonly id: number;
  readonly address: string;
}

type Call = Exclude<EtcdCall, EtcdWatchCall>;

/** What a client wants of one member, and the head of the response. */
export class Question {
  readonly #etcd: EtcdCalls;
  /** The member that was asked. */
  readonly member: number;
  readonly members: readonly MemberAddress[];
  #header: Draft<'ResponseHeader'>;

  constructor(etcd: EtcdCalls, member: number, members: readonly MemberAddress[]) {
    this.#etcd = etcd;
    this.member = member;
    this.members = members;
    this.#header = { clusterId: 1, memberId: member };
  }

  /** With the revision and the term of the last answer. */
  get header(): Draft<'ResponseHeader'> {
    return this.#header;
  }

  /** Asks etcd. Throws Refusal. */
  async ask<Name extends Call['call']>(call: Call & { call: Name }): Promise<EtcdResults[Name]> {
    return this.read(await this.#etcd.call(call)) as EtcdResults[Name];
  }

  /** Opens a watch and gives its responses. Throws Refusal. */
  async watch(call: EtcdWatchCall, signal: AbortSignal) {
    const { answer, responses } = await this.#etcd.watch(call, signal);
    this.read(answer);
    return responses;
  }

  read(answer: EtcdResponse): EtcdResults[keyof EtcdResults] {
    if ('refused' in answer) throw refuse(answer.refused);
    if ('unavailable' in answer) throw timeOut();
    const { value, revision, term } = answer;
    this.#header = { ...this.#header, revision, raftTerm: term };
    return value;
  }
}
