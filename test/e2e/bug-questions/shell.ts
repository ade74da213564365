import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { symlinkSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { readRequest } from '../../../cluster/kubernetes/testing/test-server.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import type { ScenarioCluster } from './scenario-cluster.ts';

/** What happens in the cluster while a command is running. */
interface Interruption {
  /** Matches the URL of the request after which it happens. */
  readonly after: RegExp;
  readonly act: () => Promise<void>;
}

/** Runs real kubectl against a simulated cluster, and records the commands with their output. */
export class Shell implements Disposable {
  transcript = '';
  readonly #cluster: ScenarioCluster;
  readonly #dir = createTempDir('bug-question-');
  readonly #server = createServer((request, response) => void this.#serve(request, response));
  #interruption: Interruption | undefined;

  private constructor(cluster: ScenarioCluster) {
    this.#cluster = cluster;
  }

  static async open(cluster: ScenarioCluster, kubectl: string): Promise<Shell> {
    const shell = new Shell(cluster);
    await once(shell.#server.listen(0, '127.0.0.1'), 'listening');
    const { port } = shell.#server.address() as AddressInfo;
    const kubeconfig = {
      clusters: [{ name: 'test', cluster: { server: `http://127.0.0.1:${port}` } }],
      contexts: [{ name: 'test', context: { cluster: 'test' } }],
      'current-context': 'test',
    };
    writeFileSync(join(shell.#dir, 'kubeconfig'), JSON.stringify(kubeconfig));
    symlinkSync(kubectl, join(shell.#dir, 'kubectl'));
    return shell;
  }

  /** Runs a command line, which may fail. A watch ends once its interruption is over. */
  async run(command: string, interruption?: Interruption): Promise<void> {
    this.#interruption = interruption;
    const cwd = this.#dir;
    const env = {
      HOME: cwd,
      KUBECONFIG: join(cwd, 'kubeconfig'),
      PATH: `${cwd}${delimiter}${process.env.PATH}`,
    };
    const script = `exec 2>&1\n${command}\ntrue`;
    const { stdout } = await promisify(execFile)('sh', ['-c', script], { cwd, env });
    this.transcript += `$ ${command}\n${stdout}`.replace(/ +$/gm, '').replace(/\n?$/, '\n');
  }

  [Symbol.dispose](): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  async #serve(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const { backend } = this.#cluster;
    const request = await readRequest(incoming);
    const { web, streams } = await backend.callCore({ web: request }, 'web');
    const readEvents = backend.followLastResponse();
    if (this.#interruption?.after.test(request.url)) {
      const { act } = this.#interruption;
      this.#interruption = undefined;
      await act();
    }
    const events = streams ? readEvents().map((event) => `${JSON.stringify(event)}\n`) : [];
    response.writeHead(web.status, web.headers);
    response.end(web.connect ? this.#cluster.log : web.body + events.join(''));
  }
}
