import { systemAddresses } from '../../kubernetes/apiserver/system-addresses.ts';
import type {
  ClusterDnsQuery,
  ClusterDnsResponse,
} from '../../kubernetes/components/cluster-dns/query.ts';
import type { Addon } from '../addon.ts';
import { answerDatagrams, answerStream, listen } from './listen.ts';

/** Here it can be reached without being root, and also by root, so that everybody can type the same. */
const usualPort = 8053;

/** The cluster's name server for programs of this computer, and for Pods. */
export const clusterDns: Addon = {
  name: 'Names',
  id: 'cluster-dns',
  async open({ ask, machines }) {
    const { nameServer: address } = systemAddresses(machines.addresses.services);
    const askName = (question: ClusterDnsQuery) =>
      ask('cluster DNS', question) as Promise<ClusterDnsResponse>;
    machines.setNameServer({
      address,
      answerDatagrams: (socket, admit) => answerDatagrams(socket, askName, admit),
      answerStream: (stream) => void answerStream(stream, askName),
    });
    // Elsewhere only 127.0.0.1 is there without being root.
    const host = process.platform === 'linux' ? address : '127.0.0.1';
    const everybodys = await listen(host, [usualPort, 0], askName);
    const usual = await listen(host, [53], askName).catch(() => undefined);
    // Lessons name this place, because each computer has it.
    const common = await listen('127.0.0.1', [usualPort], askName).catch(() => undefined);
    const port = usual ? '' : ` -p ${everybodys.port}`;
    return {
      use: `dig @${host}${port} web.default.svc.cluster.local`,
      close() {
        everybodys.close();
        usual?.close();
        common?.close();
      },
    };
  },
};
