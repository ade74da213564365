import type { Service, Stored } from 'course/kit';
import type { NetworkService } from '../../runtime/network/network-types.ts';
import type { AdminClient } from '../../supervisor/admin-client.ts';

/** Tells all Services that there are, whenever one has changed. */
export async function followServices(
  client: AdminClient,
  isClosed: () => boolean,
  tell: (services: readonly NetworkService[]) => void,
): Promise<void> {
  const services = new Map<string, NetworkService>();
  for await (const { type, object } of client.watch<Stored<Service>>(
    '/api/v1/services',
    isClosed,
  )) {
    if (type === 'BOOKMARK' || type === 'ERROR') continue;
    const { namespace = '', name, uid } = object.metadata;
    const { clusterIP = 'None', ports = [] } = object.spec ?? {};
    const those = (wanted: string) => ports.filter(({ protocol = 'TCP' }) => protocol === wanted);
    const listPorts = (wanted: string) => those(wanted).map(({ port }) => port);
    const listNodePorts = (wanted: string) =>
      those(wanted).flatMap(({ nodePort }) => nodePort ?? []);
    // The name server has doors of its own.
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
    tell([...services.values()]);
  }
}
