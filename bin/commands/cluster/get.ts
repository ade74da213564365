import { printTable, type Table } from '../../../cluster/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { makeVisible } from '../../../text/index.ts';
import { printData } from '../../terminal.ts';
import { type ClusterOptions, requireCluster } from './cluster-here.ts';
import { type FoundResource, findResources } from './find-resources.ts';

interface GetOptions extends ClusterOptions {
  readonly namespace: string;
  readonly allNamespaces?: boolean;
  readonly output?: 'wide';
  readonly selector?: string;
}

const asTable = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';

/** Shows objects as `kubectl get` does, for people who have no kubectl. */
export async function get(
  asked: string,
  named: string | undefined,
  options: GetOptions,
): Promise<void> {
  const [words, name] = readTarget(asked, named);
  const cluster = await requireCluster(options);
  const resources = await findResources(cluster, words);
  const tables = await Promise.all(
    resources.map(async (resource) => ({
      resource,
      table: await cluster.get<Table>(urlOf(resource, name, options), asTable).catch(refuse),
    })),
  );
  const found = tables.filter(({ table }) => table.rows.length > 0);
  const format = {
    wide: options.output === 'wide',
    namespaceColumn: options.allNamespaces === true,
  };
  const texts = found.map(({ resource, table }) =>
    printTable(resources.length > 1 ? prefixNames(table, resource) : table, format),
  );
  printData(makeVisible(texts.join('\n')) || nothing(options));
}

/** `pod/web` is short for `pod web`, as in kubectl. */
export function readTarget(
  asked: string,
  named: string | undefined,
): readonly [resources: string, name: string | undefined] {
  const [resource = '', name] = asked.split('/');
  return named === undefined && name ? [resource, name] : [asked, named];
}

function urlOf(
  { root, resource, namespaced }: FoundResource,
  name: string | undefined,
  options: GetOptions,
) {
  const where = namespaced && !options.allNamespaces ? `/namespaces/${options.namespace}` : '';
  const query = options.selector ? `?labelSelector=${encodeURIComponent(options.selector)}` : '';
  return `${root}${where}/${resource}${name ? `/${name}` : ''}${query}`;
}

/** Several kinds are told apart as kubectl does it: `pod/web`. */
function prefixNames(table: Table, { prefix }: FoundResource): Table {
  const rows = table.rows.map((row) => ({
    ...row,
    cells: [`${prefix}/${row.cells[0]}`, ...row.cells.slice(1)],
  }));
  return { ...table, rows };
}

function refuse(error: Error): never {
  throw new UsageError(
    error.message,
    'To list the Pods in all namespaces, run `npx course cluster get pods -A`.',
  );
}

function nothing({ allNamespaces, namespace }: GetOptions): string {
  return allNamespaces ? 'No resources found\n' : `No resources found in ${namespace} namespace.\n`;
}
