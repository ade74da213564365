// The images that the behaviors run. They have the same files, and differ in their settings.
import { existsSync, readFileSync } from 'node:fs';
import { execaSync } from 'execa';
import { packTar } from '../../../cluster/runtime/image-store/testing/build-archive.ts';
import { reportSkipped } from '../../support/report-skipped.ts';
import { testImageFolder } from '../../support/test-images.ts';

/** The settings that a Dockerfile gives an image. */
export interface ImageConfig {
  readonly Env: readonly string[];
  readonly User?: string;
  readonly WorkingDir?: string;
  readonly StopSignal?: string;
  readonly Volumes?: Readonly<Record<string, object>>;
}

const path = 'PATH=/bin';

export const images: Readonly<Record<string, ImageConfig>> = {
  'plain:1': { Env: [path] },
  'app:1': { Env: [path, 'GREETING=hi'], User: 'app', WorkingDir: '/work', StopSignal: 'SIGUSR1' },
  'volume:1': { Env: [path], Volumes: { '/data': {} } },
  'systemd-signal:1': { Env: [path], StopSignal: 'SIGRTMIN+3' },
};

const busyboxPath = `${testImageFolder}/busybox`;

/** Each script is in `/bin`. */
const scripts = {
  // The official database images start like this.
  'switch-user': '#!/bin/sh\n[ "$(id -u)" = 0 ] && exec gosu app "$0"\nexec sleep 600\n',
  gosu: '#!/bin/sh\nexec su "$1" -c "exec $2"\n',
  retry: '#!/bin/sh\n[ "$1" = 50 ] && exec echo connected\nsleep 0.02\nexec "$0" $(($1 + 1))\n',
  'no-shebang': 'echo ran\n',
  'no-interpreter': '#!/bin/missing\n',
  // A shell reaps any child while it waits for one.
  pause: '#!/bin/sh\nwhile :; do sleep 600; done\n',
};

/** Reports a skip unless `packLayer` can work here. */
export function hasBusybox(): boolean {
  const exists = existsSync(busyboxPath);
  if (!exists) reportSkipped("scripts/build-test-images.sh hasn't unpacked BusyBox here");
  return exists;
}

/** Returns the images' only layer. */
export function packLayer(): Promise<Buffer> {
  const busybox = readFileSync(busyboxPath);
  const applets = execaSync(busyboxPath, ['--list'], { lines: true }).stdout;
  const link = { type: 'symlink', linkname: 'busybox' } as const;
  const toProgram = (contents: string | Buffer) => ({ mode: 0o755, contents: contents as string });
  return packTar({
    ...Object.fromEntries(applets.map((name) => [`bin/${name}`, link])),
    ...Object.fromEntries(
      Object.entries(scripts).map(([name, text]) => [`bin/${name}`, toProgram(text)]),
    ),
    'bin/busybox': toProgram(busybox),
    'bin/other-cpu': toProgram(relabelAsPowerPc(busybox)),
    'bin/not-executable': '#!/bin/sh\n',
    'etc/passwd': 'root:x:0:0::/root:/bin/sh\napp:x:1000:1000::/home/app:/bin/sh\n',
    'etc/group': 'root:x:0:\napp:x:1000:\n',
    'home/app/': { type: 'directory', uid: 1000, gid: 1000 },
    'tmp/': { type: 'directory', mode: 0o1777 },
  });
}

/** Returns the start of an ELF program, with a header that names another CPU. */
function relabelAsPowerPc(program: Buffer): Buffer {
  const machineOffset = 18;
  const powerPc = 20;
  const start = Buffer.from(program.subarray(0, 4096));
  start.writeUInt16LE(powerPc, machineOffset);
  return start;
}
