import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Stored } from 'course/kit';
import { expect, onTestFinished } from 'vitest';
import { course } from '../../../../bin/testing/course-process.ts';
import { ClusterClient } from '../../../../cluster/client/cluster-client.ts';
import { HttpsBackend } from '../../../../cluster/client/https-backend.ts';
import { ClusterFolder } from '../../../../cluster/daemon/cluster-folder.ts';
import { findCluster } from '../../../../cluster/daemon/running-cluster.ts';
import { stopCluster } from '../../../../cluster/daemon/stop-cluster.ts';
import { getThrowawayRoot } from '../../../../cluster/daemon/throwaway-info.ts';
import { createTempDir } from '../../../support/create-temp-dir.ts';
import { reserveNetwork } from '../../../support/own-network.ts';

/** A home directory with a workspace, which holds everything that a command can leave behind. */
export class TestHome {
  readonly dir = createTempDir('cancel-');
  readonly workspace = this.path('my-cluster');
  readonly env: Record<string, string> = {
    HOME: this.dir,
    TMPDIR: this.path('tmp'),
    XDG_DATA_HOME: this.path('data'),
    XDG_STATE_HOME: this.path('state'),
    SHELL: '/bin/bash',
  };
  /** The cluster that the test has started, which is meant to outlive the command. */
  clusterRoot: string | undefined;
  api: ClusterClient | undefined;

  constructor() {
    mkdirSync(this.path('tmp'));
    reserveNetwork(this.path('state'));
    this.course('init');
    onTestFinished(async () => {
      for (const root of [this.workspace, getThrowawayRoot(this.workspace)])
        await stopCluster(root);
    });
  }

  path(file: string): string {
    return join(this.dir, file);
  }

  read(file: string): string | undefined {
    return existsSync(this.path(file)) ? readFileSync(this.path(file), 'utf8') : undefined;
  }

  write(file: string, content: string | Uint8Array): void {
    mkdirSync(dirname(this.path(file)), { recursive: true });
    writeFileSync(this.path(file), content, { mode: 0o755 });
  }

  /** Runs a command to its end, and returns its output. */
  course(command: string): string {
    const { code, out, err } = course(this.dir, command.split(' '), this.env);
    expect([0, 1], err).toContain(code);
    return out;
  }

  async startCluster(): Promise<ClusterClient> {
    this.course('cluster up --references');
    return this.connect(this.workspace);
  }

  async connect(root: string): Promise<ClusterClient> {
    this.clusterRoot = root;
    const { apiserver } = (await findCluster(root))!;
    const { certificates } = new ClusterFolder(root).readSettings()!;
    const backend = new HttpsBackend(apiserver, certificates);
    onTestFinished(() => backend.close());
    this.api = new ClusterClient(backend);
    return this.api;
  }

  async listNamespaces(): Promise<string> {
    const { items } = await this.api!.get('/api/v1/namespaces');
    return items.map(({ metadata }: Stored) => metadata.name).join(' ');
  }

  listTempFiles(): string[] {
    return readdirSync(this.path('tmp'));
  }

  /** Lists the processes whose arguments or environment mention this directory. */
  listProcesses(): string[] {
    const table = execFileSync('ps', ['axeww'], { encoding: 'utf8', maxBuffer: 1 << 28 });
    return table.split('\n').filter((line) => line.includes(`${this.dir}/`));
  }
}
