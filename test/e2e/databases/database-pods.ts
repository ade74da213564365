import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Container } from 'course/kit';
import { afterEach, beforeEach, describe, expect } from 'vitest';
import { hasProgram } from '../../../cluster/runtime/images/has-program.ts';
import { PodNetwork } from '../../../cluster/runtime/network/pod-network.ts';
import { describeBothModes } from '../../../cluster/runtime/testing/isolation-modes.ts';
import { TestMachine } from '../../../cluster/runtime/testing/test-machine.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

/** A password with everything that shells, SQL and password files treat specially. */
export const awkwardPassword = `it's a "p\\w": $x \`y\`;`;

interface PodOptions extends Omit<Partial<Container>, 'env'> {
  readonly env?: Readonly<Record<string, string>>;
  /** Mounted files, by path. One that starts with `#!` is executable. */
  readonly files?: Readonly<Record<string, string>>;
  /** Where to mount the volume that all of a test's Pods share. */
  readonly volume?: string;
}

/** Runs Pods of one image. The Services `db` and `redis-leader` lead to the first Pod. */
export class DatabasePods {
  machine!: TestMachine;
  readonly isolated: boolean;
  readonly #image: string;

  constructor(image: string, isolated: boolean) {
    this.#image = image;
    this.isolated = isolated;
  }

  open(): void {
    const network = new PodNetwork((from, _, port) => network.dial(from, '127.244.1.1', port));
    const service = { namespace: 'default', address: '127.96.0.9', ports: [3306, 5432, 6379] };
    network.setServices(['db', 'redis-leader'].map((name) => ({ name, ...service })));
    const disk = createTempDir('disk-');
    this.machine = new TestMachine({ network, isolated: this.isolated, disk });
  }

  /** Starts a Pod and returns its UID. */
  start({ env = {}, files = {}, volume, ...container }: PodOptions): string {
    const mounts = {
      files: Object.entries(files).map(([path, text]) => ({
        path,
        text,
        mode: text.startsWith('#!') ? 0o755 : 0o644,
      })),
      shared: volume ? { [volume]: '/volumes/data' } : {},
    };
    const variables = Object.entries(env).map(([name, value]) => ({ name, value }));
    const spec = { image: this.#image, ...container, env: variables };
    return this.machine.run(spec, mounts, volume ? { disk: true } : {});
  }

  /** Starts a Pod and waits until a probe passes. If the container exits, fails with its log. */
  async serve(options: PodOptions, probe: string): Promise<string> {
    const uid = this.start(options);
    await this.machine.waitForEvent('started', `${uid}-0`);
    const runProbe = () => this.exec(uid, probe).catch(() => ({ exitCode: 'exited' }));
    await expect
      .poll(async () => (await runProbe()).exitCode, { interval: 200, timeout: 120_000 })
      .toBeOneOf([0, 'exited']);
    expect((await runProbe()).exitCode, await this.machine.log(uid)).toBe(0);
    return uid;
  }

  /** Runs a Pod to its end. */
  async complete(options: PodOptions): Promise<{ exitCode: number; output: string }> {
    const uid = this.start(options);
    const { exitCode } = await this.machine.waitForEvent('ended', `${uid}-0`);
    return { exitCode, output: await this.machine.log(uid) };
  }

  /** Runs a script in a Pod, as `kubectl exec` does. */
  async exec(uid: string, script: string): Promise<{ exitCode: number; output: string }> {
    const running = await this.machine.machine.openTerminal({
      to: 'exec',
      at: { node: 'node-1', namespace: 'default', pod: 'db', uid, container: 'app' },
      command: ['sh', '-c', `exec 2>&1; ${script}`],
      stdin: false,
      stdout: true,
      stderr: false,
      tty: false,
    });
    return { output: await text(running.stdout), exitCode: await running.exitCode };
  }

  /** Stops a Pod's container. Without a grace period, the server is killed. */
  async stop(uid: string, gracePeriodSeconds: number): Promise<number> {
    this.machine.machine.execute([{ type: 'stop-container', id: `${uid}-0`, gracePeriodSeconds }]);
    return (await this.machine.waitForEvent('ended', `${uid}-0`)).exitCode;
  }

  /** Returns a path in the container, as its commands see it. */
  locate(uid: string, path: string): string {
    return this.isolated ? path : join(this.machine.folder, 'node-1/pods', uid, 'rooms/app', path);
  }
}

/** Runs an image's tests with and without isolation, if its server is installed. */
export function describeImage(
  image: string,
  server: string,
  defineTests: (pods: DatabasePods) => void,
): void {
  const isInstalled = hasProgram(server);
  if (!isInstalled) reportSkipped(`the ${image} image, because ${server} isn't installed.`);
  describe.skipIf(!isInstalled)(image, () =>
    describeBothModes((isolated) => {
      const pods = new DatabasePods(image, isolated);
      beforeEach(() => pods.open());
      afterEach(() => pods.machine.close());
      defineTests(pods);
    }),
  );
}

/** The result of a command that succeeds with this output. */
export function printed(output: string) {
  return { exitCode: 0, output };
}

/** The result of a command that fails with this text in its output. */
export function failedWith(message: string) {
  return {
    exitCode: expect.toSatisfy((code) => code !== 0),
    output: expect.stringContaining(message),
  };
}
