import type { EtcdCertificates } from '../certificates/etcd-certificates.ts';
import type { EtcdBackend } from './etcd-backend.ts';
import { MemberServer } from './member-server.ts';
import { type MemberAddress, RequestContext } from './request-context.ts';

const memberIds = [1, 2, 3] as const;

/**
 * The gRPC server for clients such as `etcdctl`. Each of etcd's three members has its own port on
 * 127.0.0.1.
 */
export interface EtcdServer {
  /** The members' URLs in order of ID, for `ETCDCTL_ENDPOINTS`. */
  readonly endpoints: readonly string[];
  /** Closes a crashed member's port, so that connections to it are refused. */
  stopMember(id: number): void;
  startMember(id: number): Promise<void>;
  close(): void;
}

export interface EtcdServerOptions extends EtcdBackend {
  readonly certificates: EtcdCertificates;
  /** One port per member. Defaults to any free ports. */
  readonly ports?: readonly [number, number, number];
}

/** Starts serving etcd's gRPC API. Throws if a port is taken. */
export async function openEtcdServer(options: EtcdServerOptions): Promise<EtcdServer> {
  const { certificates, ports = [0, 0, 0] } = options;
  const addresses = (): MemberAddress[] =>
    memberIds.map((id, i) => ({ id, address: servers[i]!.address }));
  const servers: readonly MemberServer[] = memberIds.map(
    (id, i) =>
      new MemberServer(ports[i]!, certificates, () => new RequestContext(options, id, addresses())),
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
