import { printTable, type Table } from '../../../cluster/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { printData } from '../../terminal.ts';
import { type ClusterOptions, requireCluster } from './current-cluster.ts';
import { type DiscoveredResource, findResources } from './find-resources.ts';

interface GetOptions extends ClusterOptions {
  readonly namespace: string;
  readonly allNamespaces?: boolean;
  readonly output?: 'wide';
  readonly selector?: string;
}

const acceptTable = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';

/** Lists objects like `kubectl get`, for users who don't have kubectl. */
export async function get(
  resourceArg: string,
  nameArg: string | undefined,
  options: GetOptions,
): Promise<void> {
  const [resourceTypes, name] = parseTarget(resourceArg, nameArg);
  const cluster = await requireCluster(options);
  const resources = await findResources(cluster, resourceTypes);
  const tables = await Promise.all(
    resources.map(async (resource) => ({
      resource,
      table: await cluster
        .get<Table>(buildUrl(resource, name, options), acceptTable)
        .catch(throwUsageError),
    })),
  );
  const nonEmpty = tables.filter(({ table }) => table.rows.length > 0);
  const format = {
    wide: options.output === 'wide',
    namespaceColumn: options.allNamespaces === true,
  };
  const texts = nonEmpty.map(({ resource, table }) =>
    printTable(resources.length > 1 ? prefixNames(table, resource) : table, format),
  );
  printData(escapeControlChars(texts.join('\n')) || formatNoResources(options));
}

/** Parses the arguments. As in kubectl, `pod/web` is short for `pod web`. */
export function parseTarget(
  resourceArg: string,
  nameArg: string | undefined,
): readonly [resources: string, name: string | undefined] {
  const [resource = '', name] = resourceArg.split('/');
  return nameArg === undefined && name ? [resource, name] : [resourceArg, nameArg];
}

function buildUrl(
  { root, resource, namespaced }: DiscoveredResource,
  name: string | undefined,
  options: GetOptions,
) {
  const namespacePath =
    namespaced && !options.allNamespaces ? `/namespaces/${options.namespace}` : '';
  const query = options.selector ? `?labelSelector=${encodeURIComponent(options.selector)}` : '';
  return `${root}${namespacePath}/${resource}${name ? `/${name}` : ''}${query}`;
}

/** Prefixes names with their kind (`pod/web`), as kubectl does when it lists several kinds. */
function prefixNames(table: Table, { prefix }: DiscoveredResource): Table {
  const rows = table.rows.map((row) => ({
    ...row,
    cells: [`${prefix}/${row.cells[0]}`, ...row.cells.slice(1)],
  }));
  return { ...table, rows };
}

function throwUsageError(error: Error): never {
  throw new UsageError(
    error.message,
    'To list the Pods in all namespaces, run `npx course cluster get pods -A`.',
  );
}

function formatNoResources({ allNamespaces, namespace }: GetOptions): string {
  return allNamespaces ? 'No resources found\n' : `No resources found in ${namespace} namespace.\n`;
}
