import type { Service, Stored } from 'course/kit';
import type { NetworkService } from '../../runtime/network/network-types.ts';
import type { AdminClient } from '../../supervisor/admin-client.ts';

/** Watches Services, and calls `onChange` with the full list after every change. */
export async function watchServices(
  client: AdminClient,
  onChange: (services: readonly NetworkService[]) => void,
): Promise<void> {
  const services = new Map<string, NetworkService>();
  for await (const { type, object } of client.watch<Stored<Service>>('/api/v1/services')) {
    const { namespace = '', name, uid } = object.metadata;
    const { clusterIP = 'None', ports = [] } = object.spec ?? {};
    const portsWith = (wantedProtocol: string) =>
      ports.filter(({ protocol = 'TCP' }) => protocol === wantedProtocol);
    const listPorts = (wantedProtocol: string) => portsWith(wantedProtocol).map(({ port }) => port);
    const listNodePorts = (wantedProtocol: string) =>
      portsWith(wantedProtocol).flatMap(({ nodePort }) => nodePort ?? []);
    // The DNS server has its own listeners.
    if (namespace === 'kube-system' && name === 'kube-dns') continue;
    if (type === 'DELETED' || clusterIP === 'None') services.delete(uid);
    else
      services.set(uid, {
        name,
        namespace,
        address: clusterIP,
        ports: listPorts('TCP'),
        datagrams: listPorts('UDP'),
        nodePorts: listNodePorts('TCP'),
        nodeDatagrams: listNodePorts('UDP'),
      });
    onChange([...services.values()]);
  }
}
