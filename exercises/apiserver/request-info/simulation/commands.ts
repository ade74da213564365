/** A kubectl command and the request that it sends. */
export interface Command {
  readonly id: string;
  readonly text: string;
  readonly method: string;
  /**
   * The resource name or alias that kubectl looks up in the resource table. Absent if the command
   * has a raw path.
   */
  readonly resourceArg?: string;
  readonly name: string;
  /** The suffix that kubectl appends to the resource's path, or the entire raw path. */
  readonly pathSuffix: string;
}

function command(text: string, request: string, resourceArg?: string, name = ''): Command {
  const [method = '', pathSuffix = ''] = request.split(' ');
  const id = text.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  return { id, text, method, pathSuffix, name, ...(resourceArg !== undefined && { resourceArg }) };
}

const watchByNameQuery = '?watch=true&fieldSelector=metadata.name%3Dweb';

/**
 * All run in the namespace `shop`. For commands that send several requests, this is the last one.
 */
export const commands: readonly Command[] = [
  command('get po', 'GET', 'po'),
  command('get po web', 'GET', 'po', 'web'),
  command('get Pod web --watch', `GET ${watchByNameQuery}`, 'Pod'),
  command('logs web', 'GET /log', 'pods', 'web'),
  command('scale deploy web --replicas=2', 'PATCH /scale', 'deploy', 'web'),
  command('get no', 'GET', 'no'),
  command('delete ns shop', 'DELETE', 'ns', 'shop'),
  command('get pots', 'GET', 'pots'),
  command('get --raw /api/v1/po', 'GET /api/v1/po'),
  command('get --raw /healthz', 'GET /healthz'),
];
