import { msg } from '../../../text/messages.ts';
import { systemAddresses } from '../../kubernetes/apiserver/system-addresses.ts';
import type {
  ClusterDnsQuery,
  ClusterDnsResponse,
} from '../../kubernetes/components/cluster-dns/query.ts';
import type { Addon } from '../addon.ts';
import { answerDatagrams, answerStream, listen } from './listen.ts';

/** An unprivileged port. Root listens on it too, so the same command works for everyone. */
const unprivilegedPort = 8053;

/** The cluster's DNS server, for Pods and for processes on this machine. */
export const clusterDns: Addon = {
  name: msg('Names'),
  id: 'cluster-dns',
  async open({ callComponent, machines }) {
    const { nameServer: address } = systemAddresses(machines.addresses.services);
    const resolveName = (query: ClusterDnsQuery) =>
      callComponent('cluster DNS', query) as Promise<ClusterDnsResponse>;
    machines.setNameServer({
      address,
      answerDatagrams: (socket, admit) => answerDatagrams(socket, resolveName, admit),
      answerStream: (stream) => void answerStream(stream, resolveName),
    });
    // On other platforms, 127.0.0.1 is the only loopback address available without root.
    const host = process.platform === 'linux' ? address : '127.0.0.1';
    const unprivileged = await listen(host, [unprivilegedPort, 0], resolveName);
    const standard = await listen(host, [53], resolveName).catch(() => undefined);
    // Lessons use this address, because it exists on every machine.
    const localhost = await listen('127.0.0.1', [unprivilegedPort], resolveName).catch(
      () => undefined,
    );
    const port = standard ? '' : ` -p ${unprivileged.port}`;
    return {
      use: `dig @${host}${port} web.default.svc.cluster.local`,
      close() {
        unprivileged.close();
        standard?.close();
        localhost?.close();
      },
    };
  },
};
