import type { EtcdCertificates } from '../certificates/etcd-certificates.ts';
import type { EtcdCalls } from './etcd-calls.ts';
import { MemberServer } from './member-server.ts';
import { type MemberAddress, Question } from './question.ts';

const memberIds = [1, 2, 3] as const;

/** Where clients such as `etcdctl` reach etcd: one address of 127.0.0.1 for each of its three members. */
export interface EtcdServer {
  /** For `ETCDCTL_ENDPOINTS`, the members' in the order of their ids. */
  readonly endpoints: readonly string[];
  /** A member has crashed: its address refuses connections from now on. */
  stopMember(id: number): void;
  startMember(id: number): Promise<void>;
  close(): void;
}

export interface EtcdServerOptions extends EtcdCalls {
  readonly certificates: EtcdCertificates;
  /** A port for each member; by default, free ones. */
  readonly ports?: readonly [number, number, number];
}

/** Opens etcd's gRPC API. Throws if a port is taken. */
export async function openEtcdServer(options: EtcdServerOptions): Promise<EtcdServer> {
  const { certificates, ports = [0, 0, 0] } = options;
  const addresses = (): MemberAddress[] =>
    memberIds.map((id, i) => ({ id, address: servers[i]!.address }));
  const servers: readonly MemberServer[] = memberIds.map(
    (id, i) =>
      new MemberServer(ports[i]!, certificates, () => new Question(options, id, addresses())),
  );
  const close = () => {
    for (const server of servers) server.close();
  };
  try {
    for (const server of servers) await server.open();
  } catch (error) {
    close();
    throw error;
  }
  return {
    endpoints: servers.map(({ address }) => address),
    stopMember: (id) => servers[id - 1]?.close(),
    startMember: async (id) => servers[id - 1]?.open(),
    close,
  };
}
